#pragma once

#include <filesystem>
#include <vector>

#include "import/traces/facts.h"

namespace napkin::traced {

/// Adds the facts in answers of Prometheus. Their series form one table by namespace, workload and
/// container, so that a sidecar or a neighbour never counts for a component. Throws ScenarioError.
void add_metrics(const std::vector<std::filesystem::path>& files,
                 const Requests& requests,
                 Facts& facts);

}  // namespace napkin::traced
