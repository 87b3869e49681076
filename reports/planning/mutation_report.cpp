#include "reports/planning/mutation_report.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using RemovalOutcome = Removal::Outcome;

std::string outcome_word(RemovalOutcome outcome) {
  return std::array{"unnoticed", "undecided", "untried", "noticed", "needed"}.at(
      static_cast<std::size_t>(outcome));
}

}  // namespace

std::ptrdiff_t MutatedScenario::count(RemovalOutcome outcome) const {
  return std::ranges::count(removals, outcome, &Removal::outcome);
}

Findings findings_of(const MutatedScenario& report) {
  Findings answer;
  if (!report.error.empty() || report.removals.empty()) {
    answer.say(
        fmt::format("Nothing was removed from {}: {}.",
                    report.file,
                    report.error.empty() ? "it has no call, message or protection" : report.error));
    return answer;
  }
  const std::ptrdiff_t needed = report.count(RemovalOutcome::kNeeded);
  answer.say(
      fmt::format("{}: napkin removed calls and protections one at a time, and an objective failed "
                  "for {} of {}.",
                  report.file,
                  report.count(RemovalOutcome::kNoticed),
                  std::ssize(report.removals) - needed - report.count(RemovalOutcome::kUntried)));
  Table table({{"outcome"},
               {"line", Table::Align::kRight, 12},
               {"removed", Table::Align::kLeft, 20},
               {"at", Table::Align::kLeft, 12, true}});
  for (const Removal& one : report.removals) {
    if (one.outcome > RemovalOutcome::kUndecided) {
      continue;
    }
    const std::string& file = one.position.file;
    const std::string other =
        file.find(report.file) == std::string::npos ? file.substr(file.rfind('/') + 1) + ":" : "";
    table.add_row({{outcome_word(one.outcome), one.reason.empty() ? Colour::kRed : Colour::kYellow},
                   {printable(other + std::to_string(one.position.line))},
                   {printable(one.what)},
                   {printable(one.path)}});
    if (!one.reason.empty()) {
      table.add_note(printable(one.reason));
    }
  }
  answer.add(std::move(table));
  answer.say(report.count(RemovalOutcome::kUnnoticed) > 0
                 ? "The scenario still passes without an unnoticed part, so nothing tests that "
                   "part. Add an "
                   "objective, a checker or a fault that needs it. A removed key falls back to "
                   "its default."
                 : "");
  if (const std::ptrdiff_t untried = report.count(RemovalOutcome::kUntried); untried > 0) {
    answer.caveat(fmt::format("Not tried: {} more. Raise --mutate-effort or --max-wall.", untried));
  }
  answer.note(
      needed > 0
          ? fmt::format("{} more cannot be removed, because the scenario would be invalid.", needed)
          : "");
  return answer;
}

Json json_of(const std::vector<MutatedScenario>& reports) {
  const auto removal = [](const Removal& one) -> Json {
    return Json::Object{{"file", one.position.file},
                        {"line", one.position.line},
                        {"outcome", outcome_word(one.outcome)},
                        {"path", one.path},
                        {"reason", one.reason},
                        {"what", one.what}};
  };
  const auto scenario = [&removal](const MutatedScenario& one) -> Json {
    return Json::Object{
        {"error", one.error}, {"file", one.file}, {"removals", collected(one.removals, removal)}};
  };
  return Json::Object{{"scenarios", collected(reports, scenario)}, {"version", 1}};
}

std::vector<CheckedScenario> as_checked(const std::vector<MutatedScenario>& reports) {
  return collected(reports, [](const MutatedScenario& report) {
    CheckedScenario checked{report.file, {}, report.error};
    for (const Removal& one : report.removals) {
      checked.result.expectations.push_back(
          {.text = fmt::format("fails without {} ({})", one.what, one.path),
           .position = one.position,
           .verdict = one.outcome == RemovalOutcome::kUnnoticed ? Verdict::kMissed
                      : one.outcome < RemovalOutcome::kNoticed  ? Verdict::kInconclusive
                                                                : Verdict::kMet,
           .reason = "the removal is " + outcome_word(one.outcome)});
    }
    return checked;
  });
}

}  // namespace napkin::reports
