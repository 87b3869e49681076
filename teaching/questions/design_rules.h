// The limits of an answer: the keys that belong to its question, and the calls that it may make.
#pragma once

#include "sim/spec/scenario_plan.h"
#include "teaching/questions/question.h"

namespace napkin::questions {

/// A component of an answer with the keys that the question sets for its kind. Reports a kind or a
/// key that the question does not allow.
[[nodiscard]] Node with_rules(const Node& component,
                              const Question& question,
                              Diagnostics& diagnostics);

/// True if the part is one of the answer, and not of the question.
[[nodiscard]] bool is_in_design(const ScenarioPlan::Part& part, const Question& question);

/// Reports calls that the question does not offer, names that would change the measures of its
/// objectives, and a design that is too large to judge. Requires: the plan has no mistakes.
void check_design(const ScenarioPlan& plan, const Question& question, Diagnostics& diagnostics);

}  // namespace napkin::questions
