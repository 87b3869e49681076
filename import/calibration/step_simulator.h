#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "import/calibration/fit.h"
#include "planning/load_parameter.h"
#include "planning/runner.h"

namespace napkin::traced {

/// Thrown if a signal or a budget has stopped a run.
struct CalibrationStopped {
  std::string reason;
};

[[nodiscard]] std::string fitted_value_text(const Quantity& value);

/// Runs a scenario at the loads of measurements. Throws ScenarioError and CalibrationStopped.
class StepSimulator {
 public:
  /// Values for ranges, by their paths. The other ranges have their middles.
  using Values = std::map<std::string, Quantity>;

  StepSimulator(LoadRequest scenario, planning::Runner runner);

  [[nodiscard]] const CompiledScenario& written() const { return written_; }

  /// The parameter that `init` writes for CPU times from a low utilisation.
  [[nodiscard]] bool is_cpu_saving(const ValueRange& range) const;

  /// The saving of CPU time is 0 at the traced load, where the time was measured. It grows evenly
  /// to its value at the load `highest`, and no further.
  [[nodiscard]] Prediction predict(Values values, const LoadStep& step, double highest);

  /// Says how the model misses a step; empty if it does not. Near a limit, a small error of the
  /// capacity is a large one of the latency, so the results of 7% more or less load count too.
  [[nodiscard]] std::string difference_at(const Values& values,
                                          const LoadStep& step,
                                          double highest);

 private:
  struct Simulated {
    std::map<double, double> latencies{};  // by share, as in MeasuredLatency
    double errors = 0;
    bool is_overloaded = false;
  };

  [[nodiscard]] CompiledScenario load(const std::vector<std::string>& settings) const;
  [[nodiscard]] std::vector<std::string> mix_settings(const LoadStep& step) const;
  [[nodiscard]] Simulated simulate(std::vector<std::string> settings, const LoadStep& step) const;

  LoadRequest scenario_;
  planning::Runner runner_;
  CompiledScenario written_;
  LoadParameter parameter_;
  std::map<std::pair<std::vector<std::string>, bool>, Simulated> known_;
};

/// Says how a scenario misses the first of its measurements that it misses; else empty.
[[nodiscard]] std::string missed_evidence(const LoadRequest& scenario,
                                          const planning::Runner& runner);

}  // namespace napkin::traced
