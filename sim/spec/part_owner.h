// Components that are not part of the design: the devices of users, the services of providers, and
// test equipment.
//
// Such a component runs like any other. It has no price, is in no zone, is no limit and no single
// point of failure, and pictures leave it out.
#pragma once

#include <cstdint>      // uint8_t
#include <string_view>  // string_view

#include "sim/spec/scenario_plan.h"

namespace napkin {

enum class PartOwner : std::uint8_t { kSystem, kUsers, kTest };

/// The value of `belongs_to`. A provider is treated as test equipment. A watching kind always
/// belongs to the test.
[[nodiscard]] PartOwner owner_of(const ScenarioPlan::Part& part);

/// False for devices and test equipment. The clients that send the load count as part of the
/// system, unless they belong to the test.
[[nodiscard]] bool is_in_system(const ScenarioPlan::Part& part);

/// False outside of the system, and for a part that belongs to the process of another component,
/// such as one route of a proxy.
[[nodiscard]] bool has_own_servers(const ScenarioPlan::Part& part);

/// True for a part of others that does not give its `bandwidth`. It stands for many devices, or for
/// a fleet of unknown size, so no card limits what it receives.
[[nodiscard]] bool receives_freely(const ScenarioPlan::Part& part);

/// Reports an invalid `belongs_to`, and the mistakes that the kind of a watching part finds.
void check_owner(const ScenarioPlan& plan,
                 const ScenarioPlan::Part& part,
                 Diagnostics& diagnostics);

/// Registers a kind that only watches other components. `check` reports the names in a part that
/// do not fit the rest of the scenario.
class WatcherRegistration {
 public:
  using Check = void (*)(const ScenarioPlan&, const ScenarioPlan::Part&, Diagnostics&);

  WatcherRegistration(std::string_view kind, Check check);
};

}  // namespace napkin
