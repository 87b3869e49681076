// The decisions of one controller. `Controllers` calls it at the right moments, and explains the
// functions that both have.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "sim/run/calendar/control_forecast.h"
#include "sim/run/controllers.h"
#include "sim/run/damping.h"
#include "sim/run/instances.h"
#include "sim/run/later/control_course.h"
#include "sim/run/scripted_control.h"
#include "sim/run/watch/interval_reader.h"

namespace napkin {

/// One controller with the components that it changes.
class ControlLoop {
 public:
  /// The arguments must outlive it.
  ControlLoop(const Control& control,
              const ScenarioPlan& plan,
              World& world,
              const Controllers::Components& components,
              Controllers::Added& added);
  ~ControlLoop();

  void restart(Time now);

  void carry_over(Time now) { reader_.carry_over(now); }

  /// Follows `carry_over`, when the statistics have started anew.
  void resume(Time now);

  [[nodiscard]] Time due() const { return std::min(decision_due_, scrape_due_); }

  [[nodiscard]] Time next_change() const;
  void decide(const Controllers::MeanLoad& estimate);

  /// The first component that has an instance which is down or starting; null if none has.
  [[nodiscard]] const Component* incomplete() const;

  /// The longest time from one sample or decision to the next; 0 if it has ended.
  [[nodiscard]] Duration period() const;

  void limit_jump(JumpLimit& limit) const;

  void read_stretch(bool begins) { forecast_.read_stretch(world_.horizon(), begins); }

  void accept_stretch(Duration stretch, double load);

  /// Decides for a period of a jump.
  void decide_skipped(const Controllers::MeanLoad& load);

  /// After a change, the next reading must not include the time before it.
  void follow_calendar(bool has_changed);

  [[nodiscard]] std::vector<TimelineEvent> events() const;

  void report_slow_processes(SlowProcesses& processes) const {
    course_.report_slow_processes(size_, decision_due_, processes);
  }

 private:
  class Change;

  struct Health {
    std::size_t live = 0;      ///< instances; of several components, the largest number
    std::size_t starting = 0;  ///< likewise
    bool is_whole = true;      ///< all members are live or starting
  };

  /// What the controller knows of its measure.
  struct Reading {
    std::optional<double> value{};
    UseSample sample{};  ///< empty if the value is a forecast
  };

  /// True if it takes a sample at this date, which must be due. It then plans the next one.
  [[nodiscard]] bool samples_at(Time now);
  /// The same for a decision.
  [[nodiscard]] bool decides_at(Time now);

  [[nodiscard]] Reading forecast(const Controllers::MeanLoad& load, Time now);
  [[nodiscard]] std::size_t live() const;
  void adopt_timeline(Time now);
  [[nodiscard]] Health replace_failed(Time now);
  void act(const Health& health, Time now);
  [[nodiscard]] std::optional<PodCensus> count_pods() const;
  [[nodiscard]] double wanted_size(double measured, const Health& health, Time now);
  void follow(double measured, const Health& health, Time now);
  void judge(double measured, Time now);
  void change(double value, Time now);
  void schedule(const InstanceKeeper& keeper, Time when, std::function<void()> action);
  void apply(InstanceKeeper& keeper, double by, double value) const;
  void note(double value, Time since);

  const Control& control_;
  World& world_;
  Controllers::Added& added_;
  IntervalReader reader_;
  ControlForecast forecast_;
  Reading last_;
  std::vector<InstanceKeeper> changed_;
  std::vector<std::unique_ptr<Change>> changes_;
  std::vector<TimelineEvent> events_;
  std::size_t times_ = 0;  // that it made a change
  double size_ = 0;        // with the instances that are starting
  /// For each of `changed_`, its size by the scenario and its timeline alone. Empty if the
  /// controller ignores the timeline.
  std::vector<double> written_;
  /// For each of `changed_`, the instances that it lacks because the timeline has changed the
  /// regions unequally. The next change of the controller makes up for them.
  std::vector<double> behind_;
  Damping up_;
  Damping down_;
  ControlCourse course_;
  std::optional<ScriptedControl> script_;
  Time decision_due_;  // kTimeMax when it has ended
  Time scrape_due_;    // kTimeMax also without `scrape`
  Time cool_until_{0};
};

}  // namespace napkin
