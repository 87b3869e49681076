#include "reports/teaching/round_result.h"

#include <cmath>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "reports/teaching/round_text.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

ExpectationResult at_most(const std::string& what, double value, double limit, const char* unit) {
  return {.text = fmt::format("{} <= {}", what, with_unit(limit, unit)),
          .value = value,
          .comparison = "<=",
          .limit = limit,
          .unit = unit,
          .verdict = value > limit ? Verdict::kMissed : Verdict::kMet,
          .measure = {.text = what}};
}

/// The busiest resource of each component, and each other one that is too busy.
std::vector<ExpectationResult> load_objectives(const planning::JudgedRound& round, double most) {
  std::vector<ExpectationResult> objectives;
  std::vector<std::string> named;
  for (const planning::RealLoad& load : round.loads) {
    if (load.busy > most || find_in(named, load.component) == nullptr) {
      named.push_back(load.component);
      objectives.push_back(at_most(fmt::format("real {}.{}", load.component, load.resource),
                                   std::ceil(100 * load.busy) / 100,
                                   most,
                                   "ratio"));
    }
  }
  return objectives;
}

}  // namespace

RunResult result_of_round(const planning::DesignVerdict& verdict,
                          const planning::JudgedRound& round) {
  RunResult result = *round.result;
  std::vector<ExpectationResult> rules;
  if (!round.loads.empty()) {
    rules = load_objectives(round, round.busy_max);
    if (result.overloads.empty()) {
      result.bottleneck.reset();
    }
    result.notices.add(
        NoticeCode::kAdvice,
        "",
        "The \"real\" figures are calculated for the size of the story. All others show the run, "
        "which has only a part of that load");
  } else if (round.flaw == planning::RoundFlaw::kRealData && planning::keep_all(verdict.stores)) {
    const planning::RealStore& store = verdict.stores.front();
    rules = {
        at_most("real " + store.component + ".space", store.bytes_each() / store.room, 1, "ratio")};
  }
  result.expectations = joined(std::move(result.expectations), rules);
  if (round.verdict == Verdict::kMissed &&
      find_in(result.expectations, Verdict::kMissed, &ExpectationResult::verdict) == nullptr) {
    result.expectations.push_back(at_most("broken rules of the round", 1, 0, ""));
    result.notices.add(NoticeCode::kRuleOfRound, round.name, round_text(verdict, round));
  }
  return result;
}

}  // namespace napkin::reports
