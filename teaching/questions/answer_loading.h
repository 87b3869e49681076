// Lets the loader of scenarios read the answer to a question.
#pragma once

#include "sim/compile/load_request.h"
#include "teaching/questions/answer.h"

namespace napkin::questions {

/// An answer stands for the first round of its question, and settings may change everything. A
/// scenario stays as it is.
[[nodiscard]] TreeRewrite as_first_round();

/// The file is judged as an answer in this round. Settings may change only the seed and budgets.
[[nodiscard]] TreeRewrite as_answer_in(RoundRequest round);

}  // namespace napkin::questions
