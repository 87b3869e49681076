#include "planning/faults/failure_cases.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/measure/result_queries.h"
#include "sim/model/autoscaling.h"
#include "sim/model/later_fleet.h"
#include "sim/model/system_model.h"
#include "sim/run/later/later_servers.h"
#include "sim/spec/address_book.h"

namespace napkin {

namespace {

constexpr const char* kFailureExample = "for example, write \"any 1 of web, rows, zone\"";

/// One of the parts that may fail.
struct Candidate {
  std::string group;
  std::string address;
};

/// Removes "any" or "any 2 of" from the front and returns the number; 1 without it. Nothing if it
/// is not valid.
std::optional<std::size_t> take_count(std::string_view& text) {
  constexpr std::string_view kAny = "any ";
  constexpr std::string_view kOf = " of ";
  if (!text.starts_with(kAny)) {
    return 1;
  }
  text = trimmed(text.substr(kAny.size()));
  std::size_t count = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
  if (error == std::errc::invalid_argument) {
    return 1;
  }
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  if (error != std::errc() || count == 0 || !text.starts_with(kOf)) {
    return std::nullopt;
  }
  text.remove_prefix(kOf.size());
  return count;
}

/// An instance of a component.
struct Instance {
  std::string address;     ///< as results name it: "rows.shard[0].node[0]"
  std::string with_role;   ///< as cases name it: "rows.shard[0].primary"
  std::string data;        ///< equal for the copies of a shard; else the address
  bool is_needed = false;  ///< in every sample
};

void add_instances(const std::string& stem,
                   std::span<const InstanceStep> steps,
                   std::vector<Instance>& instances) {
  if (steps.empty()) {
    instances.push_back({stem, stem, stem});
    return;
  }
  const InstanceStep& step = steps.front();
  for (std::int64_t index = 0; index < step.count; ++index) {
    add_instances(fmt::format("{}{}{}[{}]", stem, step.name.empty() ? "" : ".", step.name, index),
                  steps.subspan(1),
                  instances);
    if (steps.size() == 1 && !step.name.empty() && !step.roles.empty()) {
      instances.back().data = stem;
      if (index == 0) {
        instances.back().with_role = stem + "." + step.roles.front();
      }
    }
  }
}

/// Marks the busiest instances and the copies of their data, which have every role.
void mark_busiest(const std::vector<std::string>& busiest, std::span<Instance> instances) {
  std::set<std::string> data;
  for (const std::string& address : busiest) {
    if (const Instance* const instance = find_in(instances, address, &Instance::address)) {
      data.insert(instance->data);
    }
  }
  if (data.empty()) {
    data.insert(instances.front().data);
  }
  for (Instance& instance : instances) {
    instance.is_needed = data.contains(instance.data);
  }
}

/// The needed instances, and evenly chosen others up to `most` in all.
std::vector<std::string> sample_of(const std::vector<Instance>& instances, std::size_t most) {
  const auto others =
      static_cast<std::size_t>(std::ranges::count(instances, false, &Instance::is_needed));
  const std::size_t free = std::min(others, most - std::min(most, instances.size() - others));
  std::vector<std::string> addresses;
  std::size_t seen = 0;
  for (const Instance& instance : instances) {
    if (instance.is_needed || seen++ * free % others < free) {
      addresses.push_back(instance.with_role);
    }
  }
  return addresses;
}

/// The instances of all parts with this name; a component may have a part in each region or group.
std::vector<Instance> instances_named(const ScenarioPlan& plan,
                                      const RunResult& healthy,
                                      const std::string& name,
                                      const FleetSizes& later) {
  constexpr std::size_t kFleet =
      16;  // in a larger one, a second busiest instance shows nothing new
  std::vector<Instance> instances;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (part.name == name || part.name.starts_with(name + ".") ||
        part.name.starts_with(name + "[")) {
      const std::size_t first = instances.size();
      std::vector<InstanceStep> steps = part.plan.profile.instance_steps;
      if (later.contains(part.name) && !steps.empty() && !is_still_changing(healthy, part.name)) {
        const FleetSize& size = later.at(part.name);
        const std::int64_t copies = steps.size() > 1 ? size.copies : 1;
        steps.front().count = std::min(steps.front().count, size.instances / copies);
        if (steps.size() > 1) {
          steps.back().count = std::min(steps.back().count, copies);
        }
      }
      add_instances(part.name, steps, instances);
      if (instances.size() > first) {
        std::vector<std::string> busiest = busiest_addresses(healthy, part.name);
        if (part.plan.profile.are_instances_interchangeable && instances.size() > first + kFleet) {
          busiest.resize(std::min<std::size_t>(busiest.size(), 1));
        }
        mark_busiest(busiest, std::span(instances).subspan(first));
      }
    }
  }
  return instances;
}

/// Of the regions that have several.
std::vector<std::string> all_zones(const ScenarioPlan& plan) {
  std::vector<std::string> zones;
  for (const ScenarioPlan::Region& region : plan.regions) {
    if (region.keys.zones > 1) {
      zones = joined(std::move(zones), zones_of(region));
    }
  }
  return zones;
}

/// The addresses for a name that is not a component. Reports a name that refers to nothing.
std::vector<std::string> addresses_of(const ScenarioPlan& plan,
                                      const std::string& name,
                                      Diagnostics& diagnostics) {
  if (name == "zone") {
    const std::vector<std::string> zones = all_zones(plan);
    if (zones.empty()) {
      diagnostics.error(Mark{},
                        "the scenario has no region with several zones",
                        fmt::format("add --set regions.{}.zones=3", plan.regions.front().name));
    }
    return zones;
  }
  if (name == "region") {
    return plan.data_centre_names();
  }
  Parsed<Address> parsed = parse_address(name);
  const std::optional<Mistake> mistake =
      parsed ? AddressBook(plan).complete(*parsed)
             : Mistake{fmt::format("{} is not a name", quote(name)), kFailureExample};
  if (mistake) {
    diagnostics.error(Mark{}, mistake->message, mistake->hint);
  }
  return {name};
}

/// Adds all combinations of `count` candidates that begin with those in `chosen`.
void combine(std::span<const Candidate> candidates,
             std::size_t count,
             const FailureCase& chosen,
             std::vector<FailureCase>& cases) {
  if (count == 0) {
    cases.push_back(chosen);
    return;
  }
  for (std::size_t index = 0; index + count <= candidates.size(); ++index) {
    if (cases.size() > kCasesMax) {
      return;
    }
    FailureCase next = chosen;
    const std::string& group = candidates[index].group;
    next.group += next.group.empty() ? group : " and " + group;
    next.addresses.push_back(candidates[index].address);
    combine(candidates.subspan(index + 1), count - 1, next, cases);
  }
}

/// An instance that has peers.
struct Peer {
  std::string place;  ///< equal for the same component, role and zone
  const InstanceResult* result = nullptr;
  bool holds_data = false;
};

/// By their addresses in cases. Instances take the zones in turn. The nodes of a ring and the
/// brokers of a queue have roles that no address shows, so they are left out. So is a shard without
/// a copy: the harm depends on its keys.
std::map<std::string, Peer> peers_of(const ScenarioPlan& plan, const RunResult& healthy) {
  std::map<std::string, Peer> peers;
  for (const ScenarioPlan::Part& part : plan.parts) {
    const Profile& profile = part.plan.profile;
    const auto* const component = find_in(healthy.components, part.name, &ComponentResult::name);
    const bool has_shards = profile.instance_steps.size() > 1;
    if (component == nullptr || !part.spread.empty() ||
        !(has_shards ? profile.instance_steps.back().count > 1
                     : profile.are_instances_interchangeable)) {
      continue;
    }
    std::vector<Instance> instances;
    add_instances(part.name, profile.instance_steps, instances);
    const auto period =
        static_cast<std::size_t>(plan.regions[part.region].keys.zones *
                                 (has_shards ? profile.instance_steps.back().count : 1));
    for (std::size_t index = 0; index < instances.size(); ++index) {
      if (const auto* const result =
              find_in(component->instances, instances[index].address, &InstanceResult::address)) {
        peers[instances[index].with_role] = {
            fmt::format("{} {}", part.name, index % period), result, has_shards};
      }
    }
  }
  return peers;
}

/// True if `other` gets each operation of `one`, as often as chance and a twentieth allow.
bool has_load_of(const InstanceResult& one, const InstanceResult& other) {
  return std::ranges::all_of(one.operations, [&other](const InstanceOperation& own) {
    const auto* const same = find_in(other.operations, own.name, &InstanceOperation::name);
    const auto here = static_cast<double>(own.tally.arrived);
    const auto there = static_cast<double>(same == nullptr ? 0 : same->tally.arrived);
    return (here > 0) == (there > 0) && here - there <= here / 20 + 3 * std::sqrt(here + there);
  });
}

}  // namespace

