#include "sim/spec/random_faults.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>

#include <fmt/format.h>

#include "sim/base/units.h"
#include "sim/component/machines.h"
#include "sim/spec/address_book.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

/// `given` are the steps of an address that names the part or lies in it; empty: all of the part.
RandomFault::Instances instances_at(const ScenarioPlan::Part& part,
                                    const std::vector<AddressStep>& given) {
  RandomFault::Instances found{.part = &part, .first = part.name};
  std::size_t next = parse_address(part.name).value_or(Address()).steps().size();
  for (const InstanceStep& step : part.plan.profile.instance_steps) {
    if (next < given.size() && given[next].name != step.name) {  // a role
      const Address role({given.begin() + static_cast<std::ptrdiff_t>(next), given.end()});
      found.first += "." + role.text();
      found.share = 0;
      break;
    }
    const std::size_t own = step.name.empty() ? next - 1 : next++;
    const std::int64_t index =
        own < given.size() ? given[own].index.value_or(AddressStep::kEvery) : AddressStep::kEvery;
    const bool is_every = index == AddressStep::kEvery;
    found.first +=
        fmt::format("{}{}[{}]", step.name.empty() ? "" : ".", step.name, is_every ? 0 : index);
    found.count *= is_every ? static_cast<double>(step.count) : 1;
    found.share = is_every || step.count == 1 ? found.share : 0;
  }
  return found;
}

/// The instances of a component take the regions and the zones in turn.
std::vector<RandomFault::Instances> instances_in_place(const Address& place,
                                                       const ScenarioPlan& plan) {
  const bool is_zone = place.steps().size() > 1 &&
                       place.steps()[1].index.value_or(AddressStep::kEvery) != AddressStep::kEvery;
  std::vector<RandomFault::Instances> found;
  for (const ScenarioPlan::Part& part : plan.parts) {
    const std::vector<std::size_t> regions =
        part.spread.empty() ? std::vector{part.region} : part.spread;
    double share = 0;
    for (const std::size_t index : regions) {
      if (const ScenarioPlan::Region& region = plan.regions[index]; region.name == place.root()) {
        share += 1 / static_cast<double>(std::ssize(regions) * (is_zone ? region.keys.zones : 1));
      }
    }
    if (share > 0 && part.kind != Machines::kKind && !part.plan.profile.instance_steps.empty()) {
      RandomFault::Instances& own = found.emplace_back(instances_at(part, {}));
      own.count *= share;
      own.share = share;
    }
  }
  return found;
}

}  // namespace

double RandomFault::count() const {
  double sum = 0;
  for (const Instances& some : instances) {
    sum += some.count;
  }
  return instances.empty() ? 1 : sum;
}

RandomFault random_fault_of(const TimelineEntry& entry, const ScenarioPlan& plan) {
  constexpr Duration kHalfOfMonth = std::chrono::days{15};
  const OccurrenceKeys& when = entry.when;
  const std::optional<Duration> length =
      when.mttr ? std::optional(Law::to_duration(when.mttr->mean())) : when.lasting;
  RandomFault fault{.mtbf = Law::to_duration(when.mtbf.value().mean()),
                    .is_moment = !length && entry.kind->traits.is_moment};
  fault.length = fault.is_moment ? 1s : std::max<Duration>(length.value_or(kHalfOfMonth), 1ms);
  const Parsed<Address> target = parse_address(entry.verb->target());
  if (!target || entry.kind->traits.is_partition) {
    return fault;
  }
  const AddressBook book(plan);
  fault.falls_silent =
      entry.kind->name() == "kill" && !entry.node.at("power_fails") && book.is_place(*target);
  if (book.is_in_region(*target)) {
    fault.instances = instances_in_place(*target, plan);
  }
  for (const ScenarioPlan::Part* const part : book.find_parts(*target)) {
    if (!part->plan.profile.instance_steps.empty()) {
      fault.instances.push_back(instances_at(*part, target->steps()));
    }
  }
  return fault;
}

std::string random_fault_action(const TimelineEntry& entry, const std::string& instance) {
  const std::string& verb = entry.kind->name();
  const Node target = entry.node.at(verb);
  std::string action = verb + ": " +
                       (instance.empty()   ? yaml_text(target)
                        : target.is_list() ? "[\"" + instance + "\"]"
                                           : "\"" + instance + "\"");
  for (const NodeEntry& key : entry.node.entries()) {
    if (key.key != verb && !is_among(key.key, "mtbf mttr for") && !key.value.is_null()) {
      action += ", " + key.key + ": " + yaml_text(key.value);
    }
  }
  return action;
}

}  // namespace napkin
