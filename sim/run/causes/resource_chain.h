// Which resources wait for which others.
#pragma once

#include <set>
#include <string>

#include "sim/compile/plan_scenario.h"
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

}  // namespace napkin
