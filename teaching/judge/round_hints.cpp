#include "teaching/judge/round_hints.h"

#include <algorithm>

#include "sim/base/ranges.h"
#include "teaching/questions/design_facts.h"
#include "teaching/questions/design_rules.h"

namespace napkin::planning {

std::string check_name(const MeasureName& measure) {
  return measure.function + "(" + measure.target + ")";
}

std::string failed_check(const JudgedRound& round) {
  const bool has_one =
      round.verdict == Verdict::kMissed &&
      (round.flaw == RoundFlaw::kObjective || round.flaw == RoundFlaw::kWrongAnswers ||
       round.flaw == RoundFlaw::kUnmeasured);
  return has_one ? check_name(round.result->expectations.at(round.objective).measure) : "";
}

void explain_flaw(const ScenarioPlan& design,
                  const questions::Question& question,
                  std::size_t first,
                  JudgedRound& round) {
  const auto& [name, keys] = question.rounds[first];
  const auto missing = [&](const std::vector<std::string>& all) {
    return questions::missing_in(design, all, question);
  };
  const std::string failed = failed_check(round);
  // A checker also counts each sort of wrong answer.
  const auto is_shown = [&](const std::string& measure) {
    const NamedValue* const sort =
        failed.starts_with("wrong_answers(") && measure.ends_with(failed.substr(failed.find('(')))
            ? find_in(round.result->values, measure, &NamedValue::name)
            : nullptr;
    return measure == failed || (sort != nullptr && sort->value > 0);
  };
  round.missing = missing(keys.teaches);
  round.hints =
      keys.teaches.empty() || !round.missing.empty() ? keys.hints : std::vector<std::string>();
  for (const auto& [check_key, check] : question.checks) {
    // A check that knows only the round guesses the flaw, whereas the step is proven.
    const bool is_guess = round.step && !check.rounds.empty() && check.teaches.empty();
    if (std::ranges::any_of(check.of, is_shown) && !is_guess &&
        (check.rounds.empty() || find_in(check.rounds, name) != nullptr) &&
        missing(check.with).empty() && (check.teaches.empty() || !missing(check.teaches).empty())) {
      round.says = round.flaw == RoundFlaw::kUnmeasured ? "" : check.says;
      round.hints = check.hints.empty() ? round.hints : check.hints;
      round.missing = check.hints.empty() ? round.missing : missing(check.teaches);
      break;
    }
  }
  const Cause* const cause =
      round.result
          ? find_in(round.result->causes, std::optional(round.objective), &Cause::objective)
          : nullptr;
  round.hints = questions::hints_for(
      design.find_part(cause != nullptr && !cause->component.empty() ? cause->component
                                                                     : round.view),
      round.hints);
  std::erase_if(round.hints, [&](const std::string& hint) {
    return questions::introduces_known_kind(hint, design, question);
  });
  const ScenarioPlan::Part* const origin =
      cause == nullptr ? nullptr : design.find_part(cause->component);
  round.blames_tester = origin != nullptr && !questions::is_in_design(*origin, question);
  if (round.verdict != Verdict::kMissed) {
    return;
  }
  if (round.flaw == RoundFlaw::kRealLoad) {
    round.flaw_name = round.loads.front().component + "." + round.loads.front().resource;
  } else if (round.result && !round.result->overloads.empty() && round.result->timeline.empty()) {
    round.flaw_name =
        round.result->overloads.front().component + "." + round.result->overloads.front().resource;
  } else if (!failed.empty()) {
    round.flaw_name = failed + (keys.lose && !keys.lose->length ? " after a loss" : " in " + name);
  }
}

void compare_cures(const questions::Question& question, std::vector<JudgedRound>& rounds) {
  const auto times_of = [&question](const JudgedRound& round) {
    return find_in(
               question.rounds, round.name, &questions::Named<questions::Round>::value_type::first)
        ->second.times;
  };
  for (JudgedRound& round : rounds) {
    const JudgedRound& first = *find_in(rounds, round.flaw_name, &JudgedRound::flaw_name);
    if (round.flaw_name.empty() || &first == &round) {
      continue;
    }
    if (round.flaw != RoundFlaw::kRealLoad || first.flaw != RoundFlaw::kRealLoad) {
      // The short runs of two such rounds are alike, but stand for different loads.
      round.more_needed =
          times_of(round) && times_of(first) ? *times_of(round) / *times_of(first) : 1;
      continue;
    }
    for (const RealLoad& load : round.loads) {
      const auto same = std::ranges::find_if(first.loads, [&load](const RealLoad& one) {
        return one.component == load.component && one.resource == load.resource;
      });
      const double before = same == first.loads.end() ? 0 : same->busy / first.busy_max;
      if (load.busy > round.busy_max && before <= 1) {
        round.flaw_name += " in " + round.name;
        break;
      }
      if (load.busy > round.busy_max) {
        round.more_needed = std::max(round.more_needed, load.busy / round.busy_max / before);
      }
    }
  }
}

}  // namespace napkin::planning
