// Short runs of a long move.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planning/trials.h"
#include "sim/model/timeline_moves.h"

namespace napkin::planning {

/// Each run has a few quiet seconds, and then the move, at the peak of the load. The earlier
/// changes of the timeline come before that, one after another, and without the time of their
/// copies.
class MoveRuns {
 public:
  /// Returns the length of the next stretch; nothing ends the run.
  using Watch = std::function<std::optional<Duration>(const RunResult& stretch)>;

  /// When a series of earlier entries has ended, by their times in the runs and the longest wait.
  /// The steps of a plan share it, since each repeats the changes before it.
  using Preparations = std::map<std::pair<std::map<std::size_t, Time>, Time>, Time>;

  /// Runs until the first data flows, which shows how long a stretch must be.
  MoveRuns(Trials& trials,
           TimelineMove move,
           std::vector<std::string> settings,
           Preparations& known);

  [[nodiscard]] CompiledScenario load(const std::vector<std::string>& settings,
                                      const std::vector<Fault>& faults = {}) const;

  /// The first stretch lasts from the start of the move to `until`.
  void follow(CompiledScenario& scenario, Time until, const Watch& watch) const;

  /// The same, but it then runs on as `check` does. Returns the last stretch with those verdicts.
  [[nodiscard]] RunResult confirm(CompiledScenario& scenario, Time until, const Watch& watch) const;

  /// One stretch of the copy.
  [[nodiscard]] RunResult copy(CompiledScenario scenario) const;

  /// Null before it has begun.
  [[nodiscard]] const DataMove* move_in(const RunResult& run) const;

  [[nodiscard]] const TimelineMove& move() const { return move_; }

  /// The time before the move.
  [[nodiscard]] const RunResult& quiet() const { return quiet_; }

  /// The move after its first seconds; nothing if no data flows.
  [[nodiscard]] const std::optional<DataMove>& first() const { return first_; }

  /// The run at that moment.
  [[nodiscard]] const RunResult& early() const { return early_; }

  [[nodiscard]] Time start() const { return start_; }

  /// When all streams have begun.
  [[nodiscard]] Time flowing() const { return flowing_; }

  [[nodiscard]] Duration stretch() const { return stretch_; }

  /// True if the runs have this entry of the written timeline.
  [[nodiscard]] bool has_entry(std::size_t index) const {
    return index == move_.entry || earlier_.contains(index);
  }

  /// The least advanced outcome of the events from this time on.
  [[nodiscard]] static EventOutcome outcome_since(const RunResult& run, Time since);

 private:
  /// Its arguments must outlive the result.
  [[nodiscard]] Pacing pacing_for(const ScenarioPlan& plan, Time until, const Watch& watch) const;

  /// Runs the entry after those before it, to see when the next one may begin.
  void prepare_with(const TimelineEntry& entry, std::size_t index, Preparations& known);

  Trials& trials_;
  TimelineMove move_;
  std::vector<std::string> settings_;
  Time start_{0};
  std::map<std::size_t, Time> earlier_;  // the times of these entries in the runs
  Time prepared_{0};                     // when they have ended
  Time flowing_{0};
  Duration absence_{0};  // of a server that loses its disk
  Duration stretch_ = 20s;
  RunResult quiet_;
  RunResult early_;
  std::optional<DataMove> first_;
};

/// The requests of all users together.
[[nodiscard]] Tally tally_of_users(const RunResult& run);

}  // namespace napkin::planning
