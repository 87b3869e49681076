// Stored results may name a value of a station, limiter or record `value(server.inside)`, alone or
// beside its present name `inside(server)`.
#pragma once

#include <string>

namespace napkin::reports {

/// "inside(server)" for "value(server.inside)". Any other name stays as it is.
[[nodiscard]] std::string present_name(const std::string& name);

}  // namespace napkin::reports
