#include "teaching/questions/answer_loading.h"

#include <utility>

#include "teaching/questions/design_rules.h"
#include "teaching/questions/design_variants.h"

namespace napkin::questions {

namespace {

PlanCheck join_with_round(Node& root,
                          RoundRequest round,
                          Overrides overrides,
                          Diagnostics& diagnostics) {
  try {
    round.question = round.question ? round.question : question_of(root, diagnostics);
    root = round.question && diagnostics.empty() ? scenario_of(root, round, overrides, diagnostics)
                                                 : Node();
  } catch (const TooManyMistakes&) {
    root = Node();
  }
  if (!round.question) {
    return nullptr;
  }
  return [round, overrides, mark = root ? root.mark() : Mark{}](ScenarioPlan& plan,
                                                                Diagnostics& mistakes) {
    check_design(plan, *round.question, mistakes);
    if (overrides == Overrides::kAll && mistakes.empty()) {
      plan.warnings.push_back(
          {mark,
           1,
           round.question->real
               ? "this answer runs only the first round of its question, with a part of its load "
                 "and fleet; napkin judge runs all"
               : "this answer runs only the first round of its question; napkin judge runs all",
           {}});
    }
    return changes_for_round(plan, round);
  };
}

}  // namespace

TreeRewrite as_first_round() {
  return [](Node& root, Diagnostics& diagnostics) {
    const bool is_answer = root.find("answers") != nullptr || root.find("entry") != nullptr ||
                           root.find("edition") != nullptr || is_question(root);
    return is_answer ? join_with_round(root, {}, Overrides::kAll, diagnostics) : nullptr;
  };
}

TreeRewrite as_answer_in(RoundRequest round) {
  return [round = std::move(round)](Node& root, Diagnostics& diagnostics) {
    return join_with_round(root, round, Overrides::kOnlySeedAndBudgets, diagnostics);
  };
}

}  // namespace napkin::questions
