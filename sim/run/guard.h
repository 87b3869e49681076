#pragma once

#include <atomic>      // atomic
#include <cstdint>     // int64_t, uint64_t
#include <functional>  // function
#include <optional>    // optional
#include <vector>      // vector

#include "sim/net/world.h"
#include "sim/spec/budget.h"

namespace napkin {

/// Ends a run when a budget is spent, when events repeat without simulated time passing, or when
/// the caller requests it.
///
/// All limits except wall time and memory count events and simulated time, so they end a run at the
/// same event on every machine.
class Guard final : public World::Watch {
 public:
  struct Options {
    BudgetKeys budget;
    Duration duration{0};  ///< simulated time of the whole run
    /// Called with the simulated time reached; returning false ends the run. May be empty.
    std::function<bool(Time)> go_on;
    /// May be empty: then wall time and memory are not limited.
    std::function<MachineUse()> machine;
    /// Another thread sets it to end the run after the current event. May be null.
    const std::atomic<bool>* alarm = nullptr;
  };

  /// The reason for the end of the run, and its place.
  struct Stop {
    StopCause cause = StopCause::kInterrupt;
    Region* region = nullptr;  ///< null when it is not about one of them
    Time limit{0};             ///< the end of the window in which it stopped
    std::uint64_t events = 0;  ///< number of events in a storm
    Duration passed{0};        ///< simulated time of a storm
  };

  Guard(World& world, Options options);

  std::uint64_t events_until_asked() override;
  bool may_go_on(Region& region, Time limit) override;
  bool is_stuck(Region& region, Time limit) override;
  [[nodiscard]] const std::atomic<bool>& alarm() const override;

  /// Records that the caller ends the run between two steps.
  void interrupt() { stop_ = Stop{}; }

  [[nodiscard]] const std::optional<Stop>& stop() const { return stop_; }

 private:
  /// The last progress of a region.
  struct Mark {
    Time instant{0};
    std::uint64_t events = 0;
    std::uint64_t events_max = 0;
    Time stretch{0};
    std::uint64_t stretch_events = 0;
    std::uint64_t stretch_events_max = 0;
  };

  [[nodiscard]] std::optional<StopCause> find_cause(Time now);
  [[nodiscard]] std::optional<Stop> find_storm(Region& region, Time limit);

  World& world_;
  Options options_;
  std::vector<Mark> marks_;  // by region
  std::uint64_t asked_at_event_ = 0;
  int questions_ = 0;
  std::optional<Stop> stop_;
};

}  // namespace napkin
