// The reports on reshardings, and their progress in skipped time. This code reads all members.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <span>

#include <fmt/format.h>

#include "models/common/resharding/key_moves.h"

namespace napkin::components {

namespace {

/// Reports name a copy that has stored no batch for this long.
constexpr Duration kStalledAfter = 10s;

}  // namespace

std::string KeyMover::stall() const {
  if (job_ != present_job() || map().stage == ShardMap::Stage::kSettled) {
    return {};
  }
  for (const auto& [from, source] : sources_) {
    const auto idle =
        std::chrono::floor<std::chrono::seconds>(host().kernel().now() - source.due_at);
    if (idle >= kStalledAfter) {
      const bool is_busy = source.patience > 1 || source.failure == Status::kOverloaded;
      return fmt::format("shard {} has copied nothing from shard {} for {}s, because {}",
                         shard(),
                         from,
                         idle.count(),
                         is_busy                         ? "that shard is overloaded"
                         : source.failure == Status::kOk ? "it cannot write the rows"
                                                         : "no primary answers there");
    }
  }
  return {};
}

CopyStream KeyMover::stream_of(const ShardMap& map,
                               const KeyFlow& flow,
                               const KeyMover& owner) const {
  const auto meter = meters_.find({map.copies, flow.from});
  CopyStream stream = meter == meters_.end() ? CopyStream{.bytes = first_bytes(map, flow, HUGE_VAL)}
                                             : meter->second.stream();
  // A slow flow has had few batches so far.
  const double wanted = rate_of(map, flow);
  stream.rate = stream.rate > 0 ? std::min(stream.rate, wanted) : stream.copied > 0 ? wanted : 0;
  const auto source = sources_.find(flow.from);
  if (job_.copies == map.copies && source != sources_.end() &&
      source->second.complete_since < Time{0}) {
    owner.feed_.add_changes(map, flow, source->second.progress, host().kernel().now(), stream);
  }
  return stream;
}

/// The writes of a skipped time leave no changes to catch up with. So the copy advances only by the
/// part of its rate that they would have left, and the move ends when it really would.
bool KeyMover::add_stock(const KeyFlow& flow, const KeyMover& owner, std::vector<Stock>& stocks) {
  constexpr double kWriteLoadMax = 0.5;
  const auto found = sources_.find(flow.from);
  if (job_ != present_job() || found == sources_.end() || !member_.leads()) {
    return false;
  }
  Source& source = found->second;
  if (source.complete_since >= Time{0}) {
    return true;
  }
  const CopyStream stream = stream_of(map(), flow, owner);
  const double rows = source.progress.rows + source.skipped_rows;
  const double left =
      (stream.bytes - first_bytes(map(), flow, rows)) / std::max(map().plan.row_bytes, 1.0);
  stocks.push_back({.name = "rows to copy",
                    .used = rows,
                    .left = left,
                    .is_rest_of_change = true,
                    .advance = [&source, net = 1 - stream.write_load](double used, Duration) {
                      source.skipped_rows += std::floor(net * used);
                    }});
  return stream.rate > 0 && stream.write_load < kWriteLoadMax && !source.progress.next_key;
}

void KeyMoves::add_stocks(std::vector<Stock>& stocks) {
  const ShardMap& now = map();
  if (now.stage != ShardMap::Stage::kCopy || now.holds_piece || now.plan.least > 0s ||
      !now.plan.large.empty()) {
    return;
  }
  std::vector<Stock> own;
  for (const KeyFlow& flow : *now.flows) {
    if (!last_primary(flow.to).add_stock(flow, last_primary(flow.from), own)) {
      return;
    }
  }
  stocks.insert(stocks.end(), own.begin(), own.end());
}

KeyMover& KeyMoves::last_primary(std::size_t shard) const {
  const auto mover = [](Endpoint* one) { return static_cast<KeyMover*>(one); };
  return *mover(std::ranges::max(
      setup_.movers[shard], {}, [&](Endpoint* one) { return mover(one)->member().last_led(); }));
}

void KeyMoves::add_streams(const ShardMap& first, DataMove& move) const {
  bool has_new_target = false;
  for (const KeyFlow& flow : *first.flows) {
    const KeyMover& source = last_primary(flow.from);
    const KeyMover& target = last_primary(flow.to);
    CopyStream& stream = move.streams.emplace_back(target.stream_of(first, flow, source));
    stream.copied = move.caught_up_at ? stream.bytes : stream.copied;
    if (move.source.empty() ||
        (flow.to >= first.current->members() && !std::exchange(has_new_target, true))) {
      move.source = source.member().address();
      move.target = target.member().address();
    }
    move.is_interrupted =
        move.is_interrupted ||
        (!move.switched_at && !move.ended_at &&
         (!source.member().leads() || !target.member().leads() || !target.stall().empty()));
  }
}

std::vector<DataMove> KeyMoves::records() const {
  using Stage = ShardMap::Stage;
  std::vector<DataMove> moves;
  std::vector<const ShardMap*> firsts;
  for (const auto& [epoch, content] : *setup_.decided) {
    const auto& map = content.as<ShardMap>();
    if (map.stage == Stage::kCopy && map.copies == epoch) {
      const double wanted =
          std::min(map.plan.bytes_per_second, map.plan.changed_rate->value_or(HUGE_VAL));
      moves.push_back({.since = map.decided_at,
                       .wanted_rate = std::isfinite(wanted) ? wanted : 0,
                       .steps = Law::to_duration(1e9 * to_seconds(map.plan.step) *
                                                 static_cast<double>(map.plan.reads.size())),
                       .keep = map.plan.keep,
                       .top_rate = map.plan.top_rate});
      firsts.push_back(&map);
    }
    if (moves.empty() || moves.back().ended_at) {
      continue;
    }
    DataMove& move = moves.back();
    const auto begins = [&map](std::optional<Time>& time, bool is_now) {
      time = !time && is_now ? map.decided_at : time;
    };
    begins(move.caught_up_at, map.stage == Stage::kRead || map.stage == Stage::kStop);
    move.stopped_at = map.has_given_up ? std::nullopt : move.stopped_at;
    begins(move.stopped_at, map.stage == Stage::kStop);
    begins(move.switched_at, map.stage == Stage::kKeep);
    begins(move.ended_at, map.stage == Stage::kSettled);
    move.is_rolled_back =
        move.is_rolled_back || map.rolls_back || (move.ended_at && !move.switched_at);
  }
  for (std::size_t index = 0; index < moves.size(); ++index) {
    DataMove& move = moves[index];
    add_streams(*firsts[index], move);
    const Time now = movers_.front()->host().kernel().now();
    const double copying =
        to_seconds(move.caught_up_at.value_or(now) - move.since) +
        (move.caught_up_at ? 0 : move.seconds_left(now) - to_seconds(move.steps));
    move.steps = std::max(
        move.steps,
        Law::to_duration(1e9 * std::max(to_seconds(firsts[index]->plan.least) - copying, 0.0)));
  }
  return moves;
}

}  // namespace napkin::components
