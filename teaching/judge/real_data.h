#pragma once

#include <string>
#include <vector>

#include "planning/cost/bill.h"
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
  double room = 0;                 ///< bytes of a server
  bool is_in_memory = false;       ///< so `room` is the memory of its machine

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

/// Gives each store the room of its servers, and puts the fullest first. `products` is a model of
/// the design that still names its products.
void add_room(const SystemModel& products,
              const FleetCost& cost,
              const questions::RealKeys& real,
              std::vector<RealStore>& stores);

/// The records that a run of this plan makes, as a share of those of the story. Without
/// `data.of`, each request makes one.
[[nodiscard]] double share_of_records(const ScenarioPlan& plan, const questions::RecordKeys& data);

/// The memory of a machine of this component; infinite if it has none.
[[nodiscard]] double memory_of(const FleetCost& cost, const std::string& component);

/// The machines of a design, without the components of its question, and the disks of its stores.
[[nodiscard]] Bill bill_of_design(const ScenarioPlan& fleet,
                                  const questions::Question& question,
                                  const PriceBook& prices,
                                  const std::vector<RealStore>& stores);

/// True if the stores together have all records.
[[nodiscard]] bool keep_all(const std::vector<RealStore>& stores);

}  // namespace napkin::planning
