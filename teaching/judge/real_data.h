#pragma once

#include <string>
#include <vector>

#include "planning/cost/fleet_cost.h"
#include "sim/model/traffic.h"
#include "sim/stats/run_result.h"
#include "teaching/questions/design_facts.h"

namespace napkin::planning {

/// A store after all years of the story.
struct RealStore {
  std::string component;
  double share = 0;  ///< of the story's records, which it still has
  double bytes = 0;  ///< of all its copies
  std::int64_t servers = 1;
  std::optional<double> length{};  ///< of its lists, if these drop records

  [[nodiscard]] double bytes_each() const { return bytes / static_cast<double>(servers); }
};

/// The stores that get records in a run without faults, the fullest first. Empty if the story has
/// no data.
[[nodiscard]] std::vector<RealStore> real_stores(const SystemModel& fleet,
                                                 const questions::Question& question,
                                                 const RunResult& healthy);

/// The same without a run: each store that a step writes to gets all records.
[[nodiscard]] std::vector<RealStore> real_stores(const SystemModel& fleet,
                                                 const questions::Question& question,
                                                 const Traffic& traffic);

/// The machines of a design, without the components of its question.
[[nodiscard]] FleetCost cost_of_design(const ScenarioPlan& fleet,
                                       const questions::Question& question,
                                       const PriceBook& prices);

[[nodiscard]] MachineCost cost_of_disks(const RealStore& store, const PriceBook& prices);

/// True if the stores together have all records.
[[nodiscard]] bool keep_all(const std::vector<RealStore>& stores);

}  // namespace napkin::planning
