#pragma once

#include <functional>
#include <memory>  // unique_ptr
#include <vector>  // vector

#include "sim/component/component.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The controllers of a run. Between two instants, each one reads its measure and decides; its
/// changes are events of the region of the changed component.
class Controllers {
 public:
  using Components = std::vector<std::unique_ptr<Component>>;

  /// All must outlive it.
  Controllers(const ScenarioPlan& plan, World& world, const Components& components);
  ~Controllers();

  /// The warm-up has ended at `now`, and all statistics start anew.
  void restart(Time now);

  /// The statistics start anew at a pause. The next decisions still see their whole intervals.
  void carry_over(Time now, const std::function<void()>& restart_statistics);

  /// The time of the next decision; kTimeMax when there is none.
  [[nodiscard]] Time due() const;

  /// The time at which the next decided change takes effect; kTimeMax without one.
  [[nodiscard]] Time next_change() const;

  /// Makes the decisions that are due. Requires: every instant before due() has been run.
  void decide();

  /// The changes so far, in the order of the controllers: "set web.replicas to 6 (fleet)".
  [[nodiscard]] std::vector<TimelineEvent> events() const;

  /// Adds the changes that the controllers are still going to make.
  void report_slow_processes(SlowProcesses& processes) const;

 private:
  class Loop;

  std::vector<std::unique_ptr<Loop>> loops_;
};

}  // namespace napkin
