#include "sim/spec/address_book.h"

#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/component/machines.h"

namespace napkin {

namespace {

constexpr std::int64_t kUnlimited = std::numeric_limits<std::int64_t>::max();

bool is_every(const std::optional<std::int64_t>& index) {
  return !index || *index == AddressStep::kEvery;
}

/// "web has 3 instances, web[0] to web[2]"; `stem` is the text before the index.
Mistake out_of_range(const std::string& owner, const InstanceStep& step, const std::string& stem) {
  const std::string noun = step.name.empty() ? "instance" : step.name;
  if (step.count == 1) {
    return {fmt::format("{} has 1 {}, {}[0]", owner, noun, stem), ""};
  }
  return {
      fmt::format(
          "{0} has {1} {2}s, {3}[0] to {3}[{4}]", owner, step.count, noun, stem, step.count - 1),
      ""};
}

/// The roles whose address begins with `name`: `control[0]` and `control[1]` for "control".
std::vector<Address> roles_of(const InstanceStep& step, const std::string& name) {
  std::vector<Address> found;
  for (const std::string& role : step.roles) {
    const Address address = parse_address(role).value_or(Address());
    if (!address.empty() && address.root() == name) {
      found.push_back(address);
    }
  }
  return found;
}

bool has_role(const InstanceStep& step, const std::string& name) {
  return !roles_of(step, name).empty();
}

bool is_named(const InstanceStep& step, const std::string& name) {
  return step.name == name || has_role(step, name);
}

/// `role` is the rest of an address after `stem`, and begins with a role of `step`.
std::optional<Mistake> check_role(const std::string& stem,
                                  const InstanceStep& step,
                                  const std::vector<AddressStep>& role) {
  const Address wanted(role);
  const std::vector<Address> roles = roles_of(step, wanted.root());
  if (std::ranges::any_of(roles, [&wanted](const Address& one) { return matches(wanted, one); })) {
    return std::nullopt;
  }
  std::string names;
  for (const Address& one : roles) {
    names += (names.empty() ? "" : ", ") + one.text();
  }
  return Mistake{fmt::format("{} has {}, not {}", stem, names, quote(wanted.text())),
                 fmt::format("write {}.{}", stem, roles.front().text())};
}

/// The address of a host, as an example: `rows.shard[0].node[0]`. The first step with enough
/// instances gets the `index`.
std::string example_host(const std::string& part,
                         const std::vector<InstanceStep>& steps,
                         std::int64_t index = 0) {
  std::string text = part;
  for (const InstanceStep& step : steps) {
    text += fmt::format("{}{}[{}]",
                        step.name.empty() ? "" : ".",
                        step.name,
                        index < step.count ? std::exchange(index, 0) : 0);
  }
  return text;
}

std::string text_of(std::vector<AddressStep> steps, std::size_t count) {
  steps.resize(count);
  return Address(std::move(steps)).text();
}

}  // namespace

AddressBook::AddressBook(const ScenarioPlan& plan) : plan_(plan) {
  for (const ScenarioPlan::Part& part : plan.parts) {
    names_.push_back(parse_address(part.name).value_or(Address()));
  }
}

std::vector<const ScenarioPlan::Part*> AddressBook::find_parts(const Address& address) const {
  std::vector<const ScenarioPlan::Part*> found;
  for (std::size_t index = 0; index < names_.size(); ++index) {
    if (!names_[index].empty() && names_part(address, names_[index])) {
      found.push_back(&plan_.parts[index]);
    }
  }
  return found;
}

bool AddressBook::is_in_region(const Address& address) const {
  return find_parts(address).empty() &&
         std::ranges::any_of(plan_.regions, [&address](const auto& region) {
           return region.name == address.root();
         });
}

bool AddressBook::is_place(const Address& address) const {
  if (address.empty()) {
    return false;
  }
  const std::vector<const ScenarioPlan::Part*> parts = find_parts(address);
  return parts.empty() ? is_in_region(address)
                       : std::ranges::all_of(parts, [](const ScenarioPlan::Part* part) {
                           return part->kind == Machines::kKind;
                         });
}

std::optional<Mistake> AddressBook::complete(Address& address) const {
  const std::vector<const ScenarioPlan::Part*> parts = find_parts(address);
  if (parts.empty() && is_in_region(address)) {
    return check_region(address);
  }
  if (parts.empty()) {
    return was_refused(address.root()) ? std::nullopt : std::optional(unknown(address));
  }
  // Copies of a component may differ in size: one that has the instance is enough.
  std::optional<Mistake> first;
  for (const ScenarioPlan::Part* const part : parts) {
    std::optional<Mistake> mistake = complete_in(*part, address);
    if (!mistake) {
      return std::nullopt;
    }
    first = first ? first : std::move(mistake);
  }
  return first;
}

/// `us-east`, or `us-east.zone[1]`.
std::optional<Mistake> AddressBook::check_region(const Address& address) const {
  const std::vector<AddressStep>& steps = address.steps();
  const auto region = std::ranges::find_if(
      plan_.regions, [&address](const auto& one) { return one.name == address.root(); });
  if (steps.size() == 1 && !steps[0].index) {
    return std::nullopt;
  }
  if (steps.size() != 2 || steps[0].index || steps[1].name != "zone") {
    return Mistake{
        fmt::format("there is no {} in the region {}", quote(address.text()), address.root()),
        fmt::format("write {0} or {0}.zone[0]", address.root())};
  }
  const std::int64_t zones = region->keys.zones;
  return is_every(steps[1].index) || *steps[1].index < zones
             ? std::nullopt
             : std::optional(out_of_range(
                   region->name, {.name = "zone", .count = zones}, region->name + ".zone"));
}

std::optional<Mistake> AddressBook::complete_in(const ScenarioPlan::Part& part,
                                                Address& address) const {
  const std::size_t depth = parse_address(part.name)->steps().size();
  if (address.steps().size() < depth) {
    return std::nullopt;  // a group with all that is in it
  }
  std::vector<AddressStep> steps = address.steps();
  const std::vector<InstanceStep>& own = part.plan.profile.instance_steps;
  const std::optional<std::int64_t> index = steps[depth - 1].index;
  const bool is_counted = !own.empty() && own.front().name.empty();
  if (is_counted && steps.size() > depth && !index && has_role(own.front(), steps[depth].name)) {
    // Such as orders.control, or carts.control[0].
    return check_role(
        part.name, own.front(), {steps.begin() + static_cast<std::ptrdiff_t>(depth), steps.end()});
  }
  if (is_counted && !is_every(index)) {
    const std::int64_t count = instances_of(part, own.front());
    if (*index >= count) {
      return out_of_range(part.name, {.name = {}, .count = count}, part.name);
    }
  } else if (!is_every(index)) {
    return Mistake{fmt::format("{} has no instance {}", part.name, quote(address.text())),
                   "write " + example_host(part.name, own, index.value_or(0))};
  }
  if (steps.size() > depth && (own.empty() || is_counted)) {
    return Mistake{
        fmt::format("{} has no part called {}", text_of(steps, depth), quote(steps[depth].name)),
        "write " + example_host(part.name, own)};
  }
  std::optional<Mistake> mistake;
  if (steps.size() > depth) {
    std::vector<AddressStep> tail(steps.begin() + static_cast<std::ptrdiff_t>(depth), steps.end());
    mistake = complete_steps(part, tail);
    steps.resize(depth);
    steps.insert(steps.end(), tail.begin(), tail.end());
  }
  if (!mistake) {
    address = Address(std::move(steps));
  }
  return mistake;
}

/// Checks the steps after the name of a component, such as `shard[3].primary`.
std::optional<Mistake> AddressBook::complete_steps(const ScenarioPlan::Part& part,
                                                   std::vector<AddressStep>& steps) const {
  const std::vector<InstanceStep>& own = part.plan.profile.instance_steps;
  std::string stem = part.name;
  for (std::size_t level = 0; level < steps.size(); ++level) {
    const std::string name = steps[level].name;
    const bool is_known =
        std::any_of(own.begin() + static_cast<std::ptrdiff_t>(std::min(level, own.size())),
                    own.end(),
                    [&name](const auto& one) { return is_named(one, name); });
    if (!is_known) {
      return Mistake{fmt::format("{} has no part called {}", stem, quote(name)),
                     "write " + example_host(part.name, own)};
    }
    InstanceStep expected = own[level];
    for (const TimelineEntry& entry : plan_.keys.timeline) {
      const Address component = *parse_address(part.name);
      expected.count = std::max(expected.count, entry.verb->parts_of(component, expected.name));
      expected.count += part.plan.profile.addable_replicas > 0 && level + 1 == own.size()
                            ? entry.verb->added_to(component)
                            : 0;
    }
    if (!is_named(expected, name)) {
      if (expected.count > 1) {
        return Mistake{
            fmt::format("{} has {} {}s", stem, expected.count, expected.name),
            fmt::format("write {0}.{1}[0].{2} or {0}.{1}[*].{2}", stem, expected.name, name)};
      }
      steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(level), {expected.name, 0});
    }
    const AddressStep& step = steps[level];
    if (has_role(expected, step.name)) {  // nothing follows it
      return check_role(
          stem, expected, {steps.begin() + static_cast<std::ptrdiff_t>(level), steps.end()});
    }
    if (!is_every(step.index) && *step.index >= expected.count) {
      return out_of_range(stem, expected, stem + "." + expected.name);
    }
    stem += "." + Address({step}).text();
  }
  return std::nullopt;
}

