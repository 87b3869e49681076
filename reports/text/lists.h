#pragma once

#include <string>
#include <vector>

namespace napkin::reports {

/// "a, b and c". `last` stands before the last item.
[[nodiscard]] std::string listed(const std::vector<std::string>& items,
                                 const std::string& last = "and");

/// The word in "3% of view requests": the name of the operation, or "the" if that is `request`.
[[nodiscard]] std::string before_requests(const std::string& operation);

}  // namespace napkin::reports
