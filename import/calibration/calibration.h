// Calibrates a scenario with a load test: `napkin calibrate`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "import/calibration/fit.h"
#include "import/calibration/step_simulator.h"
#include "planning/runner.h"

namespace napkin::traced {

struct CalibrationOptions {
  LoadRequest scenario{};
  planning::Runner runner{};
  std::vector<std::string> measured{};  ///< files
  std::optional<double> fitted_max{};   ///< the highest load to fit
  std::optional<bool> is_even{};        ///< overrides the arrivals that the files show
};

/// A range of the scenario, and its fitted form.
struct FittedRange {
  ValueRange range;
  std::string text{};      ///< "3ms (2.5ms to 3.5ms)"
  bool is_at_end = false;  ///< the best value is an end of the range
  bool is_open = false;    ///< all values of the range fit about as well
};

struct Calibration {
  std::vector<FittedRange> ranges{};
  Fit fit{};
  std::vector<std::string> rivals{};  ///< of the fit: "params.web: 5ms with params.db: 100us"
  bool has_even_arrivals = false;
  std::vector<std::string> notes{};
  EvidenceKeys evidence{};  ///< that of the scenario, with this test
};

/// Without a step of constant load, the result has only notes. Throws ScenarioError and
/// CalibrationStopped.
[[nodiscard]] Calibration calibrate(const CalibrationOptions& options);

/// The text of the scenario with the fitted ranges. Throws ScenarioError if a range has an
/// alias, or several lines.
[[nodiscard]] std::string calibrated_text(const std::vector<FittedRange>& ranges);

}  // namespace napkin::traced
