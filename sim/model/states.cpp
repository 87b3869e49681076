#include "sim/model/states.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"
#include "sim/model/autoscaling.h"
#include "sim/model/survivors.h"
#include "sim/model/system_model.h"
#include "sim/schema/address.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

bool stops_servers_for_long(const TimelineEntry& entry) {
  return entry.kind->traits.harm == Harm::kStops && entry.when.at &&
         entry.when.lasting.value_or(entry.kind->traits.is_moment ? 0s : kTimeMax) >= kStateMin;
}

bool has_copies_of_shards(const ComponentModel& store) {
  const std::vector<InstanceStep>& steps = store.profile().instance_steps;
  return store.copies.value > 1 && !steps.empty() && steps.front().name == "shard";
}

/// The most copies that one shard loses. The copies of a shard go to the zones in turn.
std::int64_t lost_copies(const ScenarioPlan& plan,
                         const ComponentModel& store,
                         std::int64_t copies,
                         const std::vector<std::string>& lost) {
  const ScenarioPlan::Part& part = *store.part;
  const ScenarioPlan::Region& region = plan.regions[part.region];
  const std::vector<std::string> zones = zones_of(region);
  const auto lost_zones = std::ranges::count_if(
      lost, [&zones](const std::string& one) { return find_in(zones, one) != nullptr; });
  const auto count = std::ssize(zones);
  const std::int64_t by_zones =
      part.spread.empty() && part.machines.empty() && count > 0
          ? copies / count * lost_zones + std::min<std::int64_t>(lost_zones, copies % count)
          : 0;
  std::map<std::int64_t, std::int64_t> by_shard;
  std::int64_t named = 0;
  for (const std::string& target : lost) {
    const auto address = parse_address(target);
    if (!address || !target.starts_with(store.name() + ".") ||
        address->steps().back().name == "shard") {
      continue;
    }
    const auto* const shard = find_in(address->steps(), "shard", &AddressStep::name);
    const bool is_every = address->steps().back().index == AddressStep::kEvery;
    named = std::max(
        named,
        by_shard[shard == nullptr ? 0 : shard->index.value_or(0)] += is_every ? copies - 1 : 1);
  }
  return std::max(by_zones, named);
}

}  // namespace

SystemState state_without(const SystemModel& model,
                          const std::vector<std::string>& lost,
                          FleetSizes sizes) {
  const ScenarioPlan& plan = model.plan();
  for (const ComponentModel& fleet : model.components()) {
    if (autoscaler_of(plan, fleet.name()) != nullptr) {
      continue;  // it replaces them
    }
    const auto given = sizes.find(fleet.name());
    const FleetSize whole = given != sizes.end() ? given->second
                                                 : FleetSize{.instances = fleet.instances,
                                                             .copies = fleet.copies.value};
    FleetSize left = whole;
    if (fleet.profile().are_instances_interchangeable) {
      left.instances = servers_left(plan, *fleet.part, whole.instances, {lost}).count();
    } else if (has_copies_of_shards(fleet)) {
      // The shard with the largest loss is the busiest one, so it stands for all.
      left.copies -= lost_copies(plan, fleet, whole.copies, lost);
      left.instances = whole.instances / whole.copies * left.copies;
    }
    if (left.instances > 0 && left != whole) {
      sizes[fleet.name()] = left;
    }
  }
  return {fmt::format("without {}", fmt::join(lost, " and ")), std::move(sizes)};
}

SystemState state_after_timeline(const SystemModel& model) {
  return {"after the changes of the timeline", sizes_after_timeline(model)};
}

std::vector<SystemState> states_of_faults(const SystemModel& model) {
  constexpr std::size_t kFaultsMax = 16;
  const std::vector<TimelineEntry>& timeline = model.plan().keys.timeline;
  std::set<Time> times;
  for (const TimelineEntry& entry : timeline) {
    if (stops_servers_for_long(entry) && times.size() < kFaultsMax) {
      times.insert(entry.when.at.value_or(0s));
    }
  }
  std::vector<SystemState> states;
  for (const Time now : times) {
    std::vector<std::string> lost;
    for (const TimelineEntry& entry : timeline) {
      const Duration age = now - entry.when.at.value_or(0s);
      if (stops_servers_for_long(entry) && age >= 0s &&
          age < entry.when.lasting.value_or(kTimeMax)) {
        add_once(lost, entry.verb->target());
      }
    }
    const FleetSizes whole = sizes_at(model, now);
    if (SystemState state = state_without(model, lost, whole); state.sizes != whole) {
      states.push_back(std::move(state));
    }
  }
  return states;
}

std::vector<SystemState> states_of_timeline(const SystemModel& model) {
  std::vector<SystemState> states(1);
  if (SystemState later = state_after_timeline(model); !later.sizes.empty()) {
    states.push_back(std::move(later));
  }
  return joined(std::move(states), states_of_faults(model));
}

std::vector<StateLoad> worst_loads(const Traffic& traffic, const std::vector<SystemState>& states) {
  constexpr double kSame = 1.001;
  std::vector<StateLoad> worst;
  for (const SystemState& state : states) {
    for (ResourceForecast& one : steady_loads(traffic.with_sizes(state.sizes)).known) {
      StateLoad* const known =
          find_in(worst, one.name, [](const StateLoad& load) { return load.resource.name; });
      if (known == nullptr) {
        worst.push_back({std::move(one), state.name});
      } else if (one.load > kSame * known->resource.load) {
        *known = {std::move(one), state.name};
      }
    }
  }
  return worst;
}

std::optional<FullInState> first_full_in(const Traffic& traffic,
                                         const std::vector<SystemState>& states) {
  constexpr double kSame = 0.99;  // more than the precision of `first_full`
  std::optional<FullInState> first;
  for (const SystemState& state : states) {
    for (FullResource& full : first_full(traffic.with_sizes(state.sizes), 1)) {
      if (!first || full.times < kSame * first->full.times) {
        first = {std::move(full), state};
      }
    }
  }
  return first;
}

}  // namespace napkin
