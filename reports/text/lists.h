#pragma once

#include <string>
#include <vector>

namespace napkin::reports {

/// "a, b and c". `last` stands before the last item.
[[nodiscard]] std::string listed(const std::vector<std::string>& items,
                                 const std::string& last = "and");

}  // namespace napkin::reports