std::string FailureCase::text() const {
  return fmt::format("{}", fmt::join(addresses, " and "));
}

std::vector<std::string> busiest_addresses(const RunResult& result, const std::string& component) {
  std::vector<std::string> addresses;
  const ComponentResult* const found =
      find_in(result.components, component, &ComponentResult::name);
  if (found == nullptr || found->instances.empty()) {
    return addresses;
  }
  addresses.push_back(std::ranges::max_element(found->instances, {}, [](const InstanceResult& one) {
                        return one.tally().arrived;
                      })->address);
  if (const std::optional<BusiestInstance> busiest = busiest_instance(*found)) {
    add_once(addresses, busiest->instance->address);
  }
  return addresses;
}

std::vector<std::vector<std::size_t>> equal_cases(const ScenarioPlan& plan,
                                                  const RunResult& healthy,
                                                  const std::vector<FailureCase>& cases) {
  const std::map<std::string, Peer> peers = peers_of(plan, healthy);
  std::vector<std::vector<std::size_t>> groups;
  for (std::size_t index = 0; index < cases.size(); ++index) {
    const std::vector<std::string>& killed = cases[index].addresses;
    // Of two copies that die together, it matters whether they have the same data.
    const auto are_equal = [&](const std::string& left, const std::string& right) {
      const auto one = peers.find(left);
      const auto two = peers.find(right);
      return left == right ||
             (one != peers.end() && two != peers.end() && one->second.place == two->second.place &&
              (killed.size() == 1 || !one->second.holds_data) &&
              has_load_of(*one->second.result, *two->second.result) &&
              has_load_of(*two->second.result, *one->second.result));
    };
    const auto group = std::ranges::find_if(groups, [&](const std::vector<std::size_t>& one) {
      return std::ranges::equal(cases[one.front()].addresses, killed, are_equal);
    });
    (group == groups.end() ? groups.emplace_back() : *group).push_back(index);
  }
  return groups;
}

