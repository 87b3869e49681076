#include "reports/terminal/comparison_summary.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/change_text.h"
#include "reports/files/json.h"
#include "reports/text/table.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/stats/analysis/clusters.h"

namespace napkin::reports {

namespace {

std::string signed_text(double value, std::string_view unit) {
  if (!std::isfinite(value)) {
    return "-";
  }
  const std::string size = with_unit(std::abs(value), unit);
  return value == 0 ? size : (value < 0 ? "-" : "+") + size;
}

std::string interval_text(const Change& change) {
  const Estimate& difference = change.joint;
  if (change.verdict == ChangeVerdict::kEqual) {
    return "0";
  }
  if (!difference.has_interval() || !std::isfinite(*difference.highest - *difference.lowest)) {
    return "-";
  }
  // The interval of a latency is skewed. Its end towards 0 decides the verdict.
  const double end = *difference.value > 0 ? *difference.lowest : *difference.highest;
  return "+-" + with_unit(std::abs(*difference.value - end), change.unit);
}

Table::Cell verdict_cell(ChangeVerdict verdict) {
  switch (verdict) {
    case ChangeVerdict::kWorse:
      return {"WORSE", Colour::kRed};
    case ChangeVerdict::kBetter:
      return {"better", Colour::kGreen};
    case ChangeVerdict::kChange:
      return {"changed", Colour::kYellow};
    case ChangeVerdict::kNoise:
      return {"noise"};
    case ChangeVerdict::kEqual:
      return {"equal"};
    case ChangeVerdict::kUndecided:
      break;
  }
  return {"undecided"};
}

/// Such intervals take the planned changes for noise, so their width predicts nothing.
bool lacks_replications(const ComparisonText& text) {
  return text.steady_seconds == 0 && text.replications < kReplicationsMin;
}

/// About how many times more data to try next; 0 if that is not known.
double advised_times(const ComparisonText& text) {
  return text.gate.times_longer > 0 && lacks_replications(text)
             ? double{kReplicationsMin} / static_cast<double>(text.replications)
             : text.gate.times_longer;
}

/// "About 40 replications, or one run of about 6min on each side, would decide."
std::string deciding_text(const ComparisonText& text) {
  if (lacks_replications(text)) {
    return fmt::format("Try {} replications.", kReplicationsMin);
  }
  const double runs =
      std::ceil(std::max(text.gate.times_longer, 2.0) * static_cast<double>(text.replications));
  const std::string replications =
      fmt::format("About {:.0f} replications", std::max(runs, 2.0 * kReplicationsMin));
  return text.steady_seconds > 0 && text.gate.times_longer > 0
             ? fmt::format("{}, or one run of about {} on each side, would decide.",
                           replications,
                           duration(1e9 * two_digits(runs * text.steady_seconds)))
             : replications + " would decide.";
}

}  // namespace

std::string comparison_summary(const ComparisonText& text,
                               const std::vector<Change>& changes,
                               const SummaryOptions& options) {
  const std::string how =
      text.paired
          ? fmt::format("{} pair{} of replications {}",
                        text.replications,
                        text.replications == 1 ? "" : "s",
                        text.has_other_names
                            ? "with one seed; components with other names draw other random numbers"
                            : "with the same random numbers on both sides")
          : "independent samples: seeds or replications differ, so noise does not cancel";
  const Change* const main = main_change(changes);
  std::string result =
      main == nullptr ? "" : wrap(printable(change_text(*main)), options.width) + "\n";
  result += wrap(fmt::format("{} -> {}: {}.", printable(text.first), printable(text.second), how),
                 options.width) +
            "\n\n";
  Table table({{"Value", Table::Align::kLeft, 16},
               {"first", Table::Align::kRight},
               {"second", Table::Align::kRight},
               {"change", Table::Align::kRight},
               {"margin", Table::Align::kRight},
               {"verdict", Table::Align::kLeft}});
  for (const Change& change : changes) {
    table.add_row({{printable(change.name)},
                   {printable(with_unit(change.first, change.unit))},
                   {printable(with_unit(change.second, change.unit))},
                   {printable(signed_text(*change.difference.value, change.unit))},
                   {printable(interval_text(change))},
                   verdict_cell(change.verdict)});
  }
  result += table.render({.width = options.width, .colour = options.colour});
  std::string notes = fmt::format(
      "A change counts as better or WORSE if it exceeds its margin of noise. Chance alone causes "
      "that in at most {} of such tables.",
      percent(kFalseAlarms));
  notes = wrap(notes, options.width);
  if (const Change* const open = find_in(changes, ChangeVerdict::kUndecided, &Change::verdict)) {
    notes += "\n" + wrap(fmt::format("No interval: {}.", open->difference.withheld), options.width);
  }
  if (const std::string skipped = skipped_text(text.times); !skipped.empty()) {
    notes += "\n" + wrap(skipped, options.width);
  }
  return result + notes + "\n";
}

std::string gate_text(const ComparisonText& text, const SummaryOptions& options) {
  const GateVerdict& gate = text.gate;
  std::vector<std::string> lines = collected(text.limits, [&gate](const std::string& limit) {
    return limit + (find_in(gate.failed, limit) != nullptr      ? ": FAILED"
                    : find_in(gate.undecided, limit) != nullptr ? ": undecided"
                                                                : ": holds");
  });
  if (text.limits.empty()) {
    lines = collected(gate.failed, [](const std::string& name) {
      return fmt::format("FAILED: {} is worse by more than {}", name, whole_percent(kWorseMax));
    });
  }
  if (gate.verdict == Verdict::kMet && text.limits.empty()) {
    lines.push_back(
        fmt::format("PASSED: no mean, p50, p99, rate or error rate is worse by as much as {}.",
                    whole_percent(kExcludedChange)));
  } else if (gate.verdict == Verdict::kInconclusive && gate.undecided.empty()) {
    lines.emplace_back(!text.gone.empty() ? "UNDECIDED: an operation has gone."
                       : !text.later_overload.empty()
                           ? "UNDECIDED: the runs end too early."
                           : "UNDECIDED: the results have no value in common.");
  } else if (gate.verdict == Verdict::kInconclusive) {
    const std::string what = text.limits.empty() ? fmt::format(" {} may be worse by {}.",
                                                               fmt::join(gate.undecided, ", "),
                                                               whole_percent(kExcludedChange))
                                                 : "";
    lines.push_back(fmt::format("UNDECIDED:{} {}", what, deciding_text(text)));
  }
  if (!text.later_overload.empty()) {
    lines.push_back(fmt::format("On the second side, {}.", text.later_overload));
  }
  if (!text.gone.empty()) {
    lines.push_back(fmt::format("Not compared, because only the first side has it: {}.",
                                fmt::join(text.gone, ", ")));
  }
  std::string result;
  for (const std::string& line : lines) {
    result += wrap(printable(line), options.width) + "\n";
  }
  return result;
}

std::string comparison_json(const ComparisonText& text, const std::vector<Change>& changes) {
  const Json::Array array = collected(changes, [](const Change& change) -> Json {
    return Json::Object{{"difference", change.difference.value},
                        {"first", change.first},
                        {"highest", change.difference.highest},
                        {"joint_highest", change.joint.highest},
                        {"joint_lowest", change.joint.lowest},
                        {"lowest", change.difference.lowest},
                        {"name", change.name},
                        {"second", change.second},
                        {"unit", change.unit},
                        {"verdict", std::string(to_string(change.verdict))},
                        {"withheld", change.difference.withheld}};
  });
  return Json(Json::Object{{"changes", array},
                           {"failed", text.gate.failed},
                           {"false_alarms", kFalseAlarms},
                           {"first", text.first},
                           {"gone", text.gone},
                           {"paired", text.paired},
                           {"second", text.second},
                           {"times_longer", advised_times(text)},
                           {"undecided", text.gate.undecided},
                           {"verdict", to_string(text.gate.verdict)}})
             .pretty() +
         "\n";
}

}  // namespace napkin::reports
