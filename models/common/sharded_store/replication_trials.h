#pragma once

#include <string>  // string
#include <vector>  // vector

#include "models/common/replication/replication_keys.h"
#include "sim/component/trials.h"

namespace napkin::components {

/// The keys that random trials may use for a replicated store.
[[nodiscard]] std::vector<TrialChoice> replication_trials();

/// The faults that a replicated store survives, and its `promises` in spite of them.
[[nodiscard]] std::vector<Tolerance> tolerances_of(const ReplicationKeys& replication,
                                                   const std::vector<std::string>& promises);

}  // namespace napkin::components
