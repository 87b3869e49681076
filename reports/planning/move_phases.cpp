#include "reports/planning/move_phases.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "planning/moves/move_runs.h"
#include "reports/move_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/measure/pooled_evidence.h"

namespace napkin::reports {

namespace {

/// The first objective on a percentile, or else p99 of the first operation.
MeasureName shown_latency(const planning::MoveReport& report) {
  for (const ExpectationResult& objective : report.objectives) {
    if (objective.measure.quantile) {
      return objective.measure;
    }
  }
  return {.target = report.stretches.before.operations.empty()
                        ? ""
                        : report.stretches.before.operations.front().name};
}

std::string latency_in(const RunResult* run, const MeasureName& shown) {
  const auto* const operation =
      run == nullptr ? nullptr : find_in(run->operations, shown.target, &OperationResult::name);
  if (operation == nullptr || operation->tally.finished() == 0) {
    return "";
  }
  const double latency = latency_at(shown.quantile.value_or(0.99), operation->evidence());
  return std::isfinite(latency) ? clock_text(latency / 1e9) : "failed";
}

std::string failures_in(const RunResult* run) {
  const Tally all = run == nullptr ? Tally{} : planning::tally_of_users(*run);
  return all.finished() == 0 ? "" : with_unit(all.error_ratio(), "ratio");
}

}  // namespace

std::vector<MovePhase> phases_of(const planning::MoveReport& report) {
  const planning::MoveStretches& seen = report.stretches;
  const planning::MoveDuration took = report.written.value_or(planning::CopyTrial{}).duration;
  const PlannedMove& plan = report.move.plan;
  std::vector<MovePhase> phases;
  double time = 0;
  const auto add = [&](const char* name, double seconds, const RunResult* run) {
    if (seconds > 0 && std::isfinite(time) && report.written) {
      phases.push_back({name, time, seconds, run});
      time += seconds;
    }
  };
  add(report.move.copies() ? "copy" : "during", report.lead + took.copy, &seen.copy);
  add("catch-up", took.catch_up, nullptr);
  add(plan.steps > 0s ? "reads move" : "wait",
      plan.wait_after(time),
      seen.cut_over.empty() ? nullptr : &seen.cut_over.front());
  add("cut-over",
      to_seconds(report.write_pause.value_or(0s)),
      seen.cut_over.empty() ? nullptr : &seen.cut_over.back());
  add("old rows stay", to_seconds(plan.keep), nullptr);
  return phases;
}

Table phase_table(const planning::MoveReport& report) {
  const MeasureName shown = shown_latency(report);
  const bool is_in_pieces = report.move.method != nullptr && report.move.method->is_in_pieces;
  Table table(
      {{"phase"},
       {"takes", Table::Align::kRight},
       {printable(fmt::format("p{:.6g}({})", 100 * shown.quantile.value_or(0.99), shown.target)),
        Table::Align::kRight},
       {"failed", Table::Align::kRight},
       {""}});
  const auto add = [&](const std::string& name, const std::string& time, const RunResult* run) {
    const bool is_diluted =
        run == &report.stretches.copy &&
        to_seconds(run->measured()) > 1.5 * (report.calendar.switched - report.calendar.start);
    table.add_row({{name},
                   {time},
                   {latency_in(run, shown)},
                   {failures_in(run)},
                   {is_diluted ? "of all requests in " + clock_text(to_seconds(run->measured()))
                    : name == "wait"     ? "until at_least has passed"
                    : name != "cut-over" ? ""
                    : is_in_pieces       ? "once for each piece of the rows"
                                         : "writes to the moving rows wait"}});
  };
  add("before", "", &report.stretches.before);
  for (const MovePhase& phase : phases_of(report)) {
    add(phase.name,
        std::isfinite(phase.seconds) ? clock_text(phase.seconds) : "never ends",
        phase.run);
  }
  if (report.stretches.after && std::isfinite(report.calendar.switched)) {
    add("after", "", &*report.stretches.after);
  }
  return table;
}

html::Chart phase_chart(const planning::MoveReport& report) {
  const std::vector<MovePhase> phases = phases_of(report);
  const double length = phases.empty() ? 0
                        : std::isfinite(phases.back().seconds)
                            ? phases.back().since + phases.back().seconds
                            : 2 * phases.back().since;
  const auto [unit, name] = length > 7200  ? std::pair(3600, "hours")
                            : length > 300 ? std::pair(60, "minutes")
                                           : std::pair(1, "seconds");
  html::Chart chart{
      .title = "Phases, and the data on the new servers", .x = {.name = name}, .y = {.unit = "B"}};
  for (const MovePhase& phase : phases) {
    if (phase.name == "cut-over") {
      chart.limits.push_back({phase.name, phase.since / unit, true});
    } else {
      chart.series.push_back(
          {phase.name,
           {phase.since / unit, std::min(phase.since + phase.seconds, length) / unit},
           {phase.since > 0 ? report.bytes : 0, report.bytes},
           html::Chart::Style::kArea});
    }
  }
  return chart;
}

}  // namespace napkin::reports
