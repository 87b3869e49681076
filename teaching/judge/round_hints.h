#pragma once

// Hints belong to flaws, and one flaw may lose several rounds.

#include "teaching/judge/judge.h"

namespace napkin::planning {

/// The measure of the objective that has lost a round, without its window; empty if none has.
[[nodiscard]] std::string failed_check(const JudgedRound& round);

[[nodiscard]] std::string check_name(const MeasureName& measure);

/// Gives a round its hints, its sentence and the name of its flaw. `first` is the index of the
/// first round that shows this flaw.
void explain_flaw(const ScenarioPlan& design,
                  const questions::Question& question,
                  std::size_t first,
                  JudgedRound& round);

/// Rounds have one flaw only if they have one cure. So this renames the flaw of a round in which a
/// further resource is full, and sets `more_needed` of the others.
void compare_cures(const questions::Question& question, std::vector<JudgedRound>& rounds);

}  // namespace napkin::planning
