#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// How much more load a component can take: from the run, and from the rates and costs of the
/// scenario.
struct PartLimit {
  /// The work that the rates and costs of the scenario give.
  struct Arithmetic {
    double requests_per_second = 0;
    double work_seconds_per_second = 0;
    std::int64_t cores = 0;
  };

  std::string component;
  std::string resource;  ///< "cores", "disk", or "log" for work in order
  std::string state{};   ///< in which it is busiest: "without web[0]"; may be empty
  double busy = 0;       ///< simulated utilisation of its busiest instance; of a log, the forecast
  double full_at = 0;    ///< the load at which that instance is full
  bool is_shielded = false;  ///< by a cache, so that `full_at` is only a lower bound
  double forecast = 0;       ///< utilisation by arithmetic; 0: unknown
  std::optional<Arithmetic> arithmetic{};

  /// "rows"; "rows (disk)" if the cores are not the limit.
  [[nodiscard]] std::string name() const;

  /// Changes the figures to those at a multiple of the load.
  void scale(double times);
};

/// The components by utilisation, the busiest first. `load` is the load of the run.
[[nodiscard]] std::vector<PartLimit> part_limits(const RunResult& result,
                                                 const ScenarioPlan& plan,
                                                 double load);

}  // namespace napkin::planning
