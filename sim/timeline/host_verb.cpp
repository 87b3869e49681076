#include "sim/timeline/host_verb.h"

#include "sim/base/quantity.h"

namespace napkin {

Effect effect_on_hosts(Region& region,
                       std::function<RunningSystem::Hosts()> find,
                       HostAction start,
                       HostAction end) {
  const auto affected = std::make_shared<RunningSystem::Hosts>();
  const auto start_all = [=](TimelineEvent& event) {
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
  const auto end_all = [=] {
    for (Host* const host : *affected) {
      end(*host);
    }
  };
  return {.region = &region, .start = start_all, .end = end_all};
}

Effects effects_on_hosts(const RunningSystem& system,
                         const OccurrenceKeys& when,
                         const Address& address,
                         const HostAction& start,
                         const HostAction& end) {
  Effects effects;
  for (Region* const region : system.regions_of(address)) {
    const auto find = [&system, address, region] { return system.find_hosts(address, *region); };
    const std::vector<RunningSystem::Unit> units = system.find_units(address, *region);
    if (!when.mtbf || units.size() <= 1) {
      effects.push_back(effect_on_hosts(*region, find, start, end));
      continue;
    }
    for (const RunningSystem::Unit& unit : units) {
      const auto itself = [hosts = unit.hosts] { return hosts; };
      effects.push_back(effect_on_hosts(*region, itself, start, end));
      effects.back().host = unit.name;
    }
  }
  return effects;
}

Effects HostVerb::effects(RunningSystem& system, const OccurrenceKeys& when) const {
  return effects_on_hosts(
      system, when, hosts, [this](Host& host) { start(host); }, [this](Host& host) { end(host); });
}

}  // namespace napkin