std::int64_t AddressBook::instances_of(const ScenarioPlan::Part& part,
                                       const InstanceStep& step) const {
  const Address address = *parse_address(part.name);
  std::int64_t count = step.count;
  for (const Control& control : plan_.controls) {
    if (control.is_size && matches(control.component, address)) {
      count = std::max(count, static_cast<std::int64_t>(control.to));
    }
  }
  for (const TimelineEntry& entry : plan_.keys.timeline) {
    const std::int64_t added = entry.verb->added_to(address);
    if (added > 0 && (!entry.when.at || entry.when.every)) {
      return kUnlimited;
    }
    count += added;
  }
  return count;
}

/// True if a component or group of this name has mistakes, which are already reported.
bool AddressBook::was_refused(const std::string& name) const {
  const auto& groups = plan_.keys.groups;
  const bool is_written =
      plan_.root.at("components").find(name) != nullptr ||
      std::ranges::any_of(groups, [&](const auto& one) { return one.first == name; });
  return is_written && copies_of(name).empty();
}

/// The components or copies that a group name stands for: "cell[0]", "cell[1]", or "api.east",
/// "api.west".
std::vector<std::string> AddressBook::copies_of(const std::string& group) const {
  std::vector<std::string> copies;
  for (const Address& name : names_) {
    const std::vector<AddressStep>& steps = name.steps();
    if (steps.size() > 1 && steps[0].name == group) {
      std::string copy = text_of(steps, steps[0].index ? 1 : 2);
      if (copies.empty() || copies.back() != copy) {
        copies.push_back(std::move(copy));
      }
    }
  }
  return copies;
}

Mistake AddressBook::unknown(const Address& address) const {
  const std::vector<std::string> copies = copies_of(address.root());
  if (!copies.empty()) {
    const std::string and_so_on = copies.size() == 1   ? ""
                                  : copies.size() == 2 ? " and " + copies.back()
                                                       : " to " + copies.back();
    return {fmt::format("there is no {}; {} stands for {}{}",
                        quote(address.text()),
                        address.root(),
                        copies.front(),
                        and_so_on),
            suggestion(address.text(), plan_.part_names())};
  }
  std::vector<std::string> names;
  for (const ScenarioPlan::Part& part : plan_.parts) {
    std::string root = part.name.substr(0, part.name.find_first_of(".["));
    add_once(names, std::move(root));
  }
  for (const ScenarioPlan::Region& region : plan_.regions) {
    names.push_back(region.name);
  }
  return {fmt::format("there is no component or region {}", quote(address.root())),
          suggestion(address.root(), names)};
}

}  // namespace napkin
