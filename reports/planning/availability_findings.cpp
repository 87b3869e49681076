#include "reports/planning/availability_findings.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using planning::AvailabilityReport;
using planning::FaultCost;
using planning::MonthlyObjective;

/// "99.987%": two digits of the share that fails.
std::string nines(double availability) {
  const double failed = 100 * (1 - availability);
  int digits = 1;
  for (double least = 1; failed < least && digits < 7; least /= 10) {
    ++digits;
  }
  return failed <= 0 ? "100%" : fmt::format("{:.{}f}%", 100 * availability, digits);
}

std::string signed_count(double count) {
  const auto whole = static_cast<std::uint64_t>(std::round(std::abs(count)));
  return (count < 0 && whole > 0 ? "-" : "") + grouped(whole);
}

Table fault_costs_table(const AvailabilityReport& report) {
  Table table({{"fault", Table::Align::kLeft, 16},
               {"a month", Table::Align::kRight},
               {"failed requests", Table::Align::kRight},
               {"share", Table::Align::kRight},
               {"outage, min", Table::Align::kRight}});
  const double all = report.failed_requests();
  for (const FaultCost& fault : report.faults) {
    const std::string least = fault.recovers ? "" : ">";
    table.add_row(
        {{printable(fault.name) + (fault.is_silent ? ", silent" : "")},
         {fault.per_month > 0 ? significant(fault.per_month) : "-"},
         {least + signed_count(fault.failed_requests)},
         {all > 0 && fault.failed_requests >= 0
              ? whole_percent(std::min(fault.failed_requests / all, 1.0))
              : "-"},
         {least + fmt::format("{:.2f}", std::round(100 * fault.outage_minutes) / 100 + 0.0)}});
  }
  return table;
}

}  // namespace

std::string objective_clause(const MonthlyObjective& objective) {
  return fmt::format("{} is {} {}",
                     objective.text,
                     objective.verdict == Verdict::kMet      ? "met with"
                     : objective.verdict == Verdict::kMissed ? "missed with"
                                                             : "undecided, at about",
                     nines(objective.availability));
}

std::string availability_clause(const AvailabilityReport& report) {
  if (!report.objectives.empty()) {
    return objective_clause(
        *std::ranges::max_element(report.objectives, {}, &MonthlyObjective::budget_used));
  }
  if (report.operations.empty()) {
    return "no user sends requests";
  }
  const planning::MonthlyOperation& worst =
      *std::ranges::max_element(report.operations, {}, &planning::MonthlyOperation::unavailable);
  return fmt::format(
      "availability({}) is about {}", worst.name, nines(std::max(1 - worst.unavailable, 0.0)));
}

