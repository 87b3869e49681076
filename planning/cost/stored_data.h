// Where the data of `planning.data` lies: its copies, its shards, and the room for it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/spec/planning_keys.h"

namespace napkin::planning {

/// An entry of `planning.data`, at one component. The plan must outlive it.
struct StoredData {
  const ScenarioPlan::Part* part = nullptr;
  DataKeys keys;
  double bytes = 0;            ///< of one copy
  std::optional<double> room;  ///< of each instance; nothing: no limit
  std::int64_t instances = 1;
  std::int64_t copies = 1;

  /// "rows (disk space)" or "cache (memory)".
  [[nodiscard]] std::string name() const;

  /// The used share of the room, if all instances have equal parts; 0 without a limit.
  [[nodiscard]] double level() const;
};

/// How much the data has grown until a month.
struct DataGrowth {
  double load = 1;         ///< of this month, as a multiple of today's load
  double load_months = 0;  ///< the sum of these multiples from month 1 to this month
};

/// A component in several regions or groups has all the data in each of them.
[[nodiscard]] std::vector<StoredData> stored_data(const ScenarioPlan& plan,
                                                  const DataGrowth& growth = {});

}  // namespace napkin::planning
