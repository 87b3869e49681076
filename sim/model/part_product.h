#pragma once

#include "sim/scenario/library.h"
#include "sim/scenario/product.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {
/// The product that the key `like` names. Without that key it is null, and no product is read.
[[nodiscard]] inline const Product* product_of(const ScenarioPlan::Part& part) {
  const Node like = part.node.at("like");
  return like ? find_product(like.text()) : nullptr;
}

/// The same for `client.like`.
[[nodiscard]] inline const Product* library_of(const ScenarioPlan::Part& part) {
  return library_of(part.node);
}

}  // namespace napkin
