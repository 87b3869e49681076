#pragma once

// The states of a system by arithmetic: healthy, after the changes of its timeline, and without
// some of its servers. A load and a "full at" belong to one of them.

#include <optional>
#include <string>
#include <vector>

#include "sim/model/later_fleet.h"
#include "sim/model/steady_loads.h"

namespace napkin {

struct SystemState {
  std::string name{};  ///< "without web[0]"; empty for the system as it is written
  FleetSizes sizes{};
};

/// The system without these instances or zones. `sizes` are those before the loss. It covers the
/// servers whose work others take over: interchangeable ones, and the copies of a shard.
[[nodiscard]] SystemState state_without(const SystemModel& model,
                                        const std::vector<std::string>& lost,
                                        FleetSizes sizes = {});

/// The state after the planned changes that stay.
[[nodiscard]] SystemState state_after_timeline(const SystemModel& model);

/// One state for each lasting fault that stops servers, with the faults that are still active then.
[[nodiscard]] std::vector<SystemState> states_of_faults(const SystemModel& model);

/// All of these that the timeline has, after the written system.
[[nodiscard]] std::vector<SystemState> states_of_timeline(const SystemModel& model);

struct StateLoad {
  ResourceForecast resource;
  std::string state{};
};

/// Each resource in the state in which it is busiest; the first of equal ones.
[[nodiscard]] std::vector<StateLoad> worst_loads(const Traffic& traffic,
                                                 const std::vector<SystemState>& states);

struct FullInState {
  FullResource full;
  SystemState state;
};

/// The first resource to fill in any state as the load grows; nothing if none does.
[[nodiscard]] std::optional<FullInState> first_full_in(const Traffic& traffic,
                                                       const std::vector<SystemState>& states);

}  // namespace napkin
