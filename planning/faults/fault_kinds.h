// The faults that may happen in a month, and how often they do.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/spec/fault.h"
#include "sim/spec/planning_keys.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// Equal instances that fail independently of each other: the servers of a service, the primaries
/// or the replicas of a store, or one zone.
struct FaultKind {
  std::string name;       ///< "web", "rows (primary)", "eu.zone[1]"
  std::string component;  ///< empty for a zone or a region
  /// The busiest instance, which stands for all. Then another one that could replace it, if any.
  std::vector<std::string> addresses;
  double count = 1;
  double shards = 1;  ///< instances of different shards do not replace each other
  /// The mean load of the instances, as a share of the load of the busiest one.
  double weight = 1;
  FaultKeys keys{};
  bool is_default = false;  ///< the scenario gives no rate
  /// For a random fault of the timeline, its action at each of the addresses. Else empty.
  std::vector<std::string> actions{};
  bool is_moment = false;

  /// The fault of the address with this index. A fault of the timeline keeps its own manner.
  [[nodiscard]] Fault fault_at(std::size_t index, HostFault manner, Time at, Duration length) const;

  /// Of one instance.
  [[nodiscard]] double faults_per_second() const { return 1 / to_seconds(keys.mtbf + keys.mttr); }

  [[nodiscard]] double share_down() const { return to_seconds(keys.mttr) * faults_per_second(); }
};

/// Those of `planning.faults`, the random faults of the timeline, and defaults for the rest. Leaves
/// out the parts that never fail.
[[nodiscard]] std::vector<FaultKind> fault_kinds(const ScenarioPlan& plan,
                                                 const RunResult& healthy);

/// Two faults at the same time.
struct FaultPair {
  std::size_t one = 0;  ///< indices of the kinds
  std::size_t other = 0;
  double count = 0;       ///< pairs of instances
  double share_down = 0;  ///< the time in which both instances of such a pair are down
};

/// All pairs whose damage may exceed that of their single faults. Those within a component come
/// first, then the most probable ones.
[[nodiscard]] std::vector<FaultPair> fault_pairs(const std::vector<FaultKind>& kinds);

}  // namespace napkin::planning
