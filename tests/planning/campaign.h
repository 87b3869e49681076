// The size of a test on generated systems. A budget of simulated events sets it, so every machine
// tries the same systems.
#pragma once

#include <cstdint>
#include <cstdlib>

#include <fmt/format.h>

#include "planning/trials.h"
#include "sim/base/parse_number.h"
#include "sim/run/study.h"

namespace napkin::planning {

/// Counts the systems of one test, and the events of their runs. The test tries at least `least`
/// systems. It goes on, up to `most`, until it has simulated the events in NAPKIN_EVENTS.
class Campaign {
 public:
  struct Size {
    int least = 1;
    int most = 1;
  };

  explicit Campaign(Size size) : size_(size) {
    if (const char* const events = std::getenv("NAPKIN_EVENTS")) {
      budget_ = parse_number<std::uint64_t>(events).value();
    }
  }

  /// True if the test has to try a further system, which is then counted.
  [[nodiscard]] bool takes_another() {
    if (systems_ < size_.least || (systems_ < size_.most && events_ < budget_)) {
      ++systems_;
      return true;
    }
    fmt::print("{} of {} systems took {} events\n", systems_, size_.most, events_);
    return false;
  }

  [[nodiscard]] int systems() const { return systems_; }

  /// Charges the events of a run.
  [[nodiscard]] RunResult counted(RunResult result) {
    events_ += result.events;
    return result;
  }

  /// Runs and charges the variants of a search. The campaign must outlive the runner.
  [[nodiscard]] Runner runner() {
    return {.run = [this](const CompiledScenario& variant,
                          const Study& study,
                          const Steering& steering) {
      return counted(
          run_study(variant.plan, {.seed = variant.plan.keys.run.seed}, study, steering));
    }};
  }

 private:
  Size size_;
  std::uint64_t budget_ = 0;
  std::uint64_t events_ = 0;
  int systems_ = 0;
};

}  // namespace napkin::planning
