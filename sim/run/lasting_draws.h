// Draws that hold for a whole run. The differences within one run cannot show their effect.
#pragma once

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Notes the periodic limits whose phase can decide the result of a run.
void note_drawn_phases(const ScenarioPlan& plan, Notices& notices);

/// Keeps the notices of the draws that its intervals do not cover, and adds an assumption.
void name_lasting_draws(const ScenarioPlan& plan, RunResult& result);

}  // namespace napkin
