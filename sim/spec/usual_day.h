#pragma once

#include <array>

namespace napkin {

/// The daily pattern of a typical public service, from midnight: quiet at four, a plateau during
/// working hours, a peak at nine in the evening.
inline constexpr std::array<double, 24> kUsualDay = {45, 30, 20, 14, 12, 15,  24, 38,
                                                     52, 62, 68, 72, 76, 74,  72, 72,
                                                     74, 78, 84, 92, 98, 100, 88, 66};

}  // namespace napkin
