#pragma once

#include "import/traces/model.h"

namespace napkin::traced {

/// Splits the own time of each shape into work and waiting, by the CPU seconds of its component.
///
/// Spans contain the time that requests waited for a core. The simulation adds that time again, so
/// an estimate of it is taken out of the waiting. Throws ScenarioError if a component has used more
/// CPU time than its cores allow.
void split_own_times(const Requests& requests, const Facts& facts, Model& model);

}  // namespace napkin::traced
