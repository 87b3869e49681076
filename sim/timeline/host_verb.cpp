#include "sim/timeline/host_verb.h"

#include "sim/base/quantity.h"
#include "sim/component/machines.h"

namespace napkin {

Effect effect_on_hosts(Region& region,
                       std::function<RunningSystem::Hosts()> find,
                       HostAction start,
                       HostAction end,
                       const LastingFault::Reach& reach) {
  const auto affected = std::make_shared<RunningSystem::Hosts>();
  const auto fault = std::make_shared<std::shared_ptr<LastingFault>>();
  const auto start_all = [=, &region](TimelineEvent& event) {
    if (reach.hits) {
      std::erase(region.faults(), *fault);
      *fault = std::make_shared<LastingFault>(reach, [=](Host& host) {
        if (std::ranges::count(*affected, &host) == 0) {
          affected->push_back(&host);
          start(host);
        }
      });
      region.faults().push_back(*fault);
    }
    *affected = find();
    if (affected->empty()) {
      event.happened = false;
      event.text = " (there is no such host)";
      event.outcome = {EventState::kRefused,
                       "there was no such host at " + format_quantity(event.since)};
    }
    for (Host* const host : *affected) {
      start(*host);
      event.hosts.insert(host->name());
      if (const auto* const owner = dynamic_cast<const Component*>(host->owner())) {
        event.components.insert(owner->name());
      }
    }
  };
  const auto end_all = [=, &region] {
    std::erase(region.faults(), *fault);
    for (Host* const host : *affected) {
      end(*host);
    }
  };
  return {.region = &region, .start = start_all, .end = end_all};
}

bool names_place(const Address& address, const Region& region, const Host::Options& host) {
  return matches(address, Address({{region.name(), {}}, {"zone", host.zone}})) ||
         (host.machine != nullptr && matches(address, host.machine->options().name));
}

void repair_place(std::string_view verb, const Host& host) {
  for (const auto& fault : host.region().faults()) {
    fault->repair(verb, host);
  }
}

namespace {

LastingFault::Reach reach_of(const RunningSystem& system,
                             const Address& address,
                             const Region& region,
                             PlaceEffect effect) {
  const auto is_machines = [](const Component* one) { return one->kind() == Machines::kKind; };
  if (!effect.lasts || !std::ranges::all_of(system.find_components(address), is_machines)) {
    return {};
  }
  const auto is_there = [address, &region](const Host::Options& host) {
    return names_place(address, region, host);
  };
  LastingFault::Reach reach{
      .hits =
          [is_there](const Host& host) { return is_in_a_zone(host) && is_there(host.options()); },
      .repair = effect.stops_until};
  if (!effect.stops_until.empty()) {
    reach.stops = is_there;
  }
  return reach;
}

}  // namespace

Effects effects_on_hosts(const RunningSystem& system,
                         const OccurrenceKeys& when,
                         const Address& address,
                         const HostAction& start,
                         const HostAction& end,
                         const HostWatch& watch,
                         PlaceEffect on_places) {
  Effects effects;
  for (Region* const region : system.regions_of(address)) {
    const auto find = [&system, address, region] { return system.find_hosts(address, *region); };
    const std::vector<RunningSystem::Unit> units = system.find_units(address, *region);
    if (!when.mtbf || units.size() <= 1) {
      effects.push_back(effect_on_hosts(
          *region, find, start, end, reach_of(system, address, *region, on_places)));
      effects.back().watch = [watch, find] { return watch(find()); };
      continue;
    }
    for (const RunningSystem::Unit& unit : units) {
      const Address own = parse_address(unit.name).value_or(address);
      const LastingFault::Reach reach = reach_of(system, own, *region, on_places);
      const auto itself =
          [&system, own, region, is_machine = static_cast<bool>(reach.hits), hosts = unit.hosts] {
            return is_machine ? system.find_hosts(own, *region) : hosts;
          };
      effects.push_back(effect_on_hosts(*region, itself, start, end, reach));
      effects.back().host = unit.name;
      effects.back().watch = [watch, itself] { return watch(itself()); };
    }
  }
  return effects;
}

Effects HostVerb::effects(RunningSystem& system, const OccurrenceKeys& when) const {
  return effects_on_hosts(
      system,
      when,
      hosts,
      [this](Host& host) { start(host); },
      [this](Host& host) { end(host); },
      [this](const RunningSystem::Hosts& found) { return watch(found); },
      on_places());
}

}  // namespace napkin
