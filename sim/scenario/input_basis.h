// How well the inputs of a scenario are known: its keys `unknown` and `cpu_measured_at`.
//
// A placeholder makes a scenario run, but no capacity follows from it. A CPU time from a low
// utilisation gives only a lower bound, because a busy core needs less time for a request.
#pragma once

#include <string>
#include <vector>

#include "sim/yaml/node.h"

namespace napkin {

/// The largest share of its CPU time that a service is assumed to save near its limit. Two measured
/// services saved 39% and 46% (docs/guides/calibration.md).
inline constexpr double kCpuSavingMax = 0.5;

/// The part of that saving that a CPU time from this utilisation does not contain yet: all of it up
/// to 40%, and none from 70% on.
[[nodiscard]] double part_of_cpu_saving(double utilisation);

/// The facts for which the scenario has placeholders. `root` is the checked scenario.
[[nodiscard]] std::vector<std::string> unknown_facts(const Node& root);

/// A warning without its last full stop; empty if all facts are known.
[[nodiscard]] std::string unknown_facts_warning(const Node& root);

/// The facts that begin with "whether", without that word: "web calls db".
[[nodiscard]] std::vector<std::string> guessed_calls(const Node& root);

/// "whether web calls db, and 3 more calls". Requires: a guess.
[[nodiscard]] std::string guesses_text(const std::vector<std::string>& guesses);

/// A component whose CPU time was measured at a low utilisation.
struct LowLoadCpu {
  std::string component;
  double utilisation = 0;
};

/// The busiest one first.
[[nodiscard]] std::vector<LowLoadCpu> low_load_cpus(const Node& root);

/// The same at any utilisation.
[[nodiscard]] std::vector<LowLoadCpu> measured_cpus(const Node& root);

}  // namespace napkin
