#pragma once

#include <string>

namespace napkin::reports {

/// A hit ratio with the digits that show its misses: "62%", "99.4%", "99.97%".
[[nodiscard]] std::string hit_percent(double ratio);

}  // namespace napkin::reports
