#pragma once

#include <string>
#include <vector>

#include "planning/cost/bill.h"
#include "planning/estimate_lines.h"
#include "sim/compile/load_request.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// A part of the estimate: lines and notes about them.
struct EstimateSection {
  std::string name;
  std::vector<EstimateLine> lines;
  std::vector<std::string> notes{};
  bool is_simulated = true;  ///< a run measures its subjects, see `add_simulated`

  /// A resource, and the load that fills it.
  struct Limit {
    std::string name;
    double load = 0;
    Leeway bound{};  ///< of its use
  };

  double load = 0;                     ///< requests a second, in a section on the load
  std::vector<Limit> limits{};         ///< the first ones
  std::vector<std::string> caveats{};  ///< the notes that could change a decision
};

/// The load of each resource under this traffic, by arithmetic.
[[nodiscard]] EstimateSection load_section(const Traffic& traffic);

/// Workload, load and monthly cost by arithmetic, without a run. Leaves out empty sections.
[[nodiscard]] std::vector<EstimateSection> estimate_of(const CompiledScenario& scenario);

/// The same with a bill that may have other prices, or the bytes of a run.
[[nodiscard]] std::vector<EstimateSection> estimate_of(const CompiledScenario& scenario,
                                                       const Bill& bill);

/// Adds the measured values below the last line about each operation and component.
void add_simulated(const RunResult& result, std::vector<EstimateSection>& sections);

}  // namespace napkin::planning
