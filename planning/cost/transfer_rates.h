// The bytes that servers send across a border at which a provider charges for them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/model/component_model.h"
#include "sim/model/traffic.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// Bytes per second that the servers of a component send.
struct TransferRate {
  double to_zones = 0;    ///< to servers in other zones of the region
  double to_regions = 0;  ///< to servers in other regions
  double to_users = 0;
};

/// By the name of the component.
using TransferRates = std::map<std::string, TransferRate>;

[[nodiscard]] TransferRates measured_transfers(const RunResult& result);

/// From the rates and the written sizes of calls and replies. A lower bound: it lacks replication,
/// and the messages whose number or size only a run shows.
[[nodiscard]] TransferRates forecast_transfers(const Traffic& traffic);

/// The data with a price that this forecast lacks: "the replication of db".
[[nodiscard]] std::vector<std::string> unknown_transfers(const Traffic& traffic);

/// The name that the copies of a component in all regions share.
[[nodiscard]] std::string billed_name(const ComponentModel& component);

}  // namespace napkin::planning
