#pragma once

#include <cstdint>  // int64_t
#include <map>
#include <string>  // string
#include <string_view>
#include <vector>  // vector

#include "planning/cost/price_book.h"
#include "sim/model/later_fleet.h"
#include "sim/model/system_model.h"
#include "sim/scenario/product.h"

namespace napkin {

/// The hours of a month, as cloud providers count them.
inline constexpr double kHoursPerMonth = 730;

/// Computers of a scenario that are paid by the hour.
struct MachineCost {
  std::string name;             ///< the component, or the entry of `machines`
  std::int64_t count = 0;       ///< number of machines
  std::string type;             ///< "m7g.large"; empty if the scenario gives the price
  double dollars_per_hour = 0;  ///< for each of them
  std::string date{};           ///< of the list price: "2026-07-20"

  [[nodiscard]] double dollars_per_month() const {
    return static_cast<double>(count) * dollars_per_hour * kHoursPerMonth;
  }
};

/// The cost of the servers of a scenario at list prices. A component without a machine is placed on
/// the smallest general-purpose machines with as many physical cores as the component has, or
/// on those of the managed product that its `like` names.
struct FleetCost {
  std::vector<MachineCost> machines{};
  std::vector<std::string> without_price{};  ///< components and machines

  [[nodiscard]] double dollars_per_month() const;
};

/// More servers each need less memory, so `after` may have a cheaper type. But the existing
/// machines stay, and new ones match them. Returns the dollars that this adds to a month of
/// `after`.
[[nodiscard]] double cost_of_kept_types(const FleetCost& before, const FleetCost& after);

[[nodiscard]] FleetCost fleet_cost(const ScenarioPlan& plan,
                                   const PriceBook& prices = {},
                                   const FleetSizes& sizes = {});

}  // namespace napkin
