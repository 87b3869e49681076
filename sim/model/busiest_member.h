// The member of a store that its placement gives the most work.
#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // int64_t
#include <optional>

#include "sim/model/forecast.h"
#include "sim/model/key_flows.h"

namespace napkin {

/// The members of a store in a region that has its own copies of all keys.
struct RegionOfCopies {
  std::size_t region = 0;
  std::int64_t copies = 1;
};

/// The work of the busiest member among the servers `all`, as a multiple of the mean. With `only`,
/// both are those of one region. Requires: the profile has `key_shares`.
[[nodiscard]] Frequency busiest_member(const Traffic& traffic,
                                       const KeyFlows& flows,
                                       const ForecastLoad& all,
                                       const std::optional<RegionOfCopies>& only = std::nullopt);

/// The largest share of the keys that a member of a store has, as a multiple of the mean; 1 if the
/// profile has no `key_shares`.
[[nodiscard]] double largest_key_share(const Traffic& traffic, const ScenarioPlan::Part& part);

}  // namespace napkin
