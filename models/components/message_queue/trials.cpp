#include "sim/component/trials.h"

#include <algorithm>

#include "models/components/message_queue/message_queue.h"

namespace napkin::components {

namespace {

/// Messages that are on disk before they are acknowledged survive everything but the loss of a
/// disk. With replicas, the publisher must also wait for those that may become the leader.
std::vector<Tolerance> tolerances_of(const MessageQueue::Options& options) {
  using Acknowledge = MessageQueue::Acknowledge;
  const bool waits = options.acknowledge == Acknowledge::kAll ||
                     (options.acknowledge == Acknowledge::kLeader && options.replicas == 1);
  const auto never_gives_up = [](const ConsumerKeys& consumer) {
    constexpr std::int64_t kAttemptsOfTrial = 100;  // more than its faults can use up
    return consumer.attempts >= kAttemptsOfTrial;
  };
  const bool keeps_all = waits && options.flush_every == Duration::zero() && !options.retention &&
                         options.when_full == MessageQueue::WhenFull::kReject &&
                         std::ranges::all_of(options.consumers, never_gives_up);
  std::vector<std::string> promises{"replica_lag({}, end) < 20"};  // the copies catch up
  if (keeps_all) {
    promises.push_back("lost({}) == 0");
  }
  // A move changes the leader, which has the only copy of a message with `acknowledge: leader`.
  std::vector<std::string> moves;
  if (!options.uses_raft() && (options.acknowledge == Acknowledge::kAll || !keeps_all)) {
    moves = {R"(add: {{to: "{}", nodes: 2}})", R"(remove: {{from: "{}", nodes: 1}})"};
  }
  return {{.faults = harmless_faults(), .more = moves, .promises = promises}};
}

const TrialRegistration<MessageQueue> registration;

}  // namespace

void declare(Trials<MessageQueue>& trials) {
  trials.key("brokers", {"1", "3"});
  trials.key("partitions", {"4", "3", "12"});
  trials.key("acknowledge", {"all", "leader"});
  trials.key("flush_every", {"0s", "10ms"});
  trials.key("idempotent", {"", "true"});
  trials.key("length", {"", "100"});
  trials.key("when_full", {"", "drop_oldest"});
  trials.key("retention", {"", "1s"});
  trials.key("fail_over_after", {"500ms", "100ms", "2s"});
  trials.key("return_leaders_every", {"", "300ms", "2s"});
  trials.key("publisher", {"", "{deadline: 2s, retry: {retries: 5, base: 20ms}}"});
  trials.tolerates(&tolerances_of);
}

}  // namespace napkin::components
