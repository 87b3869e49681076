// The memory and the disk space that data and open connections need. No run uses them up, so this
// arithmetic compares them with the machines.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/model/system_model.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Bytes on each instance of a component, if all instances have equal parts.
struct SpaceNeed {
  double connections = 0;
  double data = 0;
  bool is_in_memory = false;     ///< of the data
  std::optional<double> room{};  ///< for the data, if `planning.data` states it
  double buffers = 0;            ///< the caches, pools and limits that the scenario sizes
  bool evicts = false;           ///< it is meant to keep only a part of the data in memory

  [[nodiscard]] double memory() const;
};

/// By the index of the part.
[[nodiscard]] std::vector<SpaceNeed> space_needs(const ScenarioPlan& plan,
                                                 const SystemModel& model);

struct MemoryLack {
  std::string machine;  ///< the component, if it has no machines of the scenario
  double needed = 0;
  double available = 0;
};

/// The first machine of the scenario that cannot hold its instances. Or the first component without
/// one whose data or connections fit into no machine of the price list.
[[nodiscard]] std::optional<MemoryLack> find_memory_lack(const ScenarioPlan& plan);

struct SpaceWarning {
  std::string component;
  std::string text;
  bool is_exceeded = false;  ///< false: the need is only large, or evictions make room
};

/// After a fault, the connections count as the survivors have them.
[[nodiscard]] std::vector<SpaceWarning> space_warnings(const ScenarioPlan& plan,
                                                       const RunResult& result);

}  // namespace napkin
