// A capacity that a table of cases expects.
#include <cmath>
#include <string>

#include <fmt/format.h>

#include "planning/capacity/capacity.h"
#include "sim/measure/measure_table.h"

namespace napkin::planning {

ClaimResult capacity_claim(const std::string& name,
                           const ExpectedCapacity& expected,
                           const Capacity& found) {
  ClaimResult claim{.says = name,
                    .measure = "capacity(" + expected.parameter + ")",
                    .claimed = expected.value.value,
                    .tolerance = expected.within,
                    .unit = unit_of(expected.value.kind)};
  if (!found.load || !found.highest) {
    claim.reason = "no limit was found";
    return claim;
  }
  claim.value = found.load;
  if (found.lowest) {
    claim.lowest = found.lowest;
    claim.highest = found.highest;
  }
  const double error = *claim.value / claim.claimed - 1;
  const bool is_near = std::abs(error) <= expected.within;
  claim.verdict = is_near ? ClaimVerdict::kConfirmed : ClaimVerdict::kRefuted;
  claim.reason = is_near ? ""
                         : fmt::format("{:.3g}% {} the claimed value",
                                       100 * std::abs(error),
                                       error < 0 ? "below" : "above");
  return claim;
}

}  // namespace napkin::planning