void add_availability(const AvailabilityReport& report, Findings& findings) {
  findings.say(fmt::format("A month has about {} failed requests and {} minutes of outage.",
                           with_prefix(two_digits(report.failed_requests())),
                           shortest(std::round(100 * two_digits(report.outage_minutes())) / 100)));
  for (const MonthlyObjective& objective : report.objectives) {
    findings.say(objective.worst_fault.empty() || !std::isfinite(objective.budget_used)
                     ? objective_clause(objective) + "."
                     : fmt::format("{}: it uses {} of its error budget. The largest part, {}, "
                                   "is that of {}.",
                                   objective_clause(objective),
                                   objective.budget_used < 0.01
                                       ? "less than 1%"
                                       : fmt::format("{:.0f}%", 100 * objective.budget_used),
                                   whole_percent(objective.worst_share),
                                   objective.worst_fault));
  }
  for (const FaultCost& fault : report.faults) {
    if (!fault.recovers) {
      findings.say(fmt::format(
          "Service does not return after a fault of {}, so the sum is a lower bound.", fault.name));
    }
  }
  if (report.has_closed_loop) {
    findings.caveat("Users who wait for replies send fewer requests during a fault.");
  }
  findings.add(fault_costs_table(report));
  findings.note(fmt::format(
      "Runs measured the damage of each fault; the sum weighs it with the rate of the fault, and "
      "may be off by {}. A row with two faults has only their damage beyond that of each alone. "
      "Other overlaps take {} a month, and are not in the sum. Each part dies once with refused "
      "connections, and once in silence, as after a power failure. The worse one counts.",
      whole_percent(planning::kSumAccuracy),
      duration(two_digits(report.unmeasured * 30 * 86'400e9))));
}

Table fault_rates_table(const AvailabilityReport& report) {
  Table table({{"what fails", Table::Align::kLeft, 16},
               {"how many", Table::Align::kRight},
               {"each after", Table::Align::kRight},
               {"for", Table::Align::kRight},
               {"from", Table::Align::kLeft}});
  for (const planning::FaultKind& kind : report.kinds) {
    table.add_row({{printable(kind.name)},
                   {shortest(kind.count)},
                   {format_quantity(kind.keys.mtbf)},
                   {format_quantity(kind.keys.mttr)},
                   {kind.is_default ? "assumed default" : "the scenario"}});
  }
  return table;
}

Findings findings_of(const AvailabilityReport& report) {
  Findings answer;
  if (!report.stop_reason.empty()) {
    answer_stopped(answer, report.stop_reason);
    return answer;
  }
  const std::string headline = fmt::format("Over a month, {}.", availability_clause(report));
  if (report.objectives.empty()) {
    answer.say(headline);
  } else {
    answer.answer(report.verdict(), headline);
  }
  add_availability(report, answer);
  answer.add(fault_rates_table(report), Findings::Shown::kInDetail);
  answer.caveat(find_in(report.kinds, true, &planning::FaultKind::is_default) == nullptr
                    ? ""
                    : "Some rates of faults are assumed; planning.faults states your own.");
  answer.note(effort_text(report.effort) + ".");
  return answer;
}

Json::Object availability_fields(const AvailabilityReport& report) {
  const auto fault = [&report](const FaultCost& one) -> Json {
    Json::Object unavailable;
    for (std::size_t index = 0; index < report.operations.size(); ++index) {
      unavailable.emplace(report.operations[index].name, one.unavailable[index]);
    }
    return Json::Object{{"failed_requests", one.failed_requests},
                        {"name", one.name},
                        {"outage_minutes", one.outage_minutes},
                        {"per_month", one.per_month},
                        {"recovers", one.recovers},
                        {"silent", one.is_silent},
                        {"unavailable", std::move(unavailable)}};
  };
  const auto operation = [](const planning::MonthlyOperation& one) -> Json {
    return Json::Object{
        {"availability", 1 - one.unavailable}, {"name", one.name}, {"requests", one.requests}};
  };
  const auto objective = [](const MonthlyObjective& one) -> Json {
    return Json::Object{{"availability", one.availability},
                        {"budget_used", one.budget_used},
                        {"text", one.text},
                        {"verdict", to_string(one.verdict)},
                        {"worst_fault", one.worst_fault}};
  };
  const auto rate = [](const planning::FaultKind& one) -> Json {
    return Json::Object{{"count", one.count},
                        {"is_default", one.is_default},
                        {"mtbf", to_seconds(one.keys.mtbf)},
                        {"mttr", to_seconds(one.keys.mttr)},
                        {"name", one.name}};
  };
  return {{"failed_requests", report.failed_requests()},
          {"faults", collected(report.faults, fault)},
          {"objectives", collected(report.objectives, objective)},
          {"operations", collected(report.operations, operation)},
          {"outage_minutes", report.outage_minutes()},
          {"rates", collected(report.kinds, rate)},
          {"unmeasured", report.unmeasured},
          {"verdict", to_string(report.verdict())}};
}

Json::Object availability_units() {
  return {{"availability", "ratio"},
          {"budget_used", "ratio"},
          {"failed_requests", "requests a month"},
          {"mtbf", "s"},
          {"mttr", "s"},
          {"outage_minutes", "min a month"},
          {"per_month", "faults a month"},
          {"requests", "requests a month"},
          {"unavailable", "ratio"},
          {"unmeasured", "ratio"}};
}

Json json_of(const AvailabilityReport& report) {
  Json::Object document = availability_fields(report);
  document["complete"] = report.stop_reason.empty();
  document["incomplete_reason"] = report.stop_reason;
  return versioned(std::move(document), "availability", availability_units());
}

}  // namespace napkin::reports
