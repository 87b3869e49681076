// Which resources wait for which others.
#pragma once

#include <set>
#include <string>

#include "sim/compile/plan_scenario.h"
#include "sim/stats/phases.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// A resource of a result, with its busy share at the time in question.
struct LoadedResource {
  const ComponentResult* component = nullptr;
  const InstanceResult* instance = nullptr;
  const ResourceResult* resource = nullptr;
  double level = 0;
  const Overload* overload = nullptr;
};

/// Adds the components that `name` calls, directly or through others.
void add_callees(const RunResult& result, const std::string& name, std::set<std::string>& reached);

/// The components that the holders of a pool, a slot or a worker call, directly or through others.
[[nodiscard]] std::set<std::string> components_behind(const RunResult& result,
                                                      const LoadedResource& held);

/// True if the holders of `held` may wait for `other`.
[[nodiscard]] bool waits_for(const ScenarioPlan& plan,
                             const RunResult& result,
                             const LoadedResource& held,
                             const LoadedResource& other);

/// The time for which requests have held a resource and waited for it, at all instances, divided by
/// the length of the phase.
struct ResourceUsers {
  double holding = 0;
  double waiting = 0;
};

[[nodiscard]] ResourceUsers users_of(const LoadedResource& one, Phase phase);

/// The other components in which the holders of `held` have spent most of their time in `phase`, by
/// the recorded times of calls.
[[nodiscard]] std::set<std::string> components_awaited(const RunResult& result,
                                                       const LoadedResource& held,
                                                       Phase phase);

/// As waits_for, but a resource of a callee must belong to one of `awaited`.
[[nodiscard]] bool has_waited_for(const ScenarioPlan& plan,
                                  const RunResult& result,
                                  const LoadedResource& held,
                                  const LoadedResource& other,
                                  const std::set<std::string>& awaited);

}  // namespace napkin
