#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>

#include "sim/run/replications.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// A fault happens once in a run, so a run is one sample of it, however many requests it has.
enum class FaultRuns : std::uint8_t {
  kAsNeeded,  ///< only an undecided objective adds replications
  /// A scenario with a timeline, or with a value that is drawn once for each run, gets 5
  /// replications, or up to 20 cheap ones, if the effort allows.
  kSeveral,
  kOneAndOtherSeeds,  ///< as needed, and other seeds show whether it could end differently
};

/// How a command directs the replications of a study.
struct Steering {
  FaultRuns fault_runs = FaultRuns::kAsNeeded;
  /// If set, only the verdict of all objectives together matters. A certain miss then ends the
  /// study, as do a value that is too close for the effort, and a first replication for which this
  /// returns true.
  std::function<bool(const RunResult& first)> is_decided{};
  /// The further ones of `run.replications` run only if the first one does not decide.
  bool may_run_once = false;
  const Pacing* pacing = nullptr;  ///< null for runs without pauses
  /// The result is complete if the real time ends after the replications that the scenario asks
  /// for.
  bool keeps_verdict_at_wall = false;
  /// The caller asks only about the simulated time, not about what its timeline does later.
  /// That is also true of each run with pauses.
  bool ends_with_run = false;
  /// The events for running on past the end, less those of the further replications. With 0, only
  /// arithmetic judges the later time.
  std::uint64_t effort_to_run_on = 0;
  /// Unless the scenario decides it, runs skip quiet time if the exact ones would exceed the
  /// effort.
  bool may_jump = false;
  /// Runs with fewer events stay exact, also if the effort is smaller.
  std::uint64_t exact_events = 20'000'000;
};

/// Says that a verdict has only this many runs, because the real time has ended.
void note_spent_time(std::size_t runs, RunResult& result);

/// Runs a scenario and returns one result. With `run.warm_up: auto`, a pilot run detects the
/// warm-up. Then it runs `run.replications` replications; with `run.until` it adds more until the
/// measure is precise enough or `run.replications_max` is reached.
///
/// With an `effort`, further replications are added until every objective and claim is decided, or
/// until they have executed that many events.
///
/// The result depends only on the scenario and the seed, not on the number of threads.
[[nodiscard]] RunResult run_study(const ScenarioPlan& plan,
                                  const Replications::Options& options,
                                  std::uint64_t effort = 0,
                                  const Steering& steering = {});

}  // namespace napkin
