#include "planning/faults/fault_kinds.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "planning/faults/failure_cases.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/system_model.h"
#include "sim/spec/random_faults.h"

namespace napkin::planning {

namespace {

/// Assumptions, which the help of `planning.faults` states.
constexpr Duration kYearOfFaults = std::chrono::days{365};
constexpr FaultKeys kInstanceFaults{kYearOfFaults, std::chrono::minutes{15}};
constexpr FaultKeys kZoneFaults{2 * kYearOfFaults, std::chrono::hours{1}};

using WrittenFaults = std::vector<std::pair<std::string, FaultKeys>>;

/// The index of the instance or shard with the busiest instance, and the mean load as a share of
/// its load.
std::pair<std::int64_t, double> busiest_of(const ComponentModel& component,
                                           const RunResult& healthy) {
  const std::vector<std::string> addresses = busiest_addresses(healthy, component.name());
  if (addresses.empty() || component.profile().are_instances_interchangeable) {
    return {0, 1};
  }
  const std::int64_t count = component.profile().instance_steps.front().count;
  const ComponentResult& result =
      *find_in(healthy.components, component.name(), &ComponentResult::name);
  std::pair<std::int64_t, double> busiest{0, 0};
  double sum = 0;
  for (std::int64_t index = 0; index < count; ++index) {
    const std::string stem = component.address_of(index);
    double arrived = 0;
    for (const InstanceResult& instance : result.instances) {
      arrived +=
          instance.address.starts_with(stem) ? static_cast<double>(instance.tally().arrived) : 0;
    }
    sum += arrived;
    busiest = addresses.front().starts_with(stem) ? std::pair(index, arrived) : busiest;
  }
  return {busiest.first,
          busiest.second > 0 ? sum / static_cast<double>(count) / busiest.second : 1};
}

void add_instance_faults(const ComponentModel& component,
                         const RunResult& healthy,
                         FaultKind kind,
                         std::vector<FaultKind>& kinds) {
  const ScenarioPlan::Part& part = *component.part;
  const std::vector<InstanceStep>& steps = part.plan.profile.instance_steps;
  const InstanceStep& first = steps.front();
  const auto address = [&component](std::int64_t index) { return component.address_of(index); };
  const auto [busiest, weight] = busiest_of(component, healthy);
  kind.count = static_cast<double>(first.count);
  kind.weight = weight;
  if (steps.size() == 1) {
    kind.addresses = {address(busiest)};
    if (first.count > 1 && first.name.empty()) {
      kind.addresses.push_back(address((busiest + 1) % first.count));
    } else {
      kind.shards = kind.count;
    }
    kinds.push_back(std::move(kind));
    return;
  }
  const InstanceStep& copies = steps.back();
  const auto copy = [&, shard = address(busiest)](int index) {
    return fmt::format("{}.{}[{}]", shard, copies.name, index);
  };
  kind.shards = kind.count;
  kind.name = fmt::format("{} ({})", part.name, copies.roles.empty() ? "first" : copies.roles[0]);
  kind.addresses = {copy(0)};
  kinds.push_back(kind);
  if (copies.count > 1) {
    kind.name = part.name + " (replica)";
    kind.count *= static_cast<double>(copies.count - 1);
    kind.addresses = {copy(1), copy(2)};
    kind.addresses.resize(copies.count > 2 ? 2 : 1);
    kinds.push_back(std::move(kind));
  }
}

void add_place_faults(const ScenarioPlan& plan,
                      const WrittenFaults& written,
                      std::vector<FaultKind>& kinds) {
  const auto* const zones = find_in(written, "zone", &WrittenFaults::value_type::first);
  const auto* const regions = find_in(written, "region", &WrittenFaults::value_type::first);
  for (const ScenarioPlan::Region& region : plan.regions) {
    if (region.is_place()) {
      continue;
    }
    // A region with one zone is that zone.
    for (const std::string& name :
         region.keys.zones == 1 ? std::vector{region.name} : zones_of(region)) {
      kinds.push_back({.name = region.keys.zones == 1 ? "the only zone of " + name : name,
                       .component = {},
                       .addresses = {name},
                       .keys = zones == nullptr ? kZoneFaults : zones->second,
                       .is_default = zones == nullptr});
    }
    if (regions != nullptr) {
      kinds.push_back({.name = "all of " + region.name,
                       .component = {},
                       .addresses = {region.name},
                       .keys = regions->second});
    }
  }
}

/// A `kill` replaces the default rate of a whole component, and yields to `planning.faults`.
void add_random_faults(const TimelineEntry& entry,
                       const ScenarioPlan& plan,
                       const RunResult& healthy,
                       std::vector<FaultKind>& kinds) {
  const RandomFault fault = random_fault_of(entry, plan);
  const FaultKind base{.name = entry.describe(),
                       .component = {},
                       .addresses = {entry.verb->target()},
                       .keys = {fault.mtbf, fault.length},
                       .actions = {random_fault_action(entry, "")},
                       .is_moment = fault.is_moment};
  if (fault.instances.empty()) {
    kinds.push_back(base);
    return;
  }
  const SystemModel model(plan);
  const bool kills = entry.kind->name() == "kill";
  for (const RandomFault::Instances& hit : fault.instances) {
    const std::string& name = hit.part->name;
    const auto is_stated = [&name](const FaultKind& one) {
      return one.component == name && !one.is_default && one.actions.empty();
    };
    if ((kills && std::ranges::any_of(kinds, is_stated)) ||
        find_in(healthy.components, name, &ComponentResult::name) == nullptr) {
      continue;
    }
    std::erase_if(kinds, [&](const FaultKind& one) {
      return kills && hit.share == 1 && one.component == name && one.is_default;
    });
    FaultKind own = base;
    own.name = hit.share > 0 ? name : hit.count > 1 ? entry.verb->target() : hit.first;
    own.component = name;
    own.addresses = {hit.first};
    own.count = own.shards = hit.count;
    std::vector<FaultKind> added;
    if (hit.share > 0) {
      own.shards = 1;
      add_instance_faults(model.of(*hit.part), healthy, std::move(own), added);
    } else {
      added.push_back(std::move(own));
    }
    for (FaultKind& kind : added) {
      kind.name = entry.describe(kind.name);
      kind.count *= hit.share > 0 ? hit.share : 1;
      kind.actions = collected(kind.addresses, [&](const std::string& address) {
        return random_fault_action(entry, address) +
               (fault.falls_silent ? ", power_fails: true" : "");
      });
      kinds.push_back(std::move(kind));
    }
  }
}

}  // namespace

Fault FaultKind::fault_at(std::size_t index, HostFault manner, Time at, Duration length) const {
  return {.target = addresses.at(index),
          .manner = manner,
          .at = at,
          .length = length,
          .written = actions.empty() ? "" : actions.at(index),
          .is_moment = is_moment};
}

std::vector<FaultKind> fault_kinds(const ScenarioPlan& plan, const RunResult& healthy) {
  const WrittenFaults written = planning_keys(plan).faults;
  const SystemModel model(plan);
  std::vector<FaultKind> kinds;
  for (const ScenarioPlan::Part& part : plan.parts) {
    const auto own = std::ranges::find_if(
        written, [&part](const auto& one) { return names_part(one.first, part); });
    const bool has_result =
        find_in(healthy.components, part.name, &ComponentResult::name) != nullptr;
    if (has_result && !part.plan.profile.instance_steps.empty()) {
      add_instance_faults(model.of(part),
                          healthy,
                          {.name = part.name,
                           .component = part.name,
                           .addresses = {},
                           .keys = own == written.end() ? kInstanceFaults : own->second,
                           .is_default = own == written.end()},
                          kinds);
    }
  }
  for (const TimelineEntry& entry : plan.keys.timeline) {
    // With `until`, the faults are a phase of the run, and say nothing about a month.
    if (const VerbTraits& verb = entry.kind->traits;
        entry.when.mtbf && !entry.when.until && !verb.is_planned && verb.harm != Harm::kRepairs) {
      add_random_faults(entry, plan, healthy, kinds);
    }
  }
  add_place_faults(plan, written, kinds);
  std::erase_if(kinds, [](const FaultKind& kind) { return kind.keys.mtbf == Duration{0}; });
  return kinds;
}

std::vector<FaultPair> fault_pairs(const std::vector<FaultKind>& kinds) {
  const auto is_within = [&kinds](const FaultPair& pair) {
    return kinds[pair.one].component == kinds[pair.other].component;
  };
  std::vector<FaultPair> pairs;
  for (std::size_t one = 0; one < kinds.size(); ++one) {
    for (std::size_t other = one; other < kinds.size(); ++other) {
      const FaultKind& first = kinds[one];
      const FaultKind& second = kinds[other];
      FaultPair pair{one, other, first.count * second.count};
      if (one == other) {
        pair.count = first.count * (first.count / first.shards - 1) / 2;
      } else if (is_within(pair)) {
        pair.count /= first.shards;
      }
      pair.share_down = pair.count * first.share_down() * second.share_down();
      if (pair.count > 0) {
        pairs.push_back(pair);
      }
    }
  }
  std::ranges::sort(pairs, {}, [&](const FaultPair& pair) {
    return std::tuple(!is_within(pair), -pair.share_down, pair.one, pair.other);
  });
  return pairs;
}

}  // namespace napkin::planning
