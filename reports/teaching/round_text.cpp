#include "reports/teaching/round_text.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/judgement.h"
#include "reports/answer.h"
#include "reports/bottleneck_text.h"
#include "reports/cause_text.h"
#include "reports/event_text.h"
#include "reports/teaching/real_size_text.h"
#include "reports/teaching/round_facts.h"
#include "reports/verdicts.h"
#include "reports/victim_story.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/measure/result_queries.h"

namespace napkin::reports {

namespace {

using planning::DesignVerdict;
using planning::JudgedRound;
using planning::RoundFlaw;

std::string budget_text(const DesignVerdict& verdict, const JudgedRound& round) {
  const planning::Bill& bill = verdict.bill;
  if (!bill.without_price.empty()) {
    return fmt::format("The price list has no machine for {}. Use more servers with fewer cores.",
                       fmt::join(bill.without_price, " and "));
  }
  std::string text = fmt::format("The machines {}cost {} a month; the budget is {}.",
                                 verdict.stores.empty() ? "" : "and disks ",
                                 price_text(verdict, bill.dollars),
                                 price_text(verdict, verdict.question->budget));
  if (round.verdict == Verdict::kMet) {
    return text;
  }
  const auto most = std::ranges::max(items_of(verdict), {}, &planning::EstimateLine::value);
  return fmt::format("{} The largest item is {}: {} = {}.",
                     text,
                     item_name(most),
                     most.formula,
                     item_price(verdict, most));
}

/// A checker describes its first wrong answer in a notice.
std::string wrong_answer_text(const RunResult& result, const ExpectationResult& objective) {
  for (const Notice& notice : result.notices.ranked()) {
    if (notice.subject == objective.measure.target &&
        (notice.code == NoticeCode::kWrongAnswers || notice.code == NoticeCode::kUnjudged)) {
      return "The check " + notice.text + ".";
    }
  }
  return value_and_limit_text(objective);
}

std::string two_sentences(const std::string& first, const std::string& second) {
  return second.empty() ? first : first + " " + second;
}

const Cause* traced_cause(const JudgedRound& round) {
  return round.result
             ? find_in(round.result->causes, std::optional(round.objective), &Cause::objective)
             : nullptr;
}

/// A tester fails its own request to report a check, so the way of that request explains nothing.
bool is_report_of_tester(const JudgedRound& round) {
  const Cause* const cause = traced_cause(round);
  return !round.says.empty() && round.flaw == RoundFlaw::kObjective &&
         (cause == nullptr || round.blames_tester);
}

std::string waiting_text(const JudgedRound& round) {
  const OperationResult* const late = late_consumer(round);
  return late == nullptr ? ""
                         : fmt::format(
                               "At the end, {} messages for {} still waited in their queue, the "
                               "oldest for {:.0f}s.",
                               late->open.count(),
                               late->name,
                               to_seconds(Duration(late->open.max())));
}

/// Null if the run of the round has passed all audits, and without a run.
const AuditLine* failed_audit(const JudgedRound& round) {
  return round.result ? find_in(round.result->audit, false, &AuditLine::ok) : nullptr;
}

std::string undecided_text(const ExpectationResult& objective) {
  if (is_too_close_to_tell(objective)) {
    return fmt::format("{} is too close to its limit to decide. Give the design more reserve.",
                       objective.measure.text);
  }
  return fmt::format("{} is undecided{}{}.",
                     objective.text,
                     objective.reason.empty() ? "" : ": ",
                     objective.reason);
}

/// A change of the judge's own load is the test, and no cause.
std::string design_cause_text(const JudgedRound& round) {
  const RunResult& result = *round.result;
  const Cause* const traced =
      find_in(result.causes, std::optional(round.objective), &Cause::objective);
  if (traced == nullptr || !traced->event || traced->event->name != "set") {
    return short_cause_text(result, round.objective);
  }
  Cause cause = *traced;
  cause.event.reset();
  return cause_text(result, cause, false);
}

/// Students know the callers of a question only from its story. All others are just users.
std::string without_equipment(const DesignVerdict& verdict,
                              const JudgedRound& round,
                              const std::string& text) {
  std::string plain;
  for (std::size_t start = 0; start < text.size();) {
    std::size_t end = start;
    while (end < text.size() && is_name_letter(text[end])) {
      ++end;
    }
    const std::string word = text.substr(start, std::max<std::size_t>(end - start, 1));
    const ComponentResult* const caller =
        round.result ? find_in(round.result->components, word, &ComponentResult::name) : nullptr;
    const bool is_equipment = caller != nullptr && !caller->sent.empty() &&
                              caller->calls_to_it().arrived == 0 &&
                              verdict.question->story.find(word) == std::string::npos;
    plain += is_equipment ? "users" : word;
    start += word.size();
  }
  return plain;
}

std::string measured_cause_of(const JudgedRound& round) {
  if (round.flaw == RoundFlaw::kStopped) {
    return "Not judged: " + (round.result ? round.result->incomplete_reason : "stopped") + ".";
  }
  const RunResult& result = *round.result;
  if (const AuditLine* const failed = failed_audit(round)) {
    return fmt::format(
        "Not judged: the audit \"{}\" failed. This is a defect of napkin, not of the design.",
        failed->name);
  }
  const ExpectationResult& objective = result.expectations.at(round.objective);
  const std::string cause = is_report_of_tester(round) ? "" : design_cause_text(round);
  switch (round.flaw) {
    case RoundFlaw::kWrongAnswers:
      return two_sentences(two_sentences(wrong_answer_text(result, objective),
                                         cause.empty() ? overload_of(result) : cause),
                           waiting_text(round));
    case RoundFlaw::kUnmeasured:
      return two_sentences(
          fmt::format("The design gave no answer that {} could measure.", objective.measure.text),
          short_cause_text(result));
    case RoundFlaw::kStorm:
      return fmt::format(
          "Retries did not back off. Each call was tried {:.0f} times on average; the limit is "
          "{:.0f}.",
          std::ceil(round.tries),
          planning::kTriesMax);
    case RoundFlaw::kOverload:
      return two_sentences(overload_of(result), "A round allows no full part.");
    default:
      break;
  }
  if (round.verdict == Verdict::kInconclusive) {
    return undecided_text(objective);
  }
  return two_sentences(value_and_limit_text(objective), cause);
}

std::string cause_of(const JudgedRound& round) {
  const bool says_flaw = !round.says.empty() && failed_audit(round) == nullptr;
  return (says_flaw ? round.says + " " : "") + measured_cause_of(round);
}

/// The components that lose a round, and the target of its fault.
std::vector<std::string> blamed_components(const DesignVerdict& verdict, const JudgedRound& round) {
  std::vector<std::string> names;
  if (round.flaw == RoundFlaw::kRealLoad) {
    for (const planning::RealLoad& load : round.loads) {
      if (load.busy > round.busy_max) {
        add_once(names, load.component);
      }
    }
  } else if (round.flaw == RoundFlaw::kRealData) {
    names = collected(verdict.stores, &planning::RealStore::component);
    if (planning::keep_all(verdict.stores)) {
      names.resize(1);  // the fullest one
    }
  } else if (round.verdict == Verdict::kMissed) {
    const Cause* const cause = traced_cause(round);
    names = {round.fault.part};
    add_once(names, cause != nullptr ? cause->component : round.view);
  }
  std::erase(names, "");
  return names;
}

/// From the user to the place of the cause.
std::vector<std::string> components_on_route(const Victim& victim, const VictimStop& last) {
  std::vector<std::string> names{last.at.component};
  std::vector<CallEnd> seen;
  for (const VictimStop* stop = &last; stop != nullptr && find_in(seen, stop->at) == nullptr;
       stop = find_in(victim.stops, stop->caller, &VictimStop::at)) {
    seen.push_back(stop->at);
    add_once(names, stop->caller.component);
  }
  return {names.rbegin(), names.rend()};
}

}  // namespace

std::string round_text(const DesignVerdict& verdict, const JudgedRound& round) {
  if (round.name == questions::kBudgetRound && round.flaw != RoundFlaw::kStopped) {
    return budget_text(verdict, round);
  }
  const bool is_met = round.verdict == Verdict::kMet;
  if (round.flaw == RoundFlaw::kRealLoad ||
      (is_met && !round.loads.empty() && round.result->steady)) {
    return real_load_text(round);
  }
  if (round.flaw == RoundFlaw::kRealData ||
      (is_met && round.is_after_years && !verdict.stores.empty())) {
    return real_data_text(verdict, round);
  }
  if (round.is_after_years && round.verdict == Verdict::kMissed) {
    return (round.says.empty() ? "With all timers at their end: " : "After all years: ") +
           without_equipment(verdict, round, cause_of(round));
  }
  if (round.verdict != Verdict::kMet) {
    const bool has_fault = !round.fault.target.empty() && round.flaw != RoundFlaw::kStopped;
    const std::string cause = without_equipment(verdict, round, cause_of(round));
    return has_fault ? fmt::format("{} of {} at {}: {}",
                                   round.is_outage ? "Long outage" : "Loss",
                                   round.fault.target,
                                   moment_text(round.fault_at),
                                   cause)
                     : cause;
  }
  const ExpectationResult& closest = round.result->expectations.at(round.objective);
  const std::string runs =
      round.lacks_victim ? "no such part to lose; "
      : round.runs > 1
          ? fmt::format("{} {} tried; ", round.runs, round.is_outage ? "outages" : "losses")
          : "";
  if (const std::optional<NamedValue>& lost = round.unseen_loss) {
    return fmt::format("{}the checked answers pass, but {} is {}; another seed may fail",
                       runs,
                       lost->name,
                       with_unit(lost->value, lost->unit));
  }
  const NamedValue* const checked = find_in(
      round.result->values, "checked_answers(" + closest.measure.target + ")", &NamedValue::name);
  if (checked != nullptr && closest.value == 0.0) {
    return fmt::format("{}none of {} answers is wrong", runs, with_prefix(checked->value));
  }
  return fmt::format("{}{} is {}",
                     runs,
                     closest.measure.text,
                     closest.value ? with_unit(*closest.value, closest.unit) : "within its limit");
}

std::vector<std::string> round_story(const DesignVerdict& verdict, const JudgedRound& round) {
  const Cause* const cause = traced_cause(round);
  const bool has_victim =
      cause != nullptr && !is_report_of_tester(round) && round.verdict == Verdict::kMissed &&
      (round.flaw == RoundFlaw::kObjective || round.flaw == RoundFlaw::kWrongAnswers);
  return collected(
      has_victim ? victim_story(*round.result, *cause) : std::vector<std::string>(),
      [&](const std::string& line) { return without_equipment(verdict, round, line); });
}

std::vector<RoundLine> replay_lines(const DesignVerdict& verdict, const JudgedRound& round) {
  const bool has_run = round.result && round.result->complete;
  std::vector<RoundLine> lines{{round_text(verdict, round),
                                has_run ? std::optional(round.moment) : std::nullopt,
                                blamed_components(verdict, round)}};
  for (const std::string& sentence : round_story(verdict, round)) {
    const Cause& cause = *traced_cause(round);
    const Victim& victim = cause.victim.value();
    lines.push_back({sentence, victim.start, components_on_route(victim, cause.stop)});
  }
  return lines;
}

std::string replay_place(const JudgedRound& round) {
  return fmt::format(
      "#t={:.2f}{}{}", to_seconds(round.moment), round.view.empty() ? "" : "&view=", round.view);
}

}  // namespace napkin::reports
