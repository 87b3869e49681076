// Where the data of `planning.data` lies: its copies, its shards, and the room for it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/spec/planning_keys.h"

namespace napkin::planning {

/// The written value of a key of a component, else its default; empty if it has neither.
[[nodiscard]] std::string key_text(const ScenarioPlan::Part& part, std::string_view key);

[[nodiscard]] std::int64_t instances_in(const ScenarioPlan::Part& part);

/// The number of instances that hold each piece of the component's data.
[[nodiscard]] std::int64_t copies_in(const ScenarioPlan::Part& part);

/// True for a database.
[[nodiscard]] bool has_storage_engine(const ScenarioPlan::Part& part);

/// An entry of `planning.data`, at one component. The plan must outlive it.
struct StoredData {
  const ScenarioPlan::Part* part = nullptr;
  DataKeys keys;
  double bytes = 0;            ///< of one copy
  std::optional<double> room;  ///< of each instance; nothing: no limit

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
