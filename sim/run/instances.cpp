#include "sim/run/instances.h"

#include <algorithm>
#include <string>
#include <utility>

namespace napkin {

namespace {

/// A partition between two groups of servers isolates neither group, because both still reach their
/// users. A region without users has only its servers to compare with.
bool is_cut_off(const Host& host) {
  std::size_t users = 0;
  std::size_t users_blocked = 0;
  std::size_t servers = 0;
  std::size_t servers_blocked = 0;
  for (const auto& other : host.region().hosts()) {
    const bool is_server = other->options().in_data_centre;
    ++(is_server ? servers : users);
    if ((host.blocks_from & other->blocks_to) != 0) {
      ++(is_server ? servers_blocked : users_blocked);
    }
  }
  return users > 0 ? users_blocked == users && servers_blocked > 0 : 2 * servers_blocked > servers;
}

/// True if `target` is the region or one of its zones.
bool names_zone(const Address& target, const Region& region, std::uint32_t zone) {
  return matches(target, Address({{region.name(), {}}, {"zone", zone}}));
}

}  // namespace

bool is_live(const Host& host) {
  return host.serves() && (!host.paused() || host.pauses_itself()) &&
         (host.blocks_from == 0 || !is_cut_off(host));
}

InstanceKeeper::InstanceKeeper(Component& component,
                               const ScenarioPlan& plan,
                               Duration replace_after)
    : component_(component), replace_after_(replace_after) {
  for (const TimelineEntry& entry : plan.keys.timeline) {
    if (const Parsed<Address> target = parse_address(entry.verb->target())) {
      faults_.push_back({*target, entry.when});
    }
  }
}

InstanceKeeper::Census InstanceKeeper::inspect(Time now) {
  Census census;
  for (std::size_t index = 0; index < component_.endpoints().size(); ++index) {
    if (!is_member(component_, index)) {
      continue;
    }
    ++census.members;
    const Host& host = component_.endpoints()[index]->host();
    if (is_live(host)) {
      ++census.live;
      failures_.erase(index);
      continue;
    }
    if (host.up() && !host.serves()) {
      ++census.starting;
      failures_.erase(index);
      continue;
    }
    Failure& failure = failures_.try_emplace(index, Failure{.since = now}).first->second;
    const bool has_exited = !host.up() && host.crash_manner() == CrashManner::kProcessDies;
    const bool is_near = &host.region() == &component_.region();  // regions share nothing
    if (is_near && !failure.is_reported && (has_exited || now - failure.since >= replace_after_)) {
      failure.is_reported = true;
      census.failed.push_back(index);
    }
  }
  return census;
}

/// The targets of the entries that may be in force now.
std::vector<Address> InstanceKeeper::faulty_targets() const {
  const Time now = component_.region().kernel().now();
  std::vector<Address> targets;
  for (const auto& [target, when] : faults_) {
    const Time since = when.at.value_or(Time{0});
    const bool is_over = when.lasting && !when.every && !when.mtbf && now - since >= *when.lasting;
    if (now >= since && !is_over) {
      targets.push_back(target);
    }
  }
  return targets;
}

/// A zone or machine is down if the timeline has a fault for it as a whole, and none of its hosts
/// is live. Hosts that have failed one by one say nothing about their place.
Roster::Places InstanceKeeper::places() const {
  const Region& region = component_.region();
  const std::vector<Address> targets = faulty_targets();
  std::vector<bool> is_down(region.options().zones);
  for (std::uint32_t zone = 0; zone < is_down.size(); ++zone) {
    const auto is_named = [&](const Address& target) { return names_zone(target, region, zone); };
    const auto runs_there = [zone](const auto& host) {
      return host->zone() == zone && is_in_a_zone(*host) && is_live(*host);
    };
    is_down[zone] =
        std::ranges::any_of(targets, is_named) && std::ranges::none_of(region.hosts(), runs_there);
  }
  const auto is_up = [targets](const Machine& machine) {
    const auto is_named = [&](const Address& target) {
      return matches(target, machine.options().name);
    };
    return std::ranges::none_of(targets, is_named) ||
           std::ranges::any_of(machine.hosts(), [](const Host* host) { return is_live(*host); });
  };
  return {.is_live = is_live, .is_usable = [is_down, is_up](const Host::Options& host) {
            return !is_down[host.zone] && (host.machine == nullptr || is_up(*host.machine));
          }};
}

void InstanceKeeper::replace(std::size_t index) {
  Host& host = component_.endpoints()[index]->host();
  const auto failure = failures_.find(index);
  if (failure == failures_.end() || !std::exchange(failure->second.is_reported, false) ||
      is_live(host) || !is_member(component_, index)) {
    return;
  }
  if (auto* const roster = dynamic_cast<Roster*>(&component_)) {
    if (roster->replace_instance(index, places())) {
      record_decision(component_.region(), DecisionType::kReplaced, host);
    }
  } else if (!host.up() && places().is_usable(host.options())) {
    host.restart();
    record_decision(component_.region(), DecisionType::kReplaced, host);
  }
}

void InstanceKeeper::resize(std::int64_t by) {
  const Roster::Places usable = places();
  if (auto* const roster = dynamic_cast<Roster*>(&component_)) {
    while (by > 0 && roster->start_instance(usable)) {
      --by;
    }
  }
  // The remaining instances have no choice of their place. In a place that is down, they fail.
  const std::size_t first = component_.endpoints().size();
  if (by != 0) {
    component_.resize(by);
  }
  for (std::size_t index = first; index < component_.endpoints().size(); ++index) {
    Host& host = component_.endpoints()[index]->host();
    if (&host.region() == &component_.region() && !usable.is_usable(host.options())) {
      host.crash();
    }
  }
}

}  // namespace napkin
