// The sentences that tell a reviewer what has changed, and why a row has failed.
#pragma once

#include <string>
#include <vector>

#include "planning/cost/bill.h"
#include "reports/planning/gate_report.h"
#include "sim/yaml/node.h"

namespace napkin::cli {

/// Such as "cache.capacity from 2k to 200". Descriptions and parameters are left out.
[[nodiscard]] std::vector<std::string> changes_in_words(const Node& before, const Node& after);

/// The cause of the first objective that is newly missed, or else where the first failed latency
/// has grown most. May be empty. `own` is the run of the newer version in its own test.
[[nodiscard]] std::string cause_of_regression(const std::vector<reports::GateRow>& rows,
                                              const RunResult& before,
                                              const RunResult& after,
                                              const RunResult& own);

/// The components whose part of the bill differs, the largest change first.
[[nodiscard]] std::vector<reports::CostChange> cost_changes(const planning::Bill& before,
                                                            const planning::Bill& after);

}  // namespace napkin::cli
