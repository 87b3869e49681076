// The trials of the cases of `plan --survive`, at a lower load and at the full one.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "planning/faults/survival.h"

namespace napkin::planning {

/// The trials of one failure, on a branch of `faults`.
using CaseJudge = std::function<Survival(FaultTrials& faults, const FailureCase& failure)>;

/// Simulates a failure at the full load; without a `manner`, in both. An uncertain input makes the
/// verdict inconclusive if one of its ends changes it.
[[nodiscard]] CaseJudge at_full_load(const Trials& trials,
                                     bool confirms,
                                     std::optional<HostFault> manner = {});

/// Ranks a failure. `light` comes from `trials_for_ranking`.
[[nodiscard]] Survival at_lower_load(FaultTrials& light, const FailureCase& failure);

/// The result of an `equal` case, under the name of `failure`.
[[nodiscard]] Survival as_for(const FailureCase& failure, Survival equal);

/// The answer so far, which rests on these `runs`.
[[nodiscard]] Guess answer_about(const FailureCase& failure, Verdict verdict, so_far::Runs runs);

/// Gives the worst of the ranked cases the full load. If they pass, so do the others of their
/// group. After a miss the answer is certain, so each group has only its worst case for sure.
void test_at_full_load(Trials& trials,
                       const FaultTrials& faults,
                       bool confirms,
                       SurvivalReport& report);

}  // namespace napkin::planning
