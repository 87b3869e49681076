// What the faults of a timeline act on. `name` is the address of the hosts in the scenario.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "sim/spec/timeline_verb.h"
#include "sim/timeline/running_system.h"

namespace napkin {

/// For a fault that acts whenever the `count` of one of its hosts changes.
[[nodiscard]] EventWatch watch_count(const RunningSystem::Hosts& hosts,
                                     const std::function<std::uint64_t(Host&)>& count,
                                     std::string reason);

/// For a fault of their network.
[[nodiscard]] EventWatch watch_messages(const RunningSystem::Hosts& hosts, const std::string& name);

/// For a fault of their clocks.
[[nodiscard]] EventWatch watch_clocks(const RunningSystem::Hosts& hosts, const std::string& name);

/// For a fault that stops them. It needs a running host that has a part in the system.
[[nodiscard]] EventWatch watch_stop(const RunningSystem::Hosts& hosts, const std::string& name);

/// For a partition, in one of its regions.
[[nodiscard]] EventWatch watch_blocked(Region& region);

}  // namespace napkin
