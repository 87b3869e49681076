#pragma once

#include <vector>

#include "sim/scenario/with_products.h"

namespace napkin {

/// Names the times of a product that give way to the defaults of its kind, because of `mistakes`.
void warn_of_replaced_times(const Node& component,
                            const std::vector<Diagnostic>& mistakes,
                            Diagnostics& diagnostics);

}  // namespace napkin
