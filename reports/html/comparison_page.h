#pragma once

#include <string>
#include <vector>

#include "reports/terminal/comparison_summary.h"
#include "sim/measure/comparison.h"
#include "sim/stats/operation_windows.h"
#include "sim/stats/run_result.h"

namespace napkin::reports::html {

/// The data of one of the two runs for the page of a comparison. All texts are raw.
struct ComparedRun {
  struct Operation {
    std::string name;
    std::vector<OperationWindow> windows;
  };

  struct Load {
    std::string component;
    double utilisation = 0;  ///< of its busiest instance, 0 to 1
  };

  std::string scenario;  ///< its name
  std::string fingerprint;
  std::vector<Operation> operations;
  std::vector<Load> loads;
  std::vector<SkippedSpan> skipped{};
  SimulatedTime time{};
};

[[nodiscard]] ComparedRun compared_run(const RunResult& result);

/// Both runs and their differences with intervals, as one HTML file.
[[nodiscard]] std::string comparison_page(const ComparisonText& text,
                                          const std::vector<Change>& changes,
                                          const ComparedRun& first,
                                          const ComparedRun& second);

}  // namespace napkin::reports::html
