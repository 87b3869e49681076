// The machine hours of a fleet, and the limits of machines that a run does not enforce.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "planning/cost/billed_month.h"
#include "planning/cost/fleet_cost.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// True for a part whose machines belong in a bill. An empty function stands for all parts.
using PaidParts = std::function<bool(const ScenarioPlan::Part&)>;

/// The monthly cost of the machines.
struct FleetBill {
  struct Entry {
    MachineCost written;
    double count = 0;  ///< the mean number of machines that are paid
  };

  std::vector<Entry> entries{};
  double dollars = 0;                        ///< a lower bound if a part has no price
  std::vector<std::string> without_price{};  ///< parts that need machines
  std::vector<std::string> unknown_sizes{};  ///< fleets whose mean size is a guess
  double may_save = 0;  ///< of `dollars`, if a run shows that these are smaller
};

[[nodiscard]] FleetBill fleet_bill(const ScenarioPlan& plan,
                                   const planning::MonthlyLoad& load,
                                   const PriceBook& prices,
                                   const PaidParts& is_paid = nullptr);

/// A machine that cannot carry its components, although a run does not notice that.
struct MachineMisfit {
  std::string machine;
  bool is_memory = false;  ///< else the share of its vCPUs that may be used for long
  double needed = 0;
  double available = 0;
};

[[nodiscard]] std::optional<MachineMisfit> lack_of_memory(const ScenarioPlan& plan);

/// A burstable machine that is busier in the run than it may be for long.
[[nodiscard]] std::optional<MachineMisfit> lack_of_processor(const ScenarioPlan& plan,
                                                             const RunResult& result);

}  // namespace napkin
