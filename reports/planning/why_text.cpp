#include "reports/planning/why_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "reports/answer.h"
#include "reports/cause_json.h"
#include "reports/cause_text.h"
#include "reports/planning/search_text.h"
#include "reports/verdicts.h"
#include "reports/victim_story.h"
#include "reports/warnings.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/base/terminal_text.h"
#include "sim/measure/result_queries.h"

namespace napkin::reports {

namespace {

using planning::CauseTrial;
using planning::ExplainedObjective;

std::string trial_text(const CauseTrial& trial) {
  const std::string change = trial.without ? "without \"" + trial.without->text + '"'
                                           : "with --set " + shell_word(trial.setting);
  const char* const word = trial.ends_harm                                   ? "Confirmed"
                           : trial.outcome.verdict == Verdict::kInconclusive ? "Undecided"
                                                                             : "Not enough";
  return fmt::format("{}: {}, {} is {}.",
                     word,
                     change,
                     trial.outcome.measure.text,
                     judged_line(trial.outcome).measured);
}

std::vector<std::string> statements_of(const RunResult& result, const ExplainedObjective& one) {
  constexpr std::size_t kStatementsMax = 7;
  std::vector<std::string> lines = victim_story(result, one.cause);
  // A checker describes its first wrong answer in a warning.
  for (const std::string& warning : result.warnings) {
    if (is_about_correctness(one.objective) &&
        warning.starts_with(one.objective.measure.target + " ")) {
      lines.push_back(warning + ".");
    }
  }
  const std::string cause = cause_text(result, one.cause, false);
  lines.push_back(cause.empty() ? "No traced request shows the cause." : cause);
  for (const bool ends_harm : {true, false}) {
    for (const CauseTrial& trial : one.trials) {
      if (trial.ends_harm == ends_harm && lines.size() < kStatementsMax) {
        lines.push_back(trial_text(trial));
      }
    }
  }
  if (one.trials.empty() && one.cause.kind != CauseKind::kUnsure) {
    lines.emplace_back("Unconfirmed: there was no run without this cause.");
  }
  return lines;
}

}  // namespace

std::string why_text(const planning::WhyReport& report, std::size_t width) {
  std::string text = report.stop_reason.empty()
                         ? ""
                         : wrap(printable(stopped_text(report.stop_reason)), width) + "\n";
  for (const ExplainedObjective& one : report.explained) {
    const char* const word = !one.cause.objective                        ? "FAILURES"
                             : one.objective.verdict == Verdict::kMissed ? "MISSED"
                                                                         : "EXPECTED";
    text += (text.empty() ? "" : "\n") +
            wrap(printable(fmt::format(
                     "{} {}: {}", word, one.objective.text, judged_line(one.objective).measured)),
                 width) +
            "\n";
    for (const std::string& line : statements_of(report.result, one)) {
      text += "  " + wrap(printable(line), width, 4, 2) + "\n";
    }
  }
  if (text.empty()) {
    const Answer answer = answer_of(report.result);
    text = wrap(printable(fmt::format(
                    "{} {} There is no cause to explain.", answer.word, answer.headline)),
                width) +
           "\n";
  }
  for (const std::string& warning : first_warnings(report.result, "run -v")) {
    const auto has_told = [&](const ExplainedObjective& one) {
      return std::ranges::count(statements_of(report.result, one), warning) > 0;
    };
    text += std::ranges::any_of(report.explained, has_told)
                ? ""
                : wrap(printable(warning), width) + "\n";
  }
  return text;
}

Json why_json(const planning::WhyReport& report) {
  const auto trial = [](const CauseTrial& one) -> Json {
    return Json::Object{{"confirms", one.ends_harm},
                        {"setting", one.setting},
                        {"value", one.outcome.value},
                        {"without", one.without ? one.without->text : ""}};
  };
  const auto explained = [&](const ExplainedObjective& one) -> Json {
    return Json::Object{{"cause", cause_json(report.result, one.cause)},
                        {"story", victim_story(report.result, one.cause)},
                        {"trials", collected(one.trials, trial)}};
  };
  return Json::Object{{"explained", collected(report.explained, explained)},
                      {"schema_version", 1},
                      {"stop_reason", report.stop_reason}};
}

}  // namespace napkin::reports
