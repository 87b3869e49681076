#pragma once

#include <atomic>      // atomic
#include <cstdint>     // uint64_t, uint32_t
#include <functional>  // function
#include <map>
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "sim/kernel/time.h"
#include "sim/run/jump_policy.h"
#include "sim/run/pacing.h"
#include "sim/spec/budget.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Runs of one scenario that differ in their random numbers only, side by side on several threads.
///
/// A replication depends only on the seed and its number, and lives on one thread. Results are in
/// the order of their numbers, so they are the same for any number of threads.
class Replications {
 public:
  struct Options {
    std::uint64_t seed = 1;
    int threads = 1;  ///< at least one
    /// Overrides the warm-up of the scenario.
    std::optional<Duration> warm_up{};
    /// Each replication calls it a few thousand times with its number and the simulated time
    /// reached; returning false stops that replication with a partial result. Called from several
    /// threads at once.
    std::function<bool(std::uint32_t replication, Time reached)> go_on{};
    /// The real time and memory that all replications have used so far, for their budgets. Called
    /// from several threads at once. Empty: no limit.
    std::function<MachineUse()> machine{};
    /// Ends all of them when another thread sets it; may be null.
    const std::atomic<bool>* alarm = nullptr;
    /// Gets the calls to stores of the first replication, see sim/history/history_text.h; may be
    /// null.
    std::string* history = nullptr;
    bool all_traces = false;  ///< of the first replication, instead of some
    bool replay = false;      ///< records the state of the first replication over time
    /// Of the first replication; the others pause at the same times. May be null.
    const Pacing* pacing = nullptr;
    JumpPolicy jumps{};
    GivingUp gives_up{};  ///< for the first replication; may be empty
  };

  /// `plan` must outlive it, and be without mistakes.
  Replications(const ScenarioPlan& plan, Options options)
      : plan_(plan), options_(std::move(options)) {}

  /// Runs `count` more replications. Rethrows the exception of the lowest replication number.
  void run(std::uint32_t count);

  /// In order of their numbers, from 0 on; not yet concluded (see conclude.h).
  [[nodiscard]] const std::vector<RunResult>& results() const { return results_; }

  /// Whether `go_on` or a budget stopped any.
  [[nodiscard]] bool stopped() const;

  /// If the real time is spent, forgets the replications from the first stopped one on, and returns
  /// true. Does nothing if one of them has reached a limit of the simulation itself.
  bool forget_late();

  /// The replications to build a result from: all of them; or only the complete ones if some were
  /// stopped, with the reason in the first one; or a single partial one.
  [[nodiscard]] std::vector<RunResult> usable() &&;

 private:
  [[nodiscard]] RunResult run_one(std::uint32_t number, int threads);
  [[nodiscard]] Pacing pacing_of(std::uint32_t number);
  [[nodiscard]] std::optional<StopCause> reason_not_to_begin(std::uint32_t number) const;

  const ScenarioPlan& plan_;
  Options options_;
  std::vector<RunResult> results_;
  std::map<Time, std::optional<Time>> next_pauses_;  // of the first replication
};

}  // namespace napkin
