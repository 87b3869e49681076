#include "models/common/resharding/key_moves.h"

#include <algorithm>
#include <utility>

#include "sim/net/turns.h"
#include "sim/net/world.h"

namespace napkin::components {

KeyMoves::KeyMoves(OperationTable& operations,
                   const ShardList& shards,
                   const ControlGroup& control,
                   std::shared_ptr<const KeyPlacement> placement,
                   std::optional<StoreFlaw> flaw)
    : setup_(operations, shards, control.endpoints(), flaw),
      first_map_(Content::of(ShardMap(std::move(placement)))),
      known_maps_(control.host(0).host().region().world().regions().size(), first_map_) {
  for (std::size_t number = 0; number < control.endpoints().size(); ++number) {
    maps_.push_back(std::make_unique<ShardMaps>(control.host(number), setup_, orders_, first_map_));
  }
}

void KeyMoves::add_member(StoreMember& member) {
  if (member.shard() == setup_.movers.size()) {
    setup_.movers.emplace_back();
  }
  auto mover = std::make_unique<KeyMover>(
      member, setup_, setup_.decided->empty() ? first_map_ : setup_.decided->rbegin()->second);
  for (const auto& other : movers_) {
    if (&other->host() == &member.host()) {
      other->add_neighbour(member);
      mover->add_neighbour(other->member());
    }
  }
  movers_.push_back(std::move(mover));
  setup_.movers[member.shard()].push_back(movers_.back().get());
  ++setup_.count;
}

EventProgress KeyMoves::begin(std::shared_ptr<const KeyPlacement> placement, MovePlan plan) {
  planned_ = std::move(placement);
  orders_.push_back({planned_, std::move(plan)});
  return progress_of_order();
}

EventProgress KeyMoves::roll_back() {
  planned_ = map().stage == ShardMap::Stage::kSettled ? map().current : map().origin;
  orders_.emplace_back();
  return progress_of_order();
}

void KeyMoves::end_keep() {
  if (!orders_.back().ends_keep) {
    orders_.push_back({.ends_keep = true});
  }
}

bool KeyMoves::is_busy() const {
  return map().plan.order < orders_.size() || map().stage != ShardMap::Stage::kSettled;
}

/// A move is done with its cut-over.
EventProgress KeyMoves::progress_of_order() const {
  return [this, number = orders_.size()]() -> EventOutcome {
    const ShardMap& now = map();
    if (now.plan.order < number) {
      return {
          EventState::kWaiting,
          now.stage != ShardMap::Stage::kSettled && orders_[number - 1].next != nullptr
              ? "it was still waiting for the previous move at the end of the run"
              : "the hosts that control the shards had not taken the order by the end of the run"};
    }
    const auto has_it = [number](const auto& decided) {
      return decided.second.template as<ShardMap>().plan.order == number;
    };
    if (std::ranges::none_of(*setup_.decided, has_it)) {
      return {EventState::kRefused, "a later rollback cancelled it before it began"};
    }
    const bool is_over = now.plan.order > number || now.stage == ShardMap::Stage::kSettled ||
                         now.stage == ShardMap::Stage::kKeep;
    return {is_over ? EventState::kDone : EventState::kUnderWay};
  };
}

const ShardMap& KeyMoves::map() const {
  const auto newest =
      std::ranges::max_element(maps_, {}, [](const auto& maps) { return maps->map().epoch; });
  return (*newest)->map();
}

void KeyMoves::on_rejection(const StoreMember& member, std::uint64_t epoch, const Region& chooser) {
  Content& known = known_maps_[static_cast<std::size_t>(chooser.id())];
  if (&member.host().region() == &chooser) {
    const Content& map = movers_[member.index()]->map_content();
    known = map.as<ShardMap>().epoch > known.as<ShardMap>().epoch ? map : known;
  } else if (epoch > known.as<ShardMap>().epoch) {
    Turns::take();
    const auto found = setup_.decided->find(epoch);
    known = found == setup_.decided->end() ? known : found->second;
  }
}

std::int64_t KeyMoves::misplaced() const {
  std::int64_t keys = 0;
  const ShardMap& newest = map();
  for (const auto& mover : movers_) {
    keys += mover->count_foreign_keys(newest);
  }
  return keys;
}

std::int64_t KeyMoves::differences() const {
  std::int64_t differences = 0;
  for (const auto& mover : movers_) {
    differences += mover->differences();
  }
  return differences;
}

std::string KeyMoves::stall() const {
  for (const auto& mover : movers_) {
    if (std::string reason = mover->stall(); !reason.empty()) {
      return reason;
    }
  }
  for (const auto& maps : maps_) {
    if (std::string reason = maps->stall(); !reason.empty()) {
      return reason;
    }
  }
  return {};
}

std::int64_t KeyMoves::copied() const {
  double rows = 0;
  for (const auto& mover : movers_) {
    rows += mover->fetched();
  }
  return static_cast<std::int64_t>(rows);
}

}  // namespace napkin::components
