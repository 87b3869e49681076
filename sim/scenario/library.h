// Client libraries, such as ioredis. Each is a file in models/libraries, in the form of a product.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/product.h"
#include "sim/yaml/diagnostic.h"

namespace napkin {

/// The build generates this function.
[[nodiscard]] std::vector<EmbeddedFile> library_files();

/// In alphabetical order. `structures` has the kinds that each one can call.
[[nodiscard]] const std::vector<Product>& libraries();

/// The one that `client.like` of a component names; null without a fitting one.
[[nodiscard]] const Product* library_of(const Node& component);

/// Reports a `client.like` that is unknown, of another kind, or in the section of a call.
void check_library(const Node& component, Diagnostics& diagnostics);

/// The product of a component, with the values of its library in place of those of its usual
/// client.
[[nodiscard]] Product product_with_library(const Node& component);

}  // namespace napkin
