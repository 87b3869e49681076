// An entry of the timeline is idle if none of its events acted on anything, in any replication; see
// untested_faults.h. An event has not acted in these cases:
// - kill, crash, pause: the hosts were already stopped, or had no message in the whole run.
// - slow: the hosts used no CPU time meanwhile, or their speed stayed at 100%.
// - slow_link, degrade, partition, isolate: no message used the hosts or the line meanwhile.
// - step_clock, drift_clock: nothing on the hosts read the clock, and none belongs to a store.
// - restart, resume, heal: there was nothing to repair. After an earlier fault, that is only a
//   note.

#include "sim/timeline/watches.h"

#include <algorithm>
#include <utility>

#include "sim/component/members.h"
#include "sim/net/region.h"

namespace napkin {

EventWatch watch_count(const RunningSystem::Hosts& hosts,
                       const std::function<std::uint64_t(Host&)>& count,
                       std::string reason) {
  const auto sum = [hosts, count] {
    std::uint64_t all = 0;
    for (Host* const host : hosts) {
      all += count(*host);
    }
    return all;
  };
  return EventWatch::of(sum, std::move(reason));
}

EventWatch watch_messages(const RunningSystem::Hosts& hosts, const std::string& name) {
  return watch_count(hosts, &Host::traffic, "no message went to or from " + name + " in that time");
}

EventWatch watch_clocks(const RunningSystem::Hosts& hosts, const std::string& name) {
  // The algorithms of a store are all modelled, so one that reads no clock has survived the fault.
  if (std::ranges::any_of(hosts, [](const Host* host) {
        const auto* const owner = dynamic_cast<const Component*>(host->owner());
        return dynamic_cast<const HasMembers*>(owner) != nullptr;
      })) {
    return {};
  }
  return watch_count(
      hosts,
      [](Host& host) { return host.clock().reads(); },
      "nothing on " + name + " read its clock; timeouts and timers run on the true time");
}

EventWatch watch_stop(const RunningSystem::Hosts& hosts, const std::string& name) {
  const auto is_down = [](const Host* host) { return !host->up() && !host->is_stopped(); };
  if (std::ranges::all_of(hosts, is_down)) {
    return EventWatch::known(true, name + " was already down; name a host that is running");
  }
  const auto idle_because = [hosts, name] {
    return std::ranges::all_of(hosts, [](const Host* host) { return host->traffic() == 0; })
               ? "no message went to or from " + name + " in the whole run; name a host in use"
               : "";
  };
  return {idle_because, true};
}

EventWatch watch_blocked(Region& region) {
  return EventWatch::of([&region] { return region.messages().blocked; },
                        "no message tried to cross it; separate parts that call each other");
}

}  // namespace napkin
