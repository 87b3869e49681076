// Faults that napkin adds to a scenario: for `plan --survive`, availability, `graph`, the judge and
// `swarm`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/host_fault.h"
#include "sim/kernel/time.h"
#include "sim/scenario/setting.h"

namespace napkin {

struct Fault {
  std::string target;  ///< an address: "web[2]", "rows.shard[0].primary", "eu.zone[1]"
  HostFault manner = HostFault::kCrash;
  Time at{0};
  std::optional<Duration> length{};  ///< nothing: it never ends
  std::string other{};               ///< an address
  std::string amount{};              ///< a speed, a delay or a share, as in a scenario
  /// A `kill` of a place is silent unless its entry says otherwise, which `kCrash` then does.
  bool is_at_place = false;
  std::string written{};   ///< the action of a scenario's own entry; it replaces the manner
  bool is_moment = false;  ///< its entry has no `for`, and `length` only reserves the time

  /// The keys of its entry in a timeline, without the times: `kill: "web[2]"`.
  [[nodiscard]] std::string action() const;
};

/// The entry of a timeline, from its times and its other keys.
[[nodiscard]] std::string entry_text(Time at,
                                     std::optional<Duration> length,
                                     const std::string& action);

/// The faults of one run. The loader puts them into the timeline, see `LoadRequest`.
struct Experiment {
  std::vector<Fault> faults{};
  /// If false, the faults replace those of the scenario. Its planned changes always stay.
  bool keeps_own_faults = false;
  std::optional<Mark> origin{};  ///< the text that asks for the faults, for their mistakes

  /// A timeline with only these faults.
  [[nodiscard]] KeyChange as_change() const;

  /// The scenario with the faults.
  [[nodiscard]] Node applied_to(const Node& root, Diagnostics& diagnostics) const;
};

}  // namespace napkin
