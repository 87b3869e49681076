// The reasons for which a configuration needs no run.
#pragma once

#include <optional>
#include <string>
#include <variant>

#include "planning/calculated_load.h"
#include "planning/cost/stored_data.h"
#include "planning/faults/conditions.h"
#include "sim/model/system_model.h"

namespace napkin::planning {

struct BusyCores {
  std::string name;
  double busy = 0;
  bool is_after_loss = false;

  friend bool operator==(const BusyCores&, const BusyCores&) = default;
};

struct FullDisk {
  std::string name;
  double needed_bytes = 0;  ///< on each instance
  double room_bytes = 0;

  friend bool operator==(const FullDisk&, const FullDisk&) = default;
};

struct FixedByProduct {
  std::string product;
  std::string key;
  std::string value;

  friend bool operator==(const FixedByProduct&, const FixedByProduct&) = default;
};

/// `planning.vary` allows only fleets that are smaller than the present one.
struct NoLargerFleet {
  friend bool operator==(const NoLargerFleet&, const NoLargerFleet&) = default;
};

using Exclusion = std::variant<CalculatedLoad, BusyCores, FullDisk, FixedByProduct, NoLargerFleet>;

/// Why the cores are too few by arithmetic, also after a failure; nothing if they may be enough.
/// `must_be_certain` also rules out cores that are too busy for a run to confirm the load.
[[nodiscard]] std::optional<Exclusion> lack_of_cores(const ScenarioPlan& plan,
                                                     const SurvivalTest& survival,
                                                     bool must_be_certain);

/// Why the data does not fit into its room with the reserve; nothing if it fits.
[[nodiscard]] std::optional<Exclusion> lack_of_room(const ScenarioPlan& plan,
                                                    const DataGrowth& growth,
                                                    double reserve);

/// True if no component of `plan` has fewer instances, fewer shards or smaller disks than before.
/// With `only_data`, fleets without data may be smaller.
[[nodiscard]] bool is_extension(const ScenarioPlan& plan,
                                const ScenarioPlan& before,
                                bool only_data = false);

/// A value that differs from the one that a product of `written` fixes, if there is one.
[[nodiscard]] std::optional<Exclusion> changed_fixed_value(const ScenarioPlan& plan,
                                                           const SystemModel& written);

}  // namespace napkin::planning
