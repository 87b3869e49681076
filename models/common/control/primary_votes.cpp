#include "models/common/control/primary_votes.h"

#include <algorithm>

#include "sim/net/gather.h"

namespace napkin::components {

PrimaryVotes::PrimaryVotes(Host& host, const ShardList& shards, HeartbeatTimes times)
    : host_(host), shards_(shards), times_(times), confirmed_(host.kernel().now()) {
  host.run_in_background([this] { return ask_for_ever(); });
}

/// Each member asks each primary, so a large cluster asks less often.
Duration PrimaryVotes::period() const {
  constexpr std::int64_t kQuestionsPerStep = 4;
  return times_.step * std::clamp<std::int64_t>(std::ssize(shards_) / kQuestionsPerStep,
                                                1,
                                                HeartbeatTimes::kPerFailOver / 2);
}

Task<void> PrimaryVotes::ask_for_ever() {
  while (true) {
    host_.tasks().spawn(ask());
    co_await host_.sleep(period());
  }
}

Task<void> PrimaryVotes::ask() {
  const std::size_t majority = shards_.size() / 2 + 1;
  Gather answers(host_, shards_.size());
  for (const ShardAddresses& shard : shards_) {
    answers.send(*shard.vote_ports[shard.shard < primaries_.size() ? primaries_[shard.shard] : 0],
                 {});
  }
  co_await answers.until(majority, add_checked(host_.kernel().now(), times_.detection()));
  if (answers.successes() >= majority) {
    confirmed_ = host_.kernel().now();
  }
}

}  // namespace napkin::components
