// A managed product has a node in each zone.
#pragma once

#include "sim/yaml/node.h"

namespace napkin {

/// A component of the scenario `root`, with as many servers as its region has zones, if its product
/// says so. Requires: it has the values of its product.
[[nodiscard]] Node with_node_in_each_zone(const Node& root, const Node& component);

}  // namespace napkin
