#include "models/common/resharding/shard_map.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "models/algorithms/placement/moves.h"
#include "sim/base/assert.h"

namespace napkin::components {

namespace {

ShardMap next_epoch(const ShardMap& map) {
  ShardMap next = map;
  ++next.epoch;
  return next;
}

/// The next map, with one placement only.
ShardMap settled(const ShardMap& map, const std::shared_ptr<const KeyPlacement>& placement) {
  ShardMap next(placement);
  next.epoch = map.epoch + 1;
  next.plan = map.plan;
  next.last_moved = map.last_moved;
  return next;
}

std::shared_ptr<const std::vector<KeyFlow>> reversed(std::vector<KeyFlow> flows) {
  for (KeyFlow& flow : flows) {
    std::swap(flow.from, flow.to);
  }
  return std::make_shared<std::vector<KeyFlow>>(std::move(flows));
}

}  // namespace

/// Exact for methods with segments. For the others, the sample is so large that it has keys of each
/// flow.
std::vector<KeyFlow> flows_between(const KeyPlacement& before, const KeyPlacement& after) {
  constexpr std::size_t kSamplesPerFlow = 30;
  const std::size_t samples =
      std::max<std::size_t>(100'000, kSamplesPerFlow * before.members() * after.members());
  std::vector<KeyFlow> flows;
  for (const auto& flow :
       algorithms::moves_between(before.by_hash(), after.by_hash(), samples).flows) {
    flows.push_back({algorithms::number_of(flow.from), algorithms::number_of(flow.to), flow.share});
  }
  return flows;
}

std::vector<KeyFlow> flows_of(const MovePlan& plan,
                              const KeyPlacement& before,
                              const KeyPlacement& after) {
  std::vector<KeyFlow> flows = flows_between(before, after);
  double kept = 1;
  for (const KeyFlow& flow : flows) {
    kept -= flow.share;
  }
  const std::size_t keepers = kept > 0 ? std::min(before.members(), after.members()) : 0;
  for (std::size_t shard = 0; shard < keepers; ++shard) {
    if (plan.takes(shard, shard)) {
      flows.push_back({shard, shard, kept / static_cast<double>(keepers)});
    }
  }
  return flows;
}

double top_rate_of(const MovePlan& plan, const std::vector<KeyFlow>& flows) {
  using Threads = MovePlan::Threads;
  std::map<std::size_t, double> sent;
  std::map<std::size_t, double> received;
  double all = 0;
  double busiest = 0;
  for (const KeyFlow& flow : flows) {
    all += flow.share;
    sent[flow.from] += flow.share;
    received[flow.to] += flow.share;
    busiest =
        std::max(busiest,
                 plan.threads == Threads::kOne        ? all
                 : plan.threads == Threads::kPerShard ? std::max(sent[flow.from], received[flow.to])
                                                      : flow.share);
  }
  const double seconds = busiest * (to_seconds(plan.row_work) + to_seconds(plan.row_wait));
  return plan.threads == Threads::kAny || seconds <= 0 ? 0 : all * plan.row_bytes / seconds;
}

double MovePlan::rate() const {
  constexpr double kWithoutLimit = 100e9;
  const double wanted =
      changed_rate == nullptr ? bytes_per_second : changed_rate->value_or(bytes_per_second);
  return top_rate > 0 ? std::min(wanted, top_rate) : std::isfinite(wanted) ? wanted : kWithoutLimit;
}

/// In stage kStop, the present owner may not know that it has been replaced.
std::size_t ShardMap::reader(std::uint64_t key) const {
  const bool has_switched =
      holds(key) || (stage == Stage::kRead && KeyPlacement::turn_of(key) < plan.reads[step]);
  return has_switched ? next->owner(key) : current->owner(key);
}

/// A caller may know a newer map than the next owner, so the next owner always answers. An old
/// owner only refers the caller to its successor.
bool ShardMap::may_read(std::uint64_t key, std::size_t shard) const {
  return reader(key) == shard ||
         (stage != Stage::kSettled && stage != Stage::kKeep && next->owner(key) == shard);
}

std::size_t ShardMap::shards() const {
  return std::max(current->members(), next == nullptr ? 0 : next->members());
}

Duration ShardMap::pause() const {
  if (stage == Stage::kRead) {
    return step + 1 < plan.reads.size() ? plan.step
                                        : std::max(plan.step, plan.least - (decided_at - began_at));
  }
  return stage == Stage::kStop   ? plan.discovery
         : stage == Stage::kKeep ? plan.keep
                                 : Duration::zero();
}

ShardMap begin_move(const ShardMap& map, std::shared_ptr<const KeyPlacement> next, MovePlan plan) {
  NAPKIN_ASSERT(map.stage == ShardMap::Stage::kSettled);
  ShardMap begun = next_epoch(map);
  begun.flows = std::make_shared<std::vector<KeyFlow>>(flows_of(plan, *map.current, *next));
  plan.top_rate = top_rate_of(plan, *begun.flows);
  begun.next = std::move(next);
  begun.origin = map.current;
  begun.last_moved = 0;
  for (const KeyFlow& flow : *begun.flows) {
    begun.last_moved += flow.share;
  }
  begun.has_given_up = false;
  begun.stage = ShardMap::Stage::kCopy;
  begun.copies = begun.epoch;
  begun.plan = std::move(plan);
  return begun;
}

ShardMap advance(const ShardMap& map) {
  using Stage = ShardMap::Stage;
  NAPKIN_ASSERT(map.stage != Stage::kSettled);
  ShardMap next = next_epoch(map);
  next.has_given_up = false;
  if (map.has_early_piece()) {
    next.holds_piece = !map.holds_piece;
    if (map.holds_piece) {
      next.current =
          std::make_shared<const KeyPlacement>(map.origin->on_way_to(map.next, map.piece_end()));
      ++next.piece;
    }
    return next;
  }
  switch (map.stage) {
    case Stage::kCopy:
      next.stage = map.plan.reads.empty() ? Stage::kStop : Stage::kRead;
      return next;
    case Stage::kRead:
      ++next.step;
      next.stage = next.step == map.plan.reads.size() ? Stage::kStop : Stage::kRead;
      return next;
    case Stage::kStop:
      if (map.rolls_back) {
        return settled(map, map.next);
      }
      next.current = std::exchange(next.next, map.origin);
      next.flows = reversed(*map.flows);
      next.stage = Stage::kKeep;
      next.copies = next.epoch;
      return next;
    case Stage::kKeep:
    case Stage::kSettled:
      break;
  }
  return settled(map, map.current);
}

ShardMap give_up(const ShardMap& map) {
  NAPKIN_ASSERT(map.stage == ShardMap::Stage::kStop && !map.plan.reads.empty());
  ShardMap next = next_epoch(map);
  next.stage = ShardMap::Stage::kRead;
  next.step = map.plan.reads.size() - 1;
  next.has_given_up = true;
  return next;
}

ShardMap roll_back(const ShardMap& map) {
  NAPKIN_ASSERT(map.stage != ShardMap::Stage::kSettled);
  if (map.stage != ShardMap::Stage::kKeep && map.piece == 0) {
    return settled(map, map.current);
  }
  ShardMap next = next_epoch(map);
  if (map.stage != ShardMap::Stage::kKeep &&
      !map.rolls_back) {  // the pieces that have moved come back
    next.next = map.origin;
    next.flows = reversed(*map.flows);
    next.copies = next.epoch;
    next.holds_piece = false;
  }
  next.stage = ShardMap::Stage::kStop;
  next.rolls_back = true;
  return next;
}

}  // namespace napkin::components
