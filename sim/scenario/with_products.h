#pragma once

#include <vector>

#include "sim/scenario/product.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

/// The component with the values of the product wherever it has none of its own. `key: null` keeps
/// the product's value out.
[[nodiscard]] Node with_product(const Node& component, const Product& product);

/// The scenario, in which each component with `like` has the values of its product. Reports unknown
/// products and those of another kind.
[[nodiscard]] Node with_products(const Node& root, Diagnostics& diagnostics);

/// The node without the values of a product at which one of the mistakes was found.
[[nodiscard]] Node without_refused_values(const Node& node,
                                          const std::vector<Diagnostic>& mistakes);

}  // namespace napkin
