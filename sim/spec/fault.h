// Faults that napkin adds to a scenario: for `plan --survive`, availability, `graph`, the judge and
// `swarm`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/kernel/time.h"
#include "sim/scenario/setting.h"

namespace napkin {

struct Fault {
  enum class Manner : std::uint8_t {
    kRefuses,    ///< its process dies, so connections are reset and refused at once
    kIsSilent,   ///< its power fails, so callers wait for their timeouts
    kIsSlow,     ///< it works at `speed`
    kLosesDisk,  ///< it refuses, and its data is gone
    kIsCutOff,   ///< it runs, but no message passes between it and `other`
    kIsUnheard,  ///< it runs, but its messages do not reach `other`
  };

  std::string target;  ///< an address: "web[2]", "rows.shard[0].primary", "eu.zone[1]"
  Manner manner = Manner::kRefuses;
  Time at{0};
  std::optional<Duration> length{};  ///< nothing: it never ends
  std::string other{};               ///< an address
  double speed = 1;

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
