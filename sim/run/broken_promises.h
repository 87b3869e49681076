// A promise about data must not pass only because no objective has looked at it.
#pragma once

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Says why an objective on `violations` has no value. Requires: the objectives have verdicts.
void explain_unjudged_histories(const ScenarioPlan& plan, RunResult& result);

/// Adds to the notice of each checker the wrong answers that no objective or claim is about.
/// `assess` makes a finding of them. A measure of one kind of wrong answer allows no other kind.
void note_unexpected_answers(const ScenarioPlan& plan, RunResult& result);

}  // namespace napkin
