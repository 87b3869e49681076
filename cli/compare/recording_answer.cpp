#include "cli/compare/recording_answer.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/compare/gate_rows.h"
#include "reports/answer.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"

namespace napkin::cli {

namespace {

using reports::GateRow;
using reports::Json;
using reports::Table;
using traced::CodeChange;
using traced::RecordingComparison;

/// Further changes are only in the JSON.
constexpr std::size_t kChangesTold = 4;

std::string rough_number(double value) {
  return fmt::format("{:g}", reports::two_digits(value));
}

std::string rough_rate(double rate) {
  return reports::with_unit(round_to_digits(rate, 3), "1/s");
}

std::string times_run(double calls) {
  return std::abs(calls - 1) < 0.05 ? "once" : rough_number(calls) + " times";
}

std::string calls_sentence(const CodeChange& change) {
  const auto& [root, operation] = change.place;
  if (change.after == 0) {
    return fmt::format("{} no longer runs \"{}\".", root.name, operation.name);
  }
  const auto share = [](double calls) { return reports::whole_percent(std::min(calls, 1.0)); };
  const bool are_shares = std::max(change.before, change.after) < 1.02;
  return fmt::format(
      "{} now runs \"{}\" {}.",
      root.name,
      operation.name,
      change.before == 0 ? (change.after < 0.95 ? "in " + share(change.after) + " of its requests"
                                                : times_run(change.after)) +
                               ", and did not before"
      : are_shares
          ? fmt::format(
                "in {} of its requests instead of {}", share(change.after), share(change.before))
          : times_run(change.after) + " instead of " + times_run(change.before));
}

std::string change_sentence(const CodeChange& change) {
  const auto& [component, name] = change.place.operation;
  const auto time = [](double nanoseconds) {
    return reports::duration(reports::two_digits(nanoseconds));
  };
  const auto size = [](double value) {
    return std::isinf(value) ? "unlimited" : reports::shortest(value);
  };
  switch (change.kind) {
    case CodeChange::Kind::kCalls:
      break;
    case CodeChange::Kind::kTime:
      return fmt::format("\"{}\" now takes {} in {} instead of {}.",
                         name,
                         time(change.after),
                         component,
                         time(change.before));
    case CodeChange::Kind::kCpu:
      return fmt::format("{} now needs {} of CPU time for a request instead of {}.",
                         component,
                         time(change.after),
                         time(change.before));
    case CodeChange::Kind::kSize:
      return fmt::format("{} now has {} {} instead of {}.",
                         component,
                         size(change.after),
                         name,
                         size(change.before));
  }
  return calls_sentence(change);
}

std::string root_names(const std::vector<traced::SpanName>& roots) {
  return fmt::format("{}", fmt::join(collected(roots, &traced::SpanName::name), ", "));
}

/// The rule for two designs. An operation of a model may be split or renamed by chance, so only the
/// traces tell which ones have gone.
std::vector<GateRow> lost_at_peak(const RecordingComparison& result) {
  const RunResult& old = result.before.at_peak;
  return lost_service({.overloads = old.overloads, .expectations = old.expectations},
                      result.after.at_peak);
}

std::vector<GateRow> recording_rows(const RecordingComparison& result) {
  std::vector<GateRow> rows{
      {"capacity", result.capacity_verdict, result.capacity ? "" : "unknown", "1/s"}};
  if (result.capacity) {
    rows.front().before = result.before.capacity;
    rows.front().after = result.after.capacity.value_or(0);
  }
  for (const traced::TracedLatency& latency : result.latencies) {
    rows.push_back({fmt::format("mean({})", latency.root.name),
                    latency.verdict,
                    "",
                    "ns",
                    latency.before,
                    latency.after});
  }
  for (const traced::SpanName& root : result.gone) {
    rows.push_back({"operation " + root.name, Verdict::kInconclusive, "removed"});
  }
  return joined(std::move(rows), lost_at_peak(result));
}

/// "At 50/s, 40% of shop requests fail; the limit is 1%." Empty if no row has this verdict.
std::string peak_sentence(const RecordingComparison& result, Verdict verdict) {
  const std::vector<GateRow> rows = lost_at_peak(result);
  const GateRow* const row = find_in(rows, verdict, &GateRow::verdict);
  if (row == nullptr) {
    return "";
  }
  const std::vector<const ExpectationResult*> objectives = by_urgency(result.after.at_peak);
  const bool is_missed =
      verdict == Verdict::kMissed && !objectives.empty() && objectives.front()->verdict == verdict;
  return fmt::format("At {}, {}",
                     rough_rate(result.peak),
                     is_missed ? reports::value_and_limit_text(*objectives.front())
                               : row->name + ": " + row->change + ".");
}

std::string undecided_reason(const RecordingComparison& result) {
  if (!result.stop_reason.empty()) {
    return "The search for the capacity was " + result.stop_reason + ".";
  }
  if (result.common_slowdown) {
    return fmt::format(
        "Everything is slower by a factor of {}, so the cause is the machine or shared code. "
        "Record "
        "both versions on one machine.",
        rough_number(*result.common_slowdown));
  }
  if (!result.obstacles.empty()) {
    return fmt::format("There is no capacity, because {}.", fmt::join(result.obstacles, ", and "));
  }
  if (result.traces_needed > 0) {
    return fmt::format("{} traces are too few. Record about {} of each version.",
                       reports::grouped(static_cast<std::uint64_t>(result.traces)),
                       reports::grouped(static_cast<std::uint64_t>(result.traces_needed)));
  }
  return result.gone.empty()
             ? peak_sentence(result, Verdict::kInconclusive)
             : fmt::format("The newer recording lacks {}.", root_names(result.gone));
}

bool leads_with_change(const RecordingComparison& result) {
  return verdict_of(result) == Verdict::kMissed && !result.changes.empty() &&
         result.changes.front().harm > 0;
}

std::string verdict_sentence(const RecordingComparison& result) {
  if (verdict_of(result) == Verdict::kInconclusive) {
    return undecided_reason(result);
  }
  if (verdict_of(result) == Verdict::kMet) {
    return fmt::format(
        "The capacity is {} to {} of the former one, and no operation is clearly slower.",
        reports::whole_percent(result.capacity->lowest),
        reports::whole_percent(result.capacity->highest));
  }
  const auto* const slow =
      find_in(result.latencies, Verdict::kMissed, &traced::TracedLatency::verdict);
  const std::string peak = peak_sentence(result, Verdict::kMissed);
  const std::string reason =
      leads_with_change(result) ? change_sentence(result.changes.front())
      : !result.added.empty() && result.after.capacity &&
              result.capacity_verdict == Verdict::kMissed
          ? fmt::format("The new {} lowers the capacity.", root_names(result.added))
      : slow != nullptr ? slow->root.name + " is slower."
      : peak.empty()    ? "The capacity is lower."
                        : "";
  return reason + (reason.empty() || peak.empty() ? "" : " ") + peak;
}

Table outlook_table(const RecordingComparison& result) {
  Table table({{"", Table::Align::kLeft, 24},
               {"before", Table::Align::kRight},
               {"after", Table::Align::kRight},
               {""}});
  const auto time = [](double value) {
    return std::isinf(value) ? "overload" : reports::duration(reports::two_digits(value));
  };
  const auto p99 = [&time](const traced::Outlook& one) {
    const bool has_errors = !one.at_peak.operations.empty() && one.at_peak.overloads.empty();
    return std::isinf(*one.p99) && has_errors ? "failed" : time(*one.p99);
  };
  const auto rate = [](const std::optional<double>& value) {
    return value ? rough_rate(*value) : "none";
  };
  if (result.capacity) {
    table.add_row(
        {{"p99 at " + rough_rate(result.peak)}, {p99(result.before)}, {p99(result.after)}, {""}});
    table.add_row(
        {{"capacity"},
         {rate(result.before.capacity)},
         {rate(result.after.capacity)},
         {result.after.limit.empty() ? "" : printable("limited by " + result.after.limit)}});
  }
  for (const traced::TracedLatency& latency : result.latencies) {
    if (latency.verdict != Verdict::kMet) {
      table.add_row({{printable(latency.root.name)},
                     {time(latency.before)},
                     {time(latency.after)},
                     {"mean in the traces"}});
    }
  }
  return table;
}

reports::Findings recording_findings(const RecordingComparison& result) {
  reports::Findings answer;
  answer.answer_comparison(verdict_of(result), verdict_sentence(result));
  for (std::size_t index = leads_with_change(result) ? 1 : 0;
       index < std::min(result.changes.size(), kChangesTold);
       ++index) {
    answer.say(change_sentence(result.changes[index]));
  }
  answer.add(outlook_table(result));
  if (verdict_of(result) == Verdict::kMissed &&
      (result.common_slowdown || !result.obstacles.empty())) {
    answer.caveat(undecided_reason(result));
  }
  if (verdict_of(result) == Verdict::kMet) {
    answer.label("Basis",
                 "the range covers the chance in the traces, but not the error of the models");
  }
  if (verdict_of(result) == Verdict::kMet && result.after.capacity < result.peak) {
    answer.caveat("The peak is above the capacity. This check judges only the change.");
  }
  if (result.capacity && !result.unknown_waits.empty()) {
    answer.caveat(fmt::format("The capacities are upper bounds: the facts lack the places of {}.",
                              fmt::join(result.unknown_waits, " and ")));
  }
  for (const auto& [roots, reason] : {std::pair(&result.gone, "only the older recording has it"),

                                      {&result.rare, "it has too few traces"}}) {
    if (!roots->empty()) {
      answer.caveat(fmt::format("Not compared, because {}: {}.", reason, root_names(*roots)));
    }
  }
  if (!result.added.empty()) {
    answer.caveat(fmt::format("New, and so only in the load of the newer version: {}.",
                              root_names(result.added)));
  }
  return answer;
}

Json finite_or_null(const std::optional<double>& value) {
  return value && std::isfinite(*value) ? Json(*value) : Json();
}

void add_recording_json(const RecordingComparison& result, Json& document) {
  const auto outlook = [](const traced::Outlook& one) -> Json {
    return Json::Object{
        {"capacity", one.capacity}, {"limit", one.limit}, {"p99_ns", finite_or_null(one.p99)}};
  };
  const auto change = [](const CodeChange& one) -> Json {
    constexpr std::array kKinds{"calls", "time", "cpu", "size"};
    return Json::Object{{"after", finite_or_null(one.after)},
                        {"before", finite_or_null(one.before)},
                        {"component", one.place.operation.component},
                        {"kind", kKinds.at(static_cast<std::size_t>(one.kind))},
                        {"name", one.place.operation.name},
                        {"request", one.place.root.name},
                        {"text", change_sentence(one)}};
  };
  const traced::Ratio ratio = result.capacity.value_or(traced::Ratio());
  document.set(
      "recordings",
      Json::Object{
          {"after", outlook(result.after)},
          {"before", outlook(result.before)},
          {"capacity_ratio",
           result.capacity ? Json(std::vector{ratio.lowest, ratio.value, ratio.highest}) : Json()},
          {"changes", collected(result.changes, change)},
          {"common_slowdown", result.common_slowdown},
          {"events", result.effort.events},
          {"peak", result.peak},
          {"traces", result.traces},
          {"unknown_waits", result.unknown_waits},
          {"traces_needed",
           verdict_of(result) == Verdict::kInconclusive ? result.traces_needed : 0}});
}

}  // namespace

Verdict verdict_of(const RecordingComparison& result) {
  return reports::GatedDesign{.file = "", .rows = recording_rows(result)}.verdict();
}

GateAnswer answer_of(const RecordingComparison& result,
                     const std::string& before,
                     const std::string& after) {
  // The first row has the verdict of the whole check, with its reason.
  std::vector<GateRow> rows =
      joined({{"code", verdict_of(result), verdict_sentence(result)}}, recording_rows(result));
  if (!result.capacity) {
    rows.erase(rows.begin() + 1);
  }
  const reports::GateReport report{
      .ref = before, .commit = "", .designs = {{.file = after, .rows = rows}}};
  GateAnswer answer{
      recording_findings(result), reports::json_of(report), reports::as_checked(report)};
  add_recording_json(result, answer.json);
  return answer;
}

}  // namespace napkin::cli
