// Lets the calendar of a run jump over quiet time.
//
// The skipper measures one stretch after the other. If a stretch was stationary, and everything in
// the system agrees, the calendar jumps, and the stretch stands for the skipped time. The skipper
// only reads until then, so a run that never jumps has the events of an exact run.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/model/system_model.h"
#include "sim/run/calendar/disturbances.h"
#include "sim/run/calendar/pause_trial.h"
#include "sim/run/calendar/routines.h"
#include "sim/run/calendar/skipped_work.h"
#include "sim/run/calendar/slow_states.h"
#include "sim/run/calendar/stretch_requests.h"
#include "sim/run/calendar/stretch_stocks.h"
#include "sim/run/calendar/user_loads.h"
#include "sim/run/controllers.h"
#include "sim/run/jump_policy.h"
#include "sim/run/lumps/stretch_lumps.h"
#include "sim/run/measurement.h"
#include "sim/run/watch/load_watch.h"
#include "sim/run/watch/replay_watch.h"

namespace napkin {

class Skipper {
 public:
  /// The parts of a simulation. All of them must outlive the skipper.
  struct Run {
    const ScenarioPlan& plan;
    World& world;
    const std::vector<std::unique_ptr<Component>>& components;
    Timeline& timeline;
    Controllers& controllers;
    Measurement& measurement;
    LoadWatch& load_watch;
    ReplayWatch* replay = nullptr;
    /// Says whether the system, as it is now, would recover from a pause; see pause_trial.h.
    std::function<bool()> recovers{};
    JumpPolicy policy{};
  };

  /// The statistics of the run began at the instant `measured_from`.
  Skipper(Run run, Time measured_from);

  /// The date at which it next wants to look at the system.
  [[nodiscard]] Time due() const { return due_; }

  /// Requires: the world has reached `due`. No jump passes the date `until`, and the run is
  /// measured until `end`.
  void look(Time until, Time end);

  /// The statistics of the run start anew at this instant.
  void restart(Time now);

  /// Adds the skipped time to a result, except to its values, and converts its times into dates.
  void complete(RunResult& result) const;

  /// While the users rest, controllers need this estimate of their load; else it is empty.
  [[nodiscard]] Controllers::MeanLoad resting_load() const;

  void complete_values(RunResult& result) const { work_.add_to_values(result.values); }

 private:
  struct Stretch {
    Time since{0};  // a date
    Duration length{0};
    std::size_t parts = 0;     // that have ended
    std::uint64_t events = 0;  // of the run until its beginning
    SkippedWork::Counts counts{};
    /// The utilisation of the stretch before it, if that one has passed the tests of the load.
    std::optional<double> cleared_at{};
  };

  /// The last stretch sets these bounds for the length of the next one.
  struct Lengths {
    Duration least{0};
    Duration wanted{0};  // for a single jump to the next change
    Duration period{0};
    Refusal shortage{};  // the reason for `least`
  };

  void plan_stretch(Time until, Time end);
  void begin_stretch(Duration length, std::optional<double> cleared_at);
  void read_stretch(bool begins);
  void end_stretch(Time until, Time end);
  void limit_in_advance(Time end, JumpLimit& limit);
  [[nodiscard]] double limit_by_stretch(const Stretch& stretch,
                                        const SkippedWork::Counts& now,
                                        Time end,
                                        JumpLimit& limit);
  [[nodiscard]] bool is_worth_jumping(const Stretch& stretch, Time end) const;
  [[nodiscard]] bool is_safe_from_storms(double busiest);
  [[nodiscard]] Duration in_whole_periods(Duration skipped, Duration cycle) const;
  void jump(const Stretch& stretch, const SkippedWork::Counts& now, Duration skipped);
  void note_needs(const JumpLimit& limit);
  [[nodiscard]] Duration length_for(Duration room) const;
  [[nodiscard]] Refusal lack_of_room(Duration room) const;
  void wait(const Refusal& refusal, bool backs_off);
  [[nodiscard]] bool rests(Time until);
  void set_rest(bool begins);
  [[nodiscard]] SkippedWork::Counts counts() const;

  Run run_;
  SystemModel model_;
  UserLoads loads_;
  Disturbances disturbances_;
  SlowStates slow_states_;
  StretchRequests requests_;
  StretchStocks stocks_;
  StretchLumps lumps_;
  Routines routines_;
  LoadWatch stretch_watch_;
  SkippedWork work_;
  Time measured_from_;
  std::optional<Stretch> stretch_;
  Time due_;
  Lengths lengths_;
  Lengths good_lengths_;  // of the last jump; they return after a disturbance
  Duration warm_up_;      // from a disturbance to a stretch
  Time disturbed_at_{0};
  Time waits_since_{0};  // the end of the last jump, or the last disturbance
  std::vector<RetriedCall> retries_;
  Duration beat_;                    // a multiple of the usual periods of detectors
  Time tried_system_ = Time::min();  // the last change of the timeline before the trials of a pause
  double recovers_until_ = 0;        // a utilisation
  double collapses_from_ = 1;
  double busiest_ = 0;  // the utilisation in the last stretch
  Refusal reason_;      // the last one
  Time reason_since_{0};
  std::map<Refusal, Duration> refusals_;  // the time that each reason has cost
};

}  // namespace napkin