FailureCases read_failure_cases(const ScenarioPlan& plan,
                                const RunResult& healthy,
                                const std::string& text,
                                Diagnostics& diagnostics,
                                Sampling sampling) {
  constexpr std::uint64_t kCheapEvents = 200'000;
  std::string_view limit = trimmed(text);
  std::string_view rest = take_until(limit, " within ");
  const Parsed<Quantity> outage_max = parse_quantity(trimmed(limit), QuantityKind::kDuration);
  if (!limit.empty() && (!outage_max || outage_max->whole < 0)) {
    diagnostics.error(Mark{},
                      "expected the longest outage after within, found " + quote(limit),
                      "such as any 1 of web within 30s");
    return {};
  }
  const std::optional<std::size_t> count = take_count(rest);
  const std::size_t most = sampling == Sampling::kBusiest                ? count.value_or(1)
                           : count == 1 && healthy.events < kCheapEvents ? 16
                                                                         : 6;
  const std::size_t mistakes_before = diagnostics.count();
  std::vector<Candidate> candidates;
  std::vector<InstanceSample> samples;
  // A trial's fault comes after the planned changes, so it cannot hit a server that they remove.
  const FleetSizes later =
      plan.keys.timeline.empty() ? FleetSizes() : sizes_after_timeline(SystemModel(plan));
  bool may_shrink = false;
  while (count && !rest.empty()) {
    const std::string name(trimmed(take_until(rest, ",")));
    const std::vector<Instance> instances = instances_named(plan, healthy, name, later);
    std::vector<std::string> addresses =
        instances.empty() ? addresses_of(plan, name, diagnostics) : sample_of(instances, most);
    may_shrink = may_shrink || ((autoscaler_of(plan, name) != nullptr || !later.empty()) &&
                                addresses.size() == instances.size());
    if (addresses.size() < instances.size()) {
      samples.push_back({name, addresses.size(), instances.size()});
    }
    for (std::string& address : addresses) {
      candidates.push_back({name, std::move(address)});
    }
  }
  if (diagnostics.count() != mistakes_before) {
    return {};
  }
  if (!count || candidates.empty()) {
    diagnostics.error(Mark{}, fmt::format("{} names no parts", quote(text)), kFailureExample);
    return {};
  }
  // An autoscaler or the timeline may make a fleet smaller than it is written. Then all of it
  // fails.
  if (*count > candidates.size() && !may_shrink) {
    diagnostics.error(
        Mark{},
        fmt::format(
            "expected at most {} parts that fail together, found {}", candidates.size(), *count),
        "");
    return {};
  }
  std::vector<FailureCase> cases;
  combine(candidates, std::min(*count, candidates.size()), {}, cases);
  for (FailureCase& one : cases) {
    one.outage_max = outage_max ? Duration{outage_max->whole} : one.outage_max;
  }
  if (cases.size() > kCasesMax) {
    diagnostics.error(Mark{},
                      fmt::format("there are more than {} combinations", kCasesMax),
                      "name fewer parts, or let fewer of them fail");
  }
  return {cases, samples};
}

}  // namespace napkin
