// The phrases by which other parts of napkin recognise a warning of a component.
#pragma once

#include <string_view>

namespace napkin {

/// Follows the name of a store whose failover lacks a majority.
inline constexpr std::string_view kNoMajority =
    "could not fail over, because that needs the votes of";

/// Ends the assumption of a failover by a provider.
inline constexpr std::string_view kProviderOutlives =
    "the control plane of its provider outlives each zone and region";

}  // namespace napkin
