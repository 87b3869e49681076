#include "models/common/resharding/shard_maps.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/component/component.h"
#include "sim/net/model_path.h"
#include "sim/net/turns.h"
#include "sim/net/world.h"

namespace napkin::components {

namespace {

/// How often the leader looks for orders, and for the end of a stage.
constexpr Duration kStageLook = 20ms;

/// After this time, it repeats a message about a stage.
constexpr Duration kStageTimeout = 1s;

constexpr std::uint32_t kMapBytes = 1000;

}  // namespace

ShardMaps::ShardMaps(ControlHost& control,
                     const MoverSetup& setup,
                     const MoveOrders& orders,
                     Content first)
    : ControlTopic(control, "find_map"),
      setup_(setup),
      orders_(orders),
      first_(std::move(first)),
      map_(first_) {
  control.host().run_in_background([this] { return lead(); });
  control.host().run_in_background([this] { return remind(); });
}

/// Two leaders may have decided different maps after the present one. The first decision counts.
void ShardMaps::apply(const Content& entry) {
  if (entry.as<ShardMap>().epoch == map().epoch + 1) {
    map_ = entry;
    Turns::take();
    setup_.decided->emplace(map().epoch, entry);
    failed_rounds_ = 0;
  }
}

void ShardMaps::reset() {
  map_ = first_;
  done_ = 0;
  known_ = 0;
}

Task<Reply> ShardMaps::handle(const Request&) {
  if (!co_await control().confirm()) {
    co_return Reply::failed(Status::kUnavailable);
  }
  co_return Reply{.bytes = kMapBytes, .content = map_};
}

/// Its work while this host leads the group.
Task<void> ShardMaps::lead() {
  while (true) {
    if (!control().leads()) {
      done_ = 0;
    } else if (std::optional<ShardMap> next = next_map()) {
      if (next->stage == ShardMap::Stage::kStop && !next->rolls_back && next->plan.lag_max) {
        const bool may_begin = co_await may_cut_over();
        if (!may_begin) {
          continue;
        }
      }
      next->decided_at = control().host().kernel().now();
      next->began_at = map().stage == ShardMap::Stage::kSettled ? next->decided_at : map().began_at;
      const bool gives_up =
          map().stage == ShardMap::Stage::kStop && next->stage == ShardMap::Stage::kRead;
      if (next->rolls_back && next->piece > 0) {
        note_path(control().host(), "took_pieces_back");
      }
      const bool is_new_phase = next->stage != map().stage || next->step != map().step;
      if (co_await control().commit(*this, Content::of(*next)) && is_new_phase) {
        record_decision(control().host().region(),
                        gives_up ? DecisionType::kGaveUpCutOver : DecisionType::kPhaseBegun,
                        control().host(),
                        static_cast<std::int64_t>(next->stage));
      }
      continue;
    } else if (done_ != map().epoch) {
      co_await tell_all();
    }
    co_await control().host().sleep(kStageLook);
  }
}

Task<bool> ShardMaps::may_cut_over() {
  const std::uint64_t epoch = map().epoch;
  const std::size_t orders = orders_.size();
  Host& host = control().host();
  Gather answers(host, setup_.count);
  co_await answers.until(setup_.movers.size(), send_stage(answers, MoverSetup::kAsksForLag));
  if (!late_shard_in(answers)) {
    co_return map().epoch == epoch&& orders_.size() == orders;
  }
  if (std::exchange(put_off_, epoch) != epoch) {
    record_decision(host.region(), DecisionType::kPutOffCutOver, host);
  }
  const Time next = add_saturating(host.kernel().now(), map().plan.retry_after);
  while (host.kernel().now() < next && orders_.size() == orders) {  // a rollback does not wait
    co_await host.sleep(std::min(kStageTimeout, next - host.kernel().now()));
  }
  co_return false;
}

Time ShardMaps::end_of_patience() const {
  const ShardMap& map = this->map();
  return map.stage == ShardMap::Stage::kStop && !map.rolls_back && map.plan.give_up_after &&
                 done_ != map.epoch
             ? add_saturating(map.decided_at, *map.plan.give_up_after)
             : kTimeMax;
}

std::optional<ShardMap> ShardMaps::next_map() const {
  const ShardMap& map = this->map();
  for (std::size_t number = orders_.size(); number > map.plan.order; --number) {
    // A rollback also cancels the moves that wait.
    if (orders_[number - 1].next == nullptr && !orders_[number - 1].ends_keep) {
      return ordered_map(number);
    }
  }
  // A move waits for the cut-over of the previous one, whose old shards then drop their rows.
  if (orders_.size() > map.plan.order && (done_ == map.epoch || map.plan.order == 0)) {
    if (map.stage == ShardMap::Stage::kSettled) {
      return ordered_map(map.plan.order + 1);
    }
    if (map.stage == ShardMap::Stage::kKeep) {
      return advance(map);
    }
  }
  const bool is_done = done_ == map.epoch && map.stage != ShardMap::Stage::kSettled;
  constexpr Duration kSkippedPause = 10s;
  const Time now = control().host().kernel().now();
  if (now >= end_of_patience()) {
    return give_up(map);
  }
  // The next attempt does not wait for the shard that has spoiled the last one.
  if (map.has_given_up && map.stage == ShardMap::Stage::kRead) {
    return now >= add_saturating(map.decided_at, map.plan.retry_after) ? std::optional(advance(map))
                                                                       : std::nullopt;
  }
  const World& world = control().host().region().world();
  const Duration pause = world.skips_whole_moves(now) ? 0s
                         : world.skips_copies(now) && map.stage != ShardMap::Stage::kStop
                             ? std::min(map.pause(), kSkippedPause)
                             : map.pause();
  return is_done && now >= add_saturating(done_at_, pause) ? std::optional(advance(map))
                                                           : std::nullopt;
}

/// A rollback without a move changes nothing.
ShardMap ShardMaps::ordered_map(std::size_t number) const {
  const ShardMap& map = this->map();
  const MoveOrder& order = orders_[number - 1];
  ShardMap next = order.next != nullptr                    ? begin_move(map, order.next, order.plan)
                  : map.stage != ShardMap::Stage::kSettled ? roll_back(map)
                                                           : map;
  next.epoch = map.epoch + 1;
  next.plan.order = number;
  return next;
}

/// Sends the present stage to all members. Returns the time until which it waits for answers.
Time ShardMaps::send_stage(Gather& answers, std::uint64_t question) const {
  const Time now = control().host().kernel().now();
  const Request stage{
      .operation = setup_.adopt,
      .bytes = kMapBytes,
      .value = question,
      .deadline = std::clamp(end_of_patience(), now, add_checked(now, kStageTimeout)),
      .content = map_};
  for (const ShardAddresses& shard : setup_.shards) {
    for (std::size_t member = 0; member < shard.members.size(); ++member) {
      if (!shard.is_gone(member)) {
        answers.send(*setup_.movers[shard.shard][member], stage);
      }
    }
  }
  return stage.deadline;
}

/// Repeats the last stage for members that were cut off when it began. A replica answers reads by
/// the map that it knows, and no stage waits for replicas.
Task<void> ShardMaps::remind() {
  Host& host = control().host();
  while (true) {
    co_await host.sleep(kStageTimeout);
    const std::uint64_t epoch = map().epoch;
    if (!control().leads() || done_ != epoch || known_ == epoch) {
      continue;
    }
    Gather answers(host, setup_.count);
    const Time deadline = send_stage(answers);
    co_await answers.until_all_ended(deadline);
    std::size_t members = 0;
    for (std::size_t index = 0; index < answers.size(); ++index) {
      members += answers.reply(index).version == epoch ? 1 : 0;
    }
    known_ = members == answers.size() ? epoch : known_;
  }
}

/// Sends the present stage to all members. Returns when the primary of each shard has carried it
/// out, or after a timeout.
Task<void> ShardMaps::tell_all() {
  const std::uint64_t epoch = map().epoch;
  Host& host = control().host();
  Gather answers(host, setup_.count);
  const Time deadline = send_stage(answers);
  co_await answers.until(setup_.movers.size(), deadline);
  const std::optional<std::size_t> late = late_shard_in(answers);
  if (map().epoch == epoch && !late) {
    done_ = epoch;
    done_at_ = host.kernel().now();
  } else {
    ++failed_rounds_;
    late_shard_ = late.value_or(0);
  }
}

std::optional<std::size_t> ShardMaps::late_shard_in(const Gather& answers) const {
  std::vector<bool> is_done(setup_.movers.size());
  for (std::size_t index = 0; index < answers.size(); ++index) {
    if (answers.ended(index) && answers.reply(index).ok()) {
      is_done[static_cast<const KeyMover*>(answers.server(index))->member().shard()] = true;
    }
  }
  const auto late = std::ranges::find(is_done, false);
  return late == is_done.end() ? std::nullopt
                               : std::optional(static_cast<std::size_t>(late - is_done.begin()));
}

/// A copy may take many rounds, and reports its own stalls.
std::string ShardMaps::stall() const {
  constexpr std::int64_t kRoundsMax = 10;
  if (!control().leads() || done_ == map().epoch || map().stage == ShardMap::Stage::kCopy ||
      failed_rounds_ < kRoundsMax) {
    return {};
  }
  return fmt::format(
      "in {} attempts, no primary of shard {} has confirmed the present phase within {:.0f}s",
      failed_rounds_,
      late_shard_,
      to_seconds(kStageTimeout));
}

}  // namespace napkin::components
