#include "reports/planning/survival_findings.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using planning::Survival;

Table::Cell verdict_cell(Verdict verdict) {
  return verdict == Verdict::kMet      ? Table::Cell{"yes", Colour::kGreen}
         : verdict == Verdict::kMissed ? Table::Cell{"NO", Colour::kRed}
                                       : Table::Cell{"inconclusive", Colour::kYellow};
}

bool suffers_from_silence(const Survival& one) {
  return planning::is_silent(one.experiment) && !one.shortfall.overload &&
         (one.verdict == Verdict::kMissed || one.outage.is_lasting);
}

std::string reason_of(const Survival& one) {
  if (!one.decisive.empty()) {
    return "depends on " + one.decisive;
  }
  const planning::Outage& outage = one.outage;
  const std::string manner =
      one.verdict != Verdict::kMet && planning::is_silent(one.experiment) ? "if silent: " : "";
  if (outage.is_lasting && !one.shortfall.overload) {
    // With the manner, the name of the operation would not fit into 80 columns.
    return fmt::format("{}{}{} unanswered",
                       manner,
                       whole_percent(outage.unanswered),
                       manner.empty() ? " of " + outage.operation : "");
  }
  const std::string trouble = trouble_text(one.shortfall);
  return !trouble.empty()               ? manner + trouble
         : one.verdict == Verdict::kMet ? "sustains the load"
                                        : "too few requests";
}

Table table_of(const std::vector<Survival>& survivals) {
  Table table({{"If this dies", Table::Align::kLeft, 12},
               {"survives", Table::Align::kLeft},
               {"outage", Table::Align::kRight},
               {"failed", Table::Align::kRight},
               {"afterwards", Table::Align::kLeft, 16}});
  for (const Survival& one : survivals) {
    const planning::Outage& outage = one.outage;
    table.add_row(
        {{printable(one.failure.text())},
         verdict_cell(one.verdict),
         {outage.is_lasting ? "no end" : exact_duration(outage.length.count())},
         {outage.is_lasting ? "-" : grouped(static_cast<std::uint64_t>(std::ceil(outage.failed)))},
         {printable(reason_of(one))}});
  }
  return table;
}

/// "Survives any 1 of web: ...".
std::string survival_headline(const planning::SurvivalReport& report) {
  const auto count = [&report](Verdict verdict) {
    return std::ranges::count(report.cases, verdict, &Survival::verdict);
  };
  if (!report.stop_reason.empty()) {
    return stopped_text(report.stop_reason);
  }
  const std::int64_t met = count(Verdict::kMet);
  const std::int64_t open = count(Verdict::kInconclusive);
  const auto all = static_cast<std::int64_t>(report.cases.size());
  const std::string cases = report.samples.empty() ? "cases" : "sampled cases";
  const std::string counts = met == all ? fmt::format("all {} {}", all, cases)
                                        : fmt::format("{} of {} {}", met, all, cases);
  const std::string answer = !report.slice.empty()
                                 ? fmt::format("Unconfirmed, on {} of the system,", report.slice)
                             : met == all        ? "Survives"
                             : met + open == all ? "May or may not survive"
                                                 : "Does not survive";
  return fmt::format("{} {}: {} meet the objectives afterwards{}.",
                     answer,
                     report.question,
                     counts,
                     open > 0 ? fmt::format(", {} are inconclusive", open) : "");
}

/// The longest outage that ends; empty if no request fails.
std::string outage_text(const std::vector<Survival>& cases) {
  const Survival* worst = nullptr;
  for (const Survival& one : cases) {
    if (one.verdict == Verdict::kMet &&
        one.outage.failed > (worst == nullptr ? 0 : worst->outage.failed)) {
      worst = &one;
    }
  }
  return worst == nullptr
             ? ""
             : fmt::format(
                   "The worst outage that it survives is that of {}: {}, with {} failed requests.",
                   worst->failure.text(),
                   exact_duration(worst->outage.length.count()),
                   grouped(static_cast<std::uint64_t>(std::ceil(worst->outage.failed))));
}

}  // namespace

Findings findings_of(const planning::SurvivalReport& report) {
  Findings answer;
  answer.say(survival_headline(report));
  answer.say(outage_text(report.cases));
  if (std::ranges::any_of(report.cases, suffers_from_silence)) {
    answer.say(
        "Callers keep calling a silent part until they count its timeouts or check it. If yours "
        "do, write such as client: {timeouts: 3} in the component; see napkin help client.");
  }
  answer.add(table_of(report.cases));
  for (const InstanceSample& sample : report.samples) {
    answer.note(fmt::format(
        "A sample of {} stands for the {} instances of {}. It has the busiest one and every role.",
        sample.chosen,
        sample.all,
        sample.name));
  }
  answer.note(
      fmt::format("Each part dies at {} and stays dead: once it refuses connections, and once it "
                  "is silent, as after a power failure. The worse trial counts. {}.",
                  exact_duration(report.failure_time.count()),
                  effort_text(report.effort)));
  return answer;
}

Json json_of(const planning::SurvivalReport& report) {
  const Json::Array cases = collected(report.cases, [](const Survival& one) -> Json {
    const planning::Outage& outage = one.outage;
    return Json::Object{
        {"depends_on", one.decisive},
        {"down_seconds", to_seconds(outage.down)},
        {"failed_requests", outage.is_lasting ? Json() : Json(outage.failed)},
        {"outage_seconds", outage.is_lasting ? Json() : Json(to_seconds(outage.length))},
        {"failed", one.failed},
        {"kills", one.failure.addresses},
        {"manner", planning::is_silent(one.experiment) ? "silent" : "refuses"},
        {"setting", one.experiment.as_change().text()},
        {"missed", trouble_text(one.shortfall)},
        {"service_returns", one.outage.is_known ? Json(!one.outage.is_lasting) : Json()},
        {"verdict", to_string(one.verdict)}};
  });
  const Json::Array samples = collected(report.samples, [](const InstanceSample& one) -> Json {
    return Json::Object{
        {"all", std::uint64_t{one.all}}, {"chosen", std::uint64_t{one.chosen}}, {"name", one.name}};
  });
  return versioned({{"cases", cases},
                    {"complete", report.stop_reason.empty()},
                    {"incomplete_reason", report.stop_reason},
                    {"samples", samples},
                    {"verdict", to_string(report.verdict())}},
                   "survive",
                   {{"down_seconds", "s"},
                    {"failed", "ratio"},
                    {"failed_requests", "requests"},
                    {"outage_seconds", "s"}});
}

}  // namespace napkin::reports
