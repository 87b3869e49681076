#pragma once

#include <cstddef>     // size_t
#include <cstdint>     // int64_t, uint64_t
#include <functional>  // function
#include <limits>      // numeric_limits
#include <map>         // map
#include <string>      // string
#include <vector>      // vector

#include "sim/swarm/trial.h"

namespace napkin {

/// A trial whose objectives were not all met.
struct TrialFailure {
  std::uint64_t seed = 0;
  std::vector<std::string> broken;
  std::string explanation{};
};

/// The results of many trials. It has only counts and the first failures, so memory does not grow
/// with the number of seeds.
struct SwarmReport {
  static constexpr std::size_t kFailuresKept = 100;

  std::uint64_t seeds = 0;   ///< that were tried, from the first one on
  std::uint64_t effort = 0;  ///< the simulated events of these seeds
  std::uint64_t failed = 0;
  std::uint64_t undecided = 0;
  std::uint64_t stopped = 0;     ///< seeds whose run did not reach its end
  std::string stopped_reason{};  ///< of the first of these seeds
  bool has_defect = false;       ///< napkin broke one of its own invariants
  bool is_complete = true;
  std::vector<TrialFailure> failures{};          ///< the first ones
  std::map<std::string, std::int64_t> events{};  ///< that happened, by name
  /// For each objective, the seeds in which it is missed even without faults.
  std::map<std::string, std::int64_t> missed_anyway{};
  std::map<std::string, std::int64_t> unjudged{};  ///< the same for what could not be judged
  bool has_fault = false;                          ///< one of the events is no change of load

  void add(std::uint64_t seed, TrialOutcome outcome);
};

struct SwarmOptions {
  std::uint64_t first_seed = 1;
  std::uint64_t seeds = 1;
  int threads = 1;                 ///< at least one
  std::uint64_t failures_max = 1;  ///< the swarm ends after this number
  /// The swarm ends with the seed whose simulated events bring the sum to this number.
  std::uint64_t effort = std::numeric_limits<std::uint64_t>::max();
  /// Called after each trial with the number of finished trials; returning false ends the swarm.
  /// One call at a time, from any thread.
  std::function<bool(std::uint64_t done)> go_on{};

  using Add = std::function<void(std::size_t number, TrialOutcome)>;

  /// Runs the trials elsewhere than on threads. It begins them in order while `goes_on`, and may
  /// call `add` on several threads.
  std::function<void(const Add& add, const std::function<bool(std::size_t)>& goes_on)>
      run_elsewhere{};
};

/// Runs one trial for each seed. The report is the same for any number of threads.
[[nodiscard]] SwarmReport run_swarm(const TrialSource& trials, const SwarmOptions& options);

/// The same for any thread-safe function of the seed.
[[nodiscard]] SwarmReport run_swarm(const std::function<TrialOutcome(std::uint64_t seed)>& trial,
                                    const SwarmOptions& options);

}  // namespace napkin
