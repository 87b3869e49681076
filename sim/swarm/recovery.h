// Does a system return to its normal state after faults?
//
// A trial runs the scenario with and without faults, and compares the last fifth of both runs. If
// they differ, it repeats both for longer, because timers of real products take minutes.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/swarm/recovery_faults.h"
#include "sim/swarm/recovery_measures.h"
#include "sim/swarm/trial.h"

namespace napkin {

/// Draws and runs the recovery trials of a scenario. The keys stay as they are written. The planned
/// changes of its timeline remain in both runs; its faults and objectives do not.
class RecoveryTrials {
 public:
  /// Requires: the scenario has no mistakes. `scenario` must outlive the object.
  explicit RecoveryTrials(const ScenarioTree& scenario, TrialSource::Prepare prepare = {});
  RecoveryTrials(const RecoveryTrials&) = delete;
  RecoveryTrials& operator=(const RecoveryTrials&) = delete;
  ~RecoveryTrials() = default;

  /// As `TrialSource::supervise`.
  void supervise(Simulation::Options options) { supervision_ = std::move(options); }

  /// The trial of a seed, with the differences of its longest runs as objectives.
  struct Finding {
    Trial trial;
    TrialOutcome outcome;
    std::string reason{};  ///< why it does not recover, if napkin knows
  };

  /// Depends only on the scenario and the seed. Thread-safe.
  [[nodiscard]] Finding run(std::uint64_t seed) const;

  /// The trial without the faults that its first broken objective does not need. `go_on` may end
  /// the search. Requires: the finding has a broken objective.
  [[nodiscard]] Trial shrink(const Finding& finding, const std::function<bool()>& go_on) const;

  [[nodiscard]] ScenarioTree scenario_of(const Trial& trial) const;

  /// The losses for good that no seed draws, in words.
  [[nodiscard]] std::vector<std::string> untried_losses() const;

 private:
  struct Measured {
    RunResult result;
    std::vector<ExpectationResult> objectives;  ///< empty if the run is not complete
  };

  /// `hit` gets the components that lose hosts for good.
  [[nodiscard]] Trial draw(std::uint64_t seed, std::vector<std::string>& hit) const;
  [[nodiscard]] Measured measure(const Trial& trial) const;
  [[nodiscard]] Finding compare(Trial trial,
                                const std::vector<std::string>& hit,
                                Duration duration) const;
  void explain(Finding& finding, const std::vector<std::string>& hit, Duration duration) const;

  ScenarioTree base_;
  ScenarioPlan plan_;  // of the base
  std::vector<std::string> planned_;
  bool shrinks_ = false;  // the timeline removes instances, which may be the spare ones
  bool moves_ = false;    // its actions may start instances in other zones
  std::optional<RecoveryFaults> faults_;
  std::vector<RecoveryMeasure> measures_;
  TrialSource::Prepare prepare_;
  Simulation::Options supervision_{};
};

}  // namespace napkin
