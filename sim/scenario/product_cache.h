#pragma once

#include <string_view>
#include <vector>

#include "sim/scenario/product.h"

namespace napkin {

/// Reads only this product or library, and only once, because all of them take longer than a short
/// run. Null if there is none. Requires: `files` lives as long as the program.
[[nodiscard]] const Product* find_product_in(const std::vector<EmbeddedFile>& files,
                                             std::string_view name);

}  // namespace napkin
