#pragma once

#include <cstdint>  // int64_t
#include <string>   // string
#include <vector>   // vector

#include "sim/model/traffic.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// The load of the servers of a component in the steady state.
struct ForecastLoad {
  const ScenarioPlan::Part* part = nullptr;
  const Profile::Servers* servers = nullptr;
  bool in_order = false;  ///< only work that each instance does one piece after the other
  double load = 0;
  double requests_per_second = 0;      ///< to the component
  double work_seconds_per_second = 0;  ///< servers that the work would keep busy

  std::int64_t instances = 1;  ///< as its autoscaler has them, if there is one
  std::int64_t each = 1;       ///< the cores of an instance
  Leeway work_bound{};
  Leeway bound{};           ///< of `load`
  double remaining_ns = 0;  ///< the mean time that a piece of work in progress still needs

  [[nodiscard]] double busy_instances() const { return load * static_cast<double>(instances); }

  /// The most pieces of work at one time.
  [[nodiscard]] std::int64_t cores() const;

  /// "db", or "the replicas of db" where these do other work; "the log of db" for work in order.
  [[nodiscard]] std::string name() const;

  /// "load 1.3 at api: 130 requests a second need 5.2 cores, it has 4". If a loop of calls
  /// multiplies the requests, the text reports that instead.
  [[nodiscard]] std::string in_words() const;
};

/// A number with so many significant digits, and without an exponent if it is large.
[[nodiscard]] std::string in_digits(double value, int digits);

/// The load of all servers with a limit, in the order of the scenario. The plan must outlive it.
[[nodiscard]] std::vector<ForecastLoad> forecast_loads(const Traffic& traffic);

/// The load of work that each instance does in order, such as applying the writes of its primary.
/// More cores do not help it. Only for instances with several cores.
[[nodiscard]] std::vector<ForecastLoad> forecast_logs(const Traffic& traffic);

/// Reports operations that always cause themselves: a request for one of them would never end.
void check_circles(const ScenarioPlan& plan, Diagnostics& diagnostics);

}  // namespace napkin
