#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "planning/faults/failure_cases.h"
#include "planning/trials.h"
#include "sim/model/topology.h"
#include "sim/stats/outage.h"

namespace napkin::planning {

/// The requests that fail or wait because of a fault, see sim/stats/outage.h.
struct Outage {
  bool is_known = false;    ///< enough requests arrive afterwards
  bool is_lasting = false;  ///< service does not return
  std::string operation{};  ///< the one that suffers most; empty if there are no requests
  double unanswered = 0;    ///< share of its requests that still have no answer at the end
  Duration observed{0};     ///< the time from the fault to the end of the run
  Duration length{0};       ///< the sum of the episodes of the operation that suffers longest
  Duration reach{0};        ///< from the fault to the last second with failed or slow requests
  Duration down{0};         ///< the time in which most requests of an operation fail or wait
  double failed = 0;        ///< requests that fail within `reach`, beyond the usual ones
  double slow = 0;          ///< the same for slow ones
  /// The share of the requests of `harmed_operation` that still fail or are slow at the end of the
  /// run.
  double still_harmed = 0;
  std::string harmed_operation{};
  bool has_no_end =
      false;  ///< that share is more than a stray one, so `reach` is only the time observed
  bool is_forgiven = true;    ///< objectives on the latency judge all of this harm
  bool hits_nothing = false;  ///< the zones or regions have no server
};

/// True if the parts are silent, and do not refuse connections.
[[nodiscard]] bool is_silent(const Experiment& experiment);

/// The effect of one failure.
struct FaultTrial {
  RunResult result;  ///< measures the time after the outage
  Outage outage;
  Experiment experiment{};
  Verdict sustained = Verdict::kInconclusive;  ///< whether the remaining system sustains the load
  Duration measured{0};                        ///< the time that the run was asked to measure
};

/// A failure comes after the warm-up, and after the planned changes that stay.
[[nodiscard]] Time time_of_failure(const ScenarioPlan& plan);

/// At least three minutes. A component may be set to wait longer before it replaces an instance.
[[nodiscard]] Duration time_to_return(const ScenarioPlan& plan, const FailureCase& failure);

/// Kills parts of a system for good, each failure in runs of its own, and compares with a run
/// without faults. `plan --survive` and `graph` both use these trials.
///
/// The failure replaces the faults of the scenario; planned changes stay. The lengths of the runs
/// follow from the load and from the outage, not from `run.duration`. A run measures after a time
/// to settle. If the system is not well then, longer runs give it at least three minutes.
class FaultTrials {
 public:
  enum class Depth : std::uint8_t {
    kObjectives,   ///< also judges the objectives
    kServiceOnly,  ///< short runs without objectives; a large system gets less load
  };

  /// `trials` must outlive this object. `settings` apply to all runs.
  FaultTrials(Trials& trials, std::vector<std::string> settings, Depth depth);

  /// Runs the scenario without faults. Call it before `kill`.
  void run_healthy();

  /// A copy for another thread, which runs on a branch of the trials. Branches do not change each
  /// other's results.
  [[nodiscard]] FaultTrials branch(Trials& trials) const {
    FaultTrials copy = *this;
    copy.trials_ = &trials;
    return copy;
  }

  /// `further` are settings of this trial alone.
  [[nodiscard]] FaultTrial kill(const FailureCase& failure,
                                HostFault manner,
                                const std::vector<std::string>& further = {});

  /// The worse trial of two: the parts refuse connections, and they are silent.
  [[nodiscard]] FaultTrial kill_both_ways(const FailureCase& failure,
                                          const std::vector<std::string>& further = {});

  /// For a search, which needs only verdicts: the next trials first wait for an outage of this
  /// length, and their counts of harmed requests are rough.
  void expect_outage(Duration length) {
    expected_outage_ = length;
    is_for_search_ = true;
  }

  [[nodiscard]] Time failure_time() const { return failure_time_; }

  /// The run without faults, with the load of the scenario.
  [[nodiscard]] const RunResult& healthy() const { return healthy_; }

  /// The load of the trials as a share of the load of the scenario.
  [[nodiscard]] double load_share() const { return load_share_; }

 private:
  [[nodiscard]] RunResult run_briefly(const std::vector<std::string>& settings,
                                      const Experiment& experiment,
                                      Time since,
                                      Time until,
                                      std::int64_t events_max,
                                      bool traces = false);
  [[nodiscard]] FaultTrial observe(const std::vector<std::string>& settings,
                                   const Experiment& experiment,
                                   Duration settling,
                                   Duration measured,
                                   double allowed);
  [[nodiscard]] Duration time_for_probes(const FaultTrial& trial) const;
  [[nodiscard]] Duration time_to_confirm(const FaultTrial& trial) const;
  void name_unseen_probes(FaultTrial& trial) const;
  void judge_totals(const std::vector<std::string>& settings, FaultTrial& trial);
  void reduce_load(double share);
  [[nodiscard]] Duration affordable() const;
  [[nodiscard]] double allowed_share(const FailureCase& failure) const;
  [[nodiscard]] Outage outage_in(const RunResult& result,
                                 const RunResult& calm,
                                 double allowed) const;
  void add_harm(const RunResult& result,
                const OperationResult& operation,
                const UsualService& usual,
                double allowed,
                Outage& outage) const;
  [[nodiscard]] const RunResult& calm_run(const std::vector<std::string>& settings,
                                          Time since,
                                          Time until);

  /// A run without faults that branches share. The first one that needs it runs it.
  struct CalmRun {
    std::mutex mutex;
    std::optional<RunResult> result;
  };

  struct CalmRuns {
    std::mutex mutex;
    std::map<std::tuple<std::vector<std::string>, Time, Time>, CalmRun> by_settings_and_times;
  };

  Trials* trials_;
  std::vector<std::string> settings_;
  Depth depth_;
  std::shared_ptr<const ScenarioPlan> shared_plan_;
  const ScenarioPlan& plan_;
  Topology topology_;
  Time warm_up_;
  Time failure_time_;
  Duration measured_{0};  // of each run
  double load_share_ = 1;
  Duration expected_outage_{0};
  bool is_for_search_ = false;
  RunResult healthy_;
  RunResult compared_;  // without faults, and with the load of the trials
  /// The same with the settings and the end of a trial.
  std::map<std::pair<std::vector<std::string>, Time>, const RunResult*> calm_runs_;
  std::shared_ptr<CalmRuns> shared_ = std::make_shared<CalmRuns>();
};

}  // namespace napkin::planning
