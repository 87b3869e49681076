#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/component/component.h"
#include "sim/model/traffic.h"
#include "sim/run/calendar/disturbances.h"
#include "sim/run/calendar/rare_work.h"

namespace napkin {

/// The slow processes that stand still in a jump: timers, rare requests and the contents of caches.
/// A stretch must come after their phases, and have whole periods of their cycles.
class SlowStates {
 public:
  /// The arguments must outlive it.
  SlowStates(const ScenarioPlan& plan,
             World& world,
             const std::vector<std::unique_ptr<Component>>& components,
             const Disturbances& disturbances,
             const UserLoads& loads);

  /// The conditions that are known before a stretch. Phases after the date `end` do not matter.
  void limit_jump(Time end, JumpLimit& limit);

  /// A cache must be in its steady state. The results have the counts at both ends of the stretch.
  void limit_by_caches(const RunResult& before, const RunResult& after, Time end, JumpLimit& limit);

  /// The old shards of a move delete their rows after a time. `now` has the present counts.
  void limit_by_moves(const RunResult& now, Time end, JumpLimit& limit) const;

  /// The steady state at the mean load between two dates. It lives as long as this object.
  [[nodiscard]] const Traffic& traffic_between(Time since, Time until) {
    return traffic_at(loads_.mean(since, until) / first_load_);
  }

 private:
  struct Phase {
    SlowProcess process;
    double load = 1;  // of the time in which it was measured, see load_of
  };

  void add_phases(const SlowProcesses& processes);
  void limit_by_phase(const Phase& phase, Time end, JumpLimit& limit) const;
  void limit_by_cache(std::size_t index, const CacheFill& stretch, Time end, JumpLimit& limit);
  [[nodiscard]] double load_of(const JumpLimit& limit) const;
  [[nodiscard]] const Traffic& traffic_at(double load);

  const ScenarioPlan& plan_;
  World& world_;
  const std::vector<std::unique_ptr<Component>>& components_;
  const Disturbances& disturbances_;
  const UserLoads& loads_;
  Traffic first_;
  double first_load_;
  double harm_min_;  // a smaller share of the requests turns no objective
  std::vector<RareWork> rare_work_;
  std::string deciding_store_;
  std::vector<Phase> phases_;  // on the event clock
  std::map<long, Traffic> by_load_;
};

/// The phases that the components declare, on the event clock. The statistics began at `since`.
/// `day` is that of SlowProcesses.
[[nodiscard]] SlowProcesses declared_phases(
    const std::vector<std::unique_ptr<Component>>& components,
    Time since,
    Time now,
    Duration day = Duration{0});

}  // namespace napkin
