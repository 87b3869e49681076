#include "sim/swarm/recovery_faults.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/component/machines.h"

namespace napkin {

namespace {

/// Of one component. Further hosts are like the first ones.
constexpr std::size_t kLostHostsMax = 12;

/// A time from `begin` to before `end`, in whole milliseconds.
Duration draw_time(Duration begin, Duration end, RandomStream& random) {
  const auto span = static_cast<std::uint64_t>(std::max<std::int64_t>((end - begin) / 1ms, 1));
  return begin + 1ms * static_cast<std::int64_t>(random.below(span));
}

bool has_servers(const Component& component) {
  return dynamic_cast<const Machines*>(&component) != nullptr ||
         std::ranges::any_of(component.hosts(),
                             [](const Host* host) { return is_in_a_zone(*host); });
}

}  // namespace

RecoveryFaults::RecoveryFaults(const ScenarioPlan& plan,
                               const std::vector<std::unique_ptr<Component>>& components)
    : book_(plan) {
  for (std::size_t index = 0; index < components.size(); ++index) {
    const Component& component = *components[index];
    if (!has_servers(component)) {
      continue;
    }
    parts_.push_back(&plan.parts[index]);
    for (std::size_t host = 0; host < std::min(component.hosts().size(), kLostHostsMax); ++host) {
      add_losses(component.hosts()[host]->name(), {component.hosts()[host]}, false);
    }
  }
  const World& world = components.front()->region().world();
  for (const auto& region : world.regions()) {
    if (world.regions().size() > 1) {
      places_.push_back(region->name());
      add_once(fatal_losses_, std::string("a region"));
    }
    for (std::uint32_t zone = 0; zone < region->options().zones; ++zone) {
      std::vector<const Host*> hosts;
      for (const auto& host : region->hosts()) {
        if (host->zone() == zone && is_in_a_zone(*host)) {
          hosts.push_back(host.get());
        }
      }
      if (!hosts.empty() && region->options().zones > 1) {
        places_.push_back(fmt::format("{}.zone[{}]", region->name(), zone));
        add_losses(places_.back(), hosts, true);
      }
    }
  }
}

void RecoveryFaults::add_losses(const std::string& target,
                                const std::vector<const Host*>& hosts,
                                bool is_zone) {
  std::vector<const Component*> owners;
  for (const Host* const host : hosts) {
    add_once(owners, dynamic_cast<const Component*>(host->owner()));
  }
  for (const bool is_silent : {false, true}) {
    const HostLoss loss{.hosts = hosts, .is_silent = is_silent};
    const auto outlives = [&loss](const Component* one) {
      return one != nullptr && one->outlives(loss);
    };
    if (std::ranges::all_of(owners, outlives)) {
      losses_.push_back(
          {.target = target,
           .is_silent = is_silent,
           .is_zone = is_zone,
           .components = collected(owners, [](const Component* one) { return one->name(); })});
    } else {
      const std::string_view manner = is_silent ? "silent " : "";
      add_once(fatal_losses_,
               is_zone || owners.front() == nullptr
                   ? fmt::format("{}{}", manner, target)
                   : fmt::format("a {}host of {}", manner, owners.front()->name()));
      break;  // a silent loss is no easier
    }
  }
}

std::string RecoveryFaults::draw_target(RandomStream& random) const {
  if (!places_.empty() && random.chance(0.15)) {
    return one_of(places_, random);
  }
  const ScenarioPlan::Part& part = *one_of(parts_, random);
  return random.chance(0.2) ? part.name : draw_host(part, true, random);
}

std::vector<TrialEvent> RecoveryFaults::draw_passing(const FaultPeriod& period,
                                                     RandomStream& random) const {
  constexpr std::uint64_t kFaultsMax = 5;
  // Outages are the most common faults, and change most.
  std::vector<HostFault> faults = all_host_faults();
  faults.insert(faults.end(), 3, HostFault::kCrash);
  faults.insert(faults.end(), {HostFault::kPowerFailure, HostFault::kPause, HostFault::kIsolation});
  std::vector<TrialEvent> events;
  for (std::uint64_t left = 1 + random.below(kFaultsMax); left > 0 && !parts_.empty(); --left) {
    const HostFault fault = one_of(faults, random);
    const bool loses_disk = fault == HostFault::kLostDisk;
    const std::string target =
        loses_disk ? draw_host(*one_of(parts_, random), true, random) : draw_target(random);
    const std::string other = draw_target(random);
    const bool is_at_place = book_.is_place(parse_address(target).value_or(Address()));
    TrialEvent& event = events.emplace_back(draw_fault(
        {.target = target, .manner = fault, .other = other, .is_at_place = is_at_place}, random));
    event.at = draw_time(period.begin, period.end, random);
    if (fault != HostFault::kRestartInPlace) {
      const Duration longest = period.end - event.at;
      event.lasting = 1ms + draw_time(0s, random.chance(0.25) ? longest / 20 : longest, random);
    }
    if (loses_disk) {
      std::erase(faults, HostFault::kLostDisk);
    }
  }
  std::ranges::sort(events, {}, [](const TrialEvent& event) {
    return std::tie(event.at, event.action, event.lasting);
  });
  return events;
}

TrialEvent RecoveryFaults::draw_lasting(const Loss& loss,
                                        const FaultPeriod& period,
                                        RandomStream& random) {
  std::vector<HostFault> faults{loss.is_silent ? HostFault::kPowerFailure : HostFault::kCrash};
  if (loss.is_silent && !loss.is_zone) {
    faults.insert(faults.end(), {HostFault::kPause, HostFault::kIsolation});
  }
  const HostFault fault = one_of(faults, random);
  TrialEvent event =
      draw_fault({.target = loss.target, .manner = fault, .is_at_place = loss.is_zone}, random);
  event.name =
      fmt::format("{} {}", loss.is_silent ? "silent" : "dead", loss.is_zone ? "zone" : "host");
  event.name += " for good";
  event.at = draw_time(period.begin, period.end, random);
  return event;
}

}  // namespace napkin
