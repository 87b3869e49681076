#pragma once

#include <functional>
#include <vector>

#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

using MistakesIn = std::function<std::vector<Diagnostic>(const Node&)>;

/// Leaves out each written key that is out of bounds only because of a side effect of a setting,
/// with a warning. Releases that ignored the setting accepted the key. `mistakes_in` reads a
/// component.
[[nodiscard]] Node without_displaced_keys(const Node& component,
                                          const std::vector<Diagnostic>& mistakes,
                                          const MistakesIn& mistakes_in,
                                          Diagnostics& diagnostics);

}  // namespace napkin
