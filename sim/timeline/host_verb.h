#pragma once

#include "sim/net/lasting_fault.h"
#include "sim/spec/timeline_check.h"
#include "sim/spec/timeline_verb.h"
#include "sim/timeline/running_system.h"
#include "sim/timeline/watches.h"

namespace napkin {

using HostAction = std::function<void(Host&)>;
using HostWatch = std::function<EventWatch(const RunningSystem::Hosts&)>;

/// An effect on hosts that are looked up when the event happens, because a role may move. The end
/// applies to the same hosts.
[[nodiscard]] Effect effect_on_hosts(Region& region,
                                     std::function<RunningSystem::Hosts()> find,
                                     HostAction start,
                                     HostAction end,
                                     const LastingFault::Reach& reach = {});

/// True if an address names the region, the zone or the machine of a host.
[[nodiscard]] bool names_place(const Address& address,
                               const Region& region,
                               const Host::Options& host);

/// What a fault of a whole region, zone or machine does to the hosts that start there later.
struct PlaceEffect {
  bool lasts = false;
  std::string_view stops_until{};  ///< the verb that repairs it; empty: hosts still work there
};

/// A verb has repaired a host, and so the faults of its place.
void repair_place(std::string_view verb, const Host& host);

/// The effects on the hosts that an address names. Random failures are separate for each host, or
/// for each machine if the address names machines.
[[nodiscard]] Effects effects_on_hosts(const RunningSystem& system,
                                       const OccurrenceKeys& when,
                                       const Address& address,
                                       const HostAction& start,
                                       const HostAction& end,
                                       const HostWatch& watch,
                                       PlaceEffect on_places = {.lasts = true});

/// A verb that does the same to each of its hosts.
class HostVerb : public TimelineVerb {
 public:
  Address hosts;

  void check(const Node& given, TimelineCheck& check) override { check.complete(given, hosts); }

  [[nodiscard]] std::string target() const final { return hosts.text(); }

  [[nodiscard]] Effects effects(RunningSystem& system, const OccurrenceKeys& when) const final;

 private:
  virtual void start(Host& host) const = 0;

  [[nodiscard]] virtual EventWatch watch(const RunningSystem::Hosts& found) const = 0;

  /// Undoes it. By default nothing can be undone.
  virtual void end(Host&) const {}

  [[nodiscard]] virtual PlaceEffect on_places() const { return {}; }
};

}  // namespace napkin
