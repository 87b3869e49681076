#pragma once

#include <cstddef>
#include <memory>  // unique_ptr
#include <vector>  // vector

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"
#include "sim/timeline/running_system.h"

namespace napkin {

/// Executes the timeline of a scenario: each occurrence of an entry is an event in the region that
/// it affects.
class Timeline {
 public:
  static constexpr std::size_t kEventsMax = 100;        // of one entry
  static constexpr std::size_t kEventsOfAllMax = 1000;  // a timeline may have thousands of entries

  /// Schedules every entry. All arguments must outlive the timeline.
  Timeline(const ScenarioPlan& plan,
           World& world,
           const std::vector<std::unique_ptr<Component>>& components);
  ~Timeline();
  Timeline(const Timeline&) = delete;
  Timeline& operator=(const Timeline&) = delete;

  /// The date of the next event in any region; kTimeMax if there is none.
  [[nodiscard]] Time due() const;

  /// The last date at which an event has begun or ended. It is negative before the first one.
  [[nodiscard]] Time changed_at() const;

  /// Schedules the events again after a jump.
  void follow_calendar();

  /// All events for the report: start, end and description. For a recurring entry, the first
  /// hundred and the number of further ones.
  [[nodiscard]] std::vector<TimelineEvent> events() const;

 private:
  class Recurrence;
  using Recurrences = std::vector<std::unique_ptr<Recurrence>>;

  static void add_events(const Recurrences& of_one_entry, std::vector<TimelineEvent>& events);

  RunningSystem system_;
  std::vector<Recurrences> entries_;
};

}  // namespace napkin
