#pragma once

#include <set>
#include <string>

#include "sim/model/traffic.h"

namespace napkin {

/// The components and the users' operations that cannot notice what happens at `component`: no
/// request meets both, and they share no other component and no machine with such a request.
[[nodiscard]] std::set<std::string> names_apart_from(const Traffic& traffic,
                                                     const std::string& component);

}  // namespace napkin
