// Reads a component along the declaration of its kind, and takes the keys that have a role. So the
// facts include defaults, and the values of a product.
#pragma once

#include "sim/model/component_model.h"

namespace napkin {

/// Requires: `model` has its part and its key. `parts` is the index of `plan`.
void add_declared_facts(const ScenarioPlan& plan, const PartIndex& parts, ComponentModel& model);

}  // namespace napkin
