#include "sim/timeline/running_system.h"

#include <algorithm>

#include "sim/base/ranges.h"
#include "sim/component/machines.h"

namespace napkin {

std::vector<Component*> RunningSystem::find_components(const Address& address) const {
  std::vector<Component*> found;
  for (const auto& component : components_) {
    if (component->is_named_by(address)) {
      found.push_back(component.get());
    }
  }
  return found;
}

std::vector<Region*> RunningSystem::regions_of(const Address& address) const {
  std::vector<Region*> found;
  for (const Component* const component : find_components(address)) {
    for (Region* const region : component->regions()) {
      add_once(found, region);
    }
  }
  for (const auto& region : regions()) {
    if (found.empty() && region->name() == address.root()) {
      found.push_back(region.get());
    }
  }
  return found;
}

bool RunningSystem::is_region(const Address& address) const {
  return address.steps().size() == 1 && find_components(address).empty();
}

std::vector<RunningSystem::Unit> RunningSystem::find_units(const Address& address,
                                                           const Region& region) const {
  std::vector<Unit> units;
  for (const Component* const component : find_components(address)) {
    if (const auto* const machines = dynamic_cast<const Machines*>(component);
        machines != nullptr && &machines->region() == &region) {
      for (const Machine* const machine : machines->find_machines(address)) {
        units.push_back({machine->options().name, machine->hosts()});
      }
    }
  }
  if (units.empty()) {
    for (Host* const host : find_hosts(address, region)) {
      units.push_back({host->name(), {host}});
    }
  }
  return units;
}

RunningSystem::Hosts RunningSystem::find_side(const Address& address, const Region& region) const {
  if (!is_region(address)) {
    return find_hosts(address, region);
  }
  Hosts found;
  for (const auto& host : region.hosts()) {
    if (region.name() == address.root()) {
      found.push_back(host.get());
    }
  }
  return found;
}

RunningSystem::Hosts RunningSystem::find_hosts(const Address& address, const Region& region) const {
  Hosts found;
  const std::vector<Component*> components = find_components(address);
  for (const Component* const component : components) {
    for (Host* const host : component->find_hosts(address)) {
      if (&host->region() == &region) {
        found.push_back(host);
      }
    }
  }
  if (!components.empty() || region.name() != address.root()) {
    return found;
  }
  const auto& steps = address.steps();
  for (const auto& host : region.hosts()) {
    const bool in_zone = steps.size() == 1 || !steps[1].index ||
                         *steps[1].index == AddressStep::kEvery ||
                         *steps[1].index == static_cast<std::int64_t>(host->zone());
    if (in_zone && is_in_a_zone(*host)) {
      found.push_back(host.get());
    }
  }
  return found;
}

}  // namespace napkin
