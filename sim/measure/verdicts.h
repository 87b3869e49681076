#pragma once

#include <span>    // span
#include <vector>  // vector

#include "sim/measure/claim.h"
#include "sim/measure/expectation.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The file name without its folder, so that the result does not depend on the folder.
[[nodiscard]] SourcePosition position_of(const Mark& mark);

/// Judges each expectation by the evidence of the replications and adds the verdicts to `result`.
void judge_expectations(const std::vector<Expectation>& expectations,
                        std::span<const RunResult> replications,
                        RunResult& result,
                        double confidence = 0.95);

/// The value that an objective would judge in one run; nothing without samples.
[[nodiscard]] std::optional<double> value_in(const RunResult& replication,
                                             const Expectation& expectation);

/// Sets `spread` of the verdicts that `judge_expectations` has added to `result`.
void add_spreads(const std::vector<Expectation>& expectations,
                 std::span<const RunResult> replications,
                 RunResult& result);

/// Judges claims as `judge_expectations` judges expectations.
void judge_claims(const std::vector<Claim>& claims,
                  std::span<const RunResult> replications,
                  RunResult& result);

}  // namespace napkin
