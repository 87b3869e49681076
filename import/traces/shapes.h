#pragma once

#include "import/traces/model.h"

namespace napkin::traced {

/// Finds the shapes of an operation with their own times, and the failures that it tolerates.
/// Requires: the model has its operations, their timeouts, and the network.
void find_shapes(const Requests& requests,
                 const Facts& facts,
                 const Model& model,
                 Operation& operation);

}  // namespace napkin::traced
