#pragma once

#include <cstdint>      // int64_t
#include <optional>     // optional
#include <string>       // string
#include <string_view>  // string_view
#include <vector>       // vector

#include "sim/scenario/setting.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Reads `1/4` and returns 4. Nothing for another text.
[[nodiscard]] std::optional<std::int64_t> read_slice(std::string_view text);

/// The overrides that reduce a system to one of `parts` equal parts: a part of the users on a part
/// of the instances, such as a quarter of the shards with a quarter of the rows. Each instance has
/// the load that it has in the whole system. Machines and the bandwidth of links are divided too.
///
/// Every number of instances must be divisible; otherwise reports the possible parts.
[[nodiscard]] std::vector<Setting> slice_settings(const ScenarioPlan& plan,
                                                  std::int64_t parts,
                                                  Diagnostics& diagnostics);

/// The overrides that remove the events and objectives in which reading the slice found mistakes:
/// they are about instances outside of it. Adds them to `left_out` as text.
[[nodiscard]] std::vector<Setting> settings_without(const ScenarioPlan& slice,
                                                    const Diagnostics& mistakes,
                                                    std::vector<std::string>& left_out);

/// The keys that are so popular that their instances limit the system. A slice divides the load of
/// such a key, although the whole system cannot. Requires: the plan of the whole system.
[[nodiscard]] std::vector<Diagnostic> popular_keys(const ScenarioPlan& whole);

/// Services with fewer instances than a balancer needs to find an idle one as often as in the whole
/// system: "api has 10 instances in this slice, ...".
[[nodiscard]] std::vector<std::string> small_fleets(const ScenarioPlan& slice);

}  // namespace napkin
