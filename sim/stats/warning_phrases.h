// The phrases by which other parts of napkin recognise a warning of a component.
#pragma once

#include <string_view>

namespace napkin {

/// Follows the name of a store whose failover lacks a majority.
inline constexpr std::string_view kNoMajority =
    "could not fail over, because that needs the votes of";

}  // namespace napkin
