// Decides at each pause whether a trial with a fault goes on.
//
// A trial looks at short stretches while users suffer. When they no longer do, it measures a
// stretch that can decide the objectives. It gives up only when the timers of the system have
// acted, and nothing is getting better.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "planning/faults/trial_outage.h"
#include "planning/faults/trial_window.h"
#include "sim/run/pacing.h"

namespace napkin::planning {

enum class TrialDepth : std::uint8_t {
  kObjectives,   ///< also judges the objectives
  kVerdictOnly,  ///< the same for a search; the figures of the outage are rough
  kServiceOnly,  ///< short runs without objectives; a large system gets less load
};

class TrialCourse {
 public:
  struct Options {
    TrialDepth depth = TrialDepth::kObjectives;
    Time fault{0};
    double allowed = 0;  ///< see Outage; 0 if nothing can replace a dead instance
    bool kills_shard = false;
    Duration measured{0};      ///< the shortest stretch that gives a verdict
    Duration filling{0};       ///< the time in which the queue of a busy resource builds up
    std::uint64_t effort = 0;  ///< events for a backlog that shrinks slowly, or perhaps not at all
    Duration outage_max = Duration::max();  ///< that the user accepts
    Duration expected{0};                   ///< the outage at a lower load, which is a lower bound
    bool only_ranks = false;  ///< it times the outage, and needs no precise objectives
  };

  /// `plan` is that of the trial, and `calm` a run without faults. Both must outlive the course.
  TrialCourse(const ScenarioPlan& plan, const RunResult& calm, Options options)
      : plan_(plan), calm_(calm), options_(options) {}

  /// The course must outlive the run.
  [[nodiscard]] Pacing pacing();

  /// The course calls this once, with the events that the wait for a lasting outage may take.
  std::function<void(double events)> on_long_wait{};

  /// True if further replications would not change the verdict.
  [[nodiscard]] bool is_decided() const;

  /// `result` is that of the whole trial, and `calm` a run without faults.
  [[nodiscard]] Outage outage(const RunResult& result, const RunResult& calm) const;

  /// Whether the objectives hold after the outage, and the system sustains the load.
  [[nodiscard]] Verdict verdict(const RunResult& result) const;

  /// The first stretch that has missed a limit on a count, such as lost writes. It has the cause.
  [[nodiscard]] const std::optional<RunResult>& first_loss() const { return state_.first_loss; }

  /// The last stretch that shows a cause while requests suffer; null if there is none.
  [[nodiscard]] const std::shared_ptr<const RunResult>& last_harm() const {
    return state_.last_harm;
  }

  /// The notices about the models, from all stretches.
  [[nodiscard]] const Notices& notices() const { return state_.notices; }

  [[nodiscard]] const SystemTimers& timers() const { return state_.timers; }

  /// The time that the system gets to become well.
  [[nodiscard]] Duration patience(const Outage& outage) const;

 private:
  struct State {
    std::vector<RunResult> looks{};
    SystemTimers timers{};
    Outage outage{};        ///< at the last look
    Duration needed{0};     ///< the length of the stretch that decides; it never shrinks
    int growing_looks = 0;  ///< in a row, at which a backlog has grown
    int restarts = 0;       ///< of a stretch that still had the end of an outage
    std::optional<std::uint64_t> events_at_patience{};
    std::set<std::string> draining{};
    Duration drains_in{0};
    Duration stuck_for{0};  ///< of a request that the fault has caught, once that takes minutes
    bool lacks_effort = false;
    bool has_told_wait = false;
    std::optional<RunResult> first_loss{};
    std::shared_ptr<const RunResult> last_harm{};
    Notices notices{};
  };

  void note(RunResult& stretch);
  /// The length of the next stretch; nothing at the end.
  [[nodiscard]] std::optional<Duration> next_stretch(const RunResult& stretch);
  [[nodiscard]] Duration next_glance() const;
  [[nodiscard]] bool is_hopeless(const RunResult& stretch) const;
  [[nodiscard]] bool falls_behind(const RunResult& stretch);
  [[nodiscard]] bool waits_for_backlog(const RunResult& stretch);
  [[nodiscard]] bool is_improving(const RunResult& stretch) const;
  [[nodiscard]] Duration time_to_decide(const RunResult& stretch, bool is_missed) const;
  [[nodiscard]] OutageRules rules() const;
  [[nodiscard]] bool loses_shard(const Outage& outage) const;

  const ScenarioPlan& plan_;
  const RunResult& calm_;
  Options options_;
  State state_;
};

}  // namespace napkin::planning
