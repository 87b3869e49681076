#include "sim/compile/machine_placement.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/compile/region_spread.h"
#include "sim/component/machines.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

void report_unknown(const Node& name, const ScenarioPlan& plan, Diagnostics& diagnostics) {
  const std::vector<std::string> names =
      collected(plan.keys.machines, [](const auto& machine) { return machine.first; });
  diagnostics.error(name,
                    "there is no machine " + quote(unquoted(name)),
                    names.empty() ? "write machines: {" + unquoted(name) + ": {vcpus: 4}}"
                                  : suggestion(unquoted(name), names));
}

/// The parts on the machines of an entry, by region.
std::map<std::size_t, std::vector<std::size_t>> users_of(const std::string& machine,
                                                         const ScenarioPlan& plan) {
  std::map<std::size_t, std::vector<std::size_t>> users;
  for (std::size_t index = 0; index < plan.parts.size(); ++index) {
    const ScenarioPlan::Part& part = plan.parts[index];
    const Node name = part.node.at("machine");
    if (!name || unquoted(name) != machine) {
      continue;
    }
    std::vector<std::size_t> regions = part.spread;
    regions.push_back(part.region);
    std::ranges::sort(regions);
    regions.erase(std::unique(regions.begin(), regions.end()), regions.end());
    for (const std::size_t region : regions) {
      users[region].push_back(index);
    }
  }
  return users;
}

ComponentPlan plan_of(const MachineKeys& keys) {
  return {.profile = keys.profile(),
          .build = [keys](const ComponentContext& place) -> std::unique_ptr<Component> {
            return std::make_unique<Machines>(place, keys);
          }};
}

}  // namespace

Node with_machine(const Node& component,
                  const ComponentKind& kind,
                  const ScenarioPlan& plan,
                  Diagnostics& diagnostics) {
  const Node name = component.at("machine");
  if (!name) {
    return component;
  }
  if (kind.keys().find("cores") == nullptr) {
    diagnostics.error(
        name, "a component of the kind " + kind.name + " has no cores", "remove machine");
    return component;
  }
  const auto machine = std::ranges::find(
      plan.keys.machines, unquoted(name), [](const auto& one) { return one.first; });
  if (machine == plan.keys.machines.end()) {
    report_unknown(name, plan, diagnostics);
    return component;
  }
  const std::string vcpus = std::to_string(machine->second.hardware().vcpus);
  return component.find("cores") != nullptr
             ? component
             : with_entry(component, {"cores", name.mark(), Node::scalar(vcpus, name.mark())});
}

void add_machines(ScenarioPlan& plan, Diagnostics& diagnostics) {
  for (const NodeEntry& entry : plan.root.at("machines").entries()) {
    if (!is_part_name(entry.key) || plan.root.at("components").find(entry.key) != nullptr ||
        plan.root.at("groups").find(entry.key) != nullptr) {
      diagnostics.error(entry,
                        quote(entry.key) + " cannot be the name of a machine",
                        "a component or a group has this name");
    }
  }
  for (const auto& [name, keys] : plan.keys.machines) {
    const auto users = users_of(name, plan);
    if (users.empty()) {
      diagnostics.warn(*plan.root.at("machines").find(name),
                       "no component is on this machine; write machine: " + name + " in one");
    }
    for (const auto& [region, parts] : users) {
      for (const std::size_t part : parts) {
        plan.parts[part].machines.push_back(plan.parts.size());
      }
      const std::string suffix = users.size() == 1 ? "" : "." + plan.regions[region].name;
      plan.parts.push_back({.name = name + suffix,
                            .kind = std::string(Machines::kKind),
                            .region = region,
                            .group = {},
                            .node = plan.root.at("machines").at(name),
                            .plan = plan_of(keys),
                            .laws_without_variance = {},
                            .path = "machines." + name});
    }
  }
}

}  // namespace napkin
