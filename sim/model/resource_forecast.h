#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/model/forecast.h"
#include "sim/model/key_flows.h"
#include "sim/model/traffic.h"

namespace napkin {

/// The load of a resource in the steady state. `load` assumes that its holders wait nowhere.
struct ResourceForecast {
  std::string name;  ///< "web.connections_rows"
  double load = 0;
  double requests_per_second = 0;            ///< that use it
  double hold_ns = 0;                        ///< the mean time for which a request uses it
  double capacity = 1;                       ///< units in all instances
  const ScenarioPlan::Part* part = nullptr;  ///< null for a line between regions
  std::string resource{};  ///< of the part, as a run names it: "cores", "connections_rows"
  Leeway bound{};
  std::optional<ForecastLoad> servers{};  ///< if it is the mean of the cores or logs of a part
  double wait_ns = 0;                     ///< the further time for which a holder waits for cores
  bool rejects = false;                   ///< it is there to turn away what exceeds it
  const ScenarioPlan::Part* fleet = nullptr;  ///< another part, each of whose replicas adds units

  /// The utilisation that a run measures.
  [[nodiscard]] double busy() const { return load * (1 + wait_ns / hold_ns); }

  /// False for the idle network card that every host has, and for a load without limit.
  [[nodiscard]] bool is_worth_telling() const;

  /// "load 2 at web.connections_api: 100 requests a second need 4 at once, it has 2".
  [[nodiscard]] std::string in_words() const;
};

struct ResourceForecasts {
  std::vector<ResourceForecast> known;
  std::vector<std::string> unknown;  ///< the names of resources whose load only a run shows
};

/// The name of the resource for one direction between two regions.
[[nodiscard]] std::string line_name(const ScenarioPlan& plan, std::size_t from, std::size_t to);

/// Applies Little's law to each pool, limit, lock, network card and line.
[[nodiscard]] ResourceForecasts forecast_resources(const Traffic& traffic, const KeyFlows& flows);

}  // namespace napkin
