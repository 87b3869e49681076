#pragma once

#include <cstdint>     // int64_t, uint64_t
#include <functional>  // function
#include <map>         // map
#include <string>      // string
#include <vector>      // vector

#include "sim/model/component_model.h"
#include "sim/run/simulation.h"
#include "sim/scenario/scenario_tree.h"
#include "sim/scenario/setting.h"
#include "sim/swarm/trial_event.h"

namespace napkin {

/// A random variant of a scenario: settings that the scenario leaves open, faults, and objectives
/// that must hold in spite of them. It can be written as an ordinary scenario.
struct Trial {
  std::uint64_t seed = 1;
  std::vector<Setting> settings{};
  std::vector<TrialEvent> events{};
  std::vector<std::string> objectives{};
};

/// The result of a trial.
struct TrialOutcome {
  std::vector<std::string> broken{};  ///< objectives that were missed, and audits that failed
  bool is_defect = false;             ///< an audit failed
  bool is_undecided = false;          ///< an objective could not be judged
  bool is_complete = true;            ///< false if a budget of the scenario stopped it
  std::map<std::string, std::int64_t> events{};  ///< those that happened, by name
  /// Objectives that are missed even without the faults, and so are no broken promises.
  std::vector<std::string> missed_anyway{};
  std::string incomplete_reason{};
  std::uint64_t effort = 0;             ///< the simulated events of the run with faults
  std::string explanation{};            ///< of the first broken objective; may be empty
  std::vector<std::string> unjudged{};  ///< objectives and operations
  bool has_fault = false;               ///< one of the events is no change of load
};

/// The trial as a scenario. `base` has no timeline and no objectives. `planned` are further entries
/// of the timeline.
[[nodiscard]] ScenarioTree scenario_of_trial(const ScenarioTree& base,
                                             const std::vector<std::string>& planned,
                                             const Trial& trial);

/// The outcome of a run of the trial, without its objectives.
[[nodiscard]] TrialOutcome outcome_of_run(const Trial& trial, const RunResult& result);

/// The operations that a part sends and measures, besides those that others call.
[[nodiscard]] std::vector<std::string> operations_sent_by(const ScenarioPlan::Part& part);

/// Draws and runs the trials of a scenario.
///
/// Random faults replace those in the timeline of the scenario. Its actions remain (`do:`), and its
/// changes of settings such as the load (`set:`). Faults happen up to 60% of the duration. After
/// 90%, every request must succeed again. Of the objectives, only those remain that demand a zero
/// of a store in the whole run, such as `lost(db) == 0`. They never apply to drawn settings with
/// which a store may lose data. An objective that is also missed without faults is no promise.
class TrialSource {
 public:
  /// Changes the plan of each trial before it runs. Tests plant defects with it.
  using Prepare = std::function<void(ScenarioPlan&)>;

  /// Requires: the scenario has no mistakes. `scenario` must outlive the source.
  explicit TrialSource(const ScenarioTree& scenario, Prepare prepare = {});

  /// Every run gets `go_on`, `machine` and `alarm` of these options, which must be thread-safe.
  void supervise(Simulation::Options options) { supervision_ = std::move(options); }

  /// The trial depends only on the scenario and the seed. Thread-safe.
  [[nodiscard]] Trial draw(std::uint64_t seed) const;

  /// True if the trials contain events of the scenario, which need their time.
  [[nodiscard]] bool has_actions() const { return !actions_.empty(); }

  /// The trial as a scenario.
  [[nodiscard]] ScenarioTree scenario_of(const Trial& trial) const;

  /// Whether the components still promise this objective with the settings and events of a changed
  /// trial. Throws ScenarioError if its scenario has mistakes.
  [[nodiscard]] bool promises(const Trial& trial, const std::string& objective) const;

  /// Throws ScenarioError if the scenario of the trial has mistakes. Thread-safe.
  [[nodiscard]] TrialOutcome run(const Trial& trial) const;

 private:
  void draw_settings(Trial& trial, RandomStream& random) const;
  [[nodiscard]] std::vector<Tolerance> tolerances_of(const ComponentModel& component) const;
  /// Returns false if a store may lose data with its settings and faults.
  bool draw_events(const ScenarioPlan& plan, Trial& trial) const;
  [[nodiscard]] Trial draw_as_written(std::uint64_t seed) const;
  [[nodiscard]] TrialOutcome run_once(const Trial& trial, std::uint32_t replication) const;

  ScenarioTree base_;
  ScenarioPlan plan_;                 // of the base
  double load_max_ = 0;               // of a server
  std::vector<std::string> actions_;  // and settings, of the timeline
  std::vector<std::string> objectives_;
  Prepare prepare_;
  Simulation::Options supervision_{};
};

}  // namespace napkin
