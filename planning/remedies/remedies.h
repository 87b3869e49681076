#pragma once

#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// A change of one key that may help a system to meet its objectives.
struct Remedy {
  std::string path;                 ///< as for `--set`
  std::vector<std::string> values;  ///< the mildest first
  std::string relieves;             ///< "web.cores", "retries", "timeouts"
  bool has_price = true;            ///< false for bandwidth, which the cost of machines leaves out
};

/// The remedies that the resources and the failures of a run offer, the most promising first.
[[nodiscard]] std::vector<Remedy> remedies_for(const ScenarioPlan& plan, const RunResult& result);

}  // namespace napkin::planning
