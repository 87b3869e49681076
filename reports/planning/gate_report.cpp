#include "reports/planning/gate_report.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/estimate_lines.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using DesignState = GatedDesign::State;

Verdict worst_among(const std::vector<Verdict>& verdicts) {
  return find_in(verdicts, Verdict::kMissed) != nullptr         ? Verdict::kMissed
         : find_in(verdicts, Verdict::kInconclusive) != nullptr ? Verdict::kInconclusive
                                                                : Verdict::kMet;
}

std::string gate_word(Verdict verdict) {
  return verdict == Verdict::kMet ? "passed" : verdict == Verdict::kMissed ? "failed" : "undecided";
}

std::string state_word(DesignState state) {
  return std::array{"unchanged", "changed", "new", "deleted"}.at(static_cast<std::size_t>(state));
}

std::string gate_value(const GateRow& row, const std::optional<double>& value) {
  return !value                   ? "-"
         : row.unit == "requests" ? with_prefix(std::round(*value))
         : row.name == "cost"     ? planning::amount(*value, row.unit)
                                  : with_unit(*value, row.unit);
}

std::string gate_change(const GateRow& row) {
  if (!row.before || !row.after || *row.before == *row.after) {
    return "";
  }
  const double change =
      100 * (row.unit == "ratio" ? *row.after - *row.before : *row.after / *row.before - 1);
  return !std::isfinite(change) || std::abs(change) < 0.05
             ? ""
             : fmt::format("{:+.{}f}{}",
                           change,
                           std::abs(change) < 10 ? 1 : 0,
                           row.unit == "ratio" ? " points" : "%");
}

/// In the unit of the change.
std::string gate_margin(const GateRow& row) {
  const double size = row.unit == "ratio" ? 1 : row.before.value_or(0);
  const double margin = size > 0 ? 100 * row.margin.value_or(0) / size : 0;
  return gate_change(row).empty() || margin < 0.05
             ? ""
             : fmt::format("±{:.{}f}", margin, margin < 10 ? 1 : 0);
}

std::string row_word(const GateRow& row) {
  return !row.accepted.empty()                              ? "accepted"
         : !row.is_compared && row.verdict == Verdict::kMet ? "not compared"
                                                            : gate_word(row.verdict);
}

/// "Changed: a, b, and 3 more keys." Empty without any.
std::string list_sentence(const std::string& label, std::vector<std::string> items) {
  constexpr std::size_t kNamedMax = 6;
  if (items.size() > kNamedMax) {
    const std::string rest = fmt::format("and {} more", items.size() - kNamedMax + 1);
    items.resize(kNamedMax - 1);
    items.push_back(rest);
  }
  return items.empty() ? "" : fmt::format("{}: {}.", label, fmt::join(items, "; "));
}

void add_summary(const GatedDesign& design, Findings& answer) {
  answer.say(list_sentence("Renamed", design.renames));
  answer.say(list_sentence("Changed", design.changes));
  if (const std::string test = list_sentence("The test has changed", design.test_changes);
      !test.empty()) {
    answer.say(
        fmt::format("{} Both versions took the {} test for the values below, and each its own for "
                    "the objectives.",
                    test,
                    design.takes_old_test ? "old" : "new"));
  }
  answer.say(design.cause);
  answer.say(
      list_sentence("Cost a month", collected(design.costs, [&design](const CostChange& one) {
                      return fmt::format("{} from {} to {}",
                                         one.component,
                                         planning::amount(one.before, design.currency),
                                         planning::amount(one.after, design.currency));
                    })));
}

std::string row_sentence(const GateRow& row) {
  if (!row.is_compared) {
    return "not compared, because neither version has a value in each run";
  }
  return row.change.empty()
             ? fmt::format("from {} to {}", gate_value(row, row.before), gate_value(row, row.after))
             : row.change;
}

Table design_table(const GatedDesign& design) {
  Table table({{"Verdict"},
               {"what", Table::Align::kLeft, 24},
               {"before", Table::Align::kRight},
               {"after", Table::Align::kRight},
               {"change", Table::Align::kRight, 0, true},
               {"", Table::Align::kLeft, 0, true}});
  for (const GateRow& row : design.rows) {
    const Table::Cell verdict =
        !row.accepted.empty()                           ? Table::Cell{"accepted", Colour::kYellow}
        : row.verdict == Verdict::kMissed               ? Table::Cell{"FAILED", Colour::kRed}
        : row.verdict == Verdict::kMet && row.is_better ? Table::Cell{"better", Colour::kGreen}
        : row.verdict == Verdict::kMet                  ? Table::Cell{row_word(row)}
                                                        : Table::Cell{"undecided", Colour::kYellow};
    const bool is_word = !row.change.empty() && row.change.find(' ') == std::string::npos;
    table.add_row({verdict,
                   {printable(row.name)},
                   {printable(gate_value(row, row.before))},
                   {is_word ? row.change : printable(gate_value(row, row.after))},
                   {gate_change(row)},
                   {gate_margin(row)}});
    if (!row.is_compared && row.verdict != Verdict::kMet) {
      table.add_note(row_sentence(row));
    }
    if (!row.change.empty() && !is_word) {
      table.add_note(printable(row.change));
    }
    if (!row.accepted.empty()) {
      table.add_note(printable("because: " + row.accepted));
    }
  }
  return table;
}

std::string gate_headline(const GateReport& report) {
  const auto same =
      std::ranges::count(report.designs, DesignState::kUnchanged, &GatedDesign::state);
  const auto changed = std::ssize(report.designs) - same;
  const auto alike = std::ranges::count(report.designs, report.verdict(), &GatedDesign::verdict);
  const std::string designs = fmt::format("{} changed design{}", changed, changed == 1 ? "" : "s");
  return fmt::format(
      "{} against {} ({}){}.",
      changed == 0 ? "PASSED: no design has changed"
      : report.verdict() == Verdict::kMet
          ? "PASSED: " + designs
          : fmt::format("{}: {} of {}",
                        report.verdict() == Verdict::kMissed ? "FAILED" : "UNDECIDED",
                        alike,
                        designs),
      report.ref,
      report.commit.substr(0, 8),
      same > 0 && changed > 0 ? fmt::format("; {} unchanged", same) : "");
}

}  // namespace

Verdict GatedDesign::verdict() const {
  return worst_among(joined(collected(rows, &GateRow::counted),
                            {error.empty() ? Verdict::kMet : Verdict::kInconclusive}));
}

Verdict GateReport::verdict() const {
  return worst_among(collected(designs, &GatedDesign::verdict));
}

Findings findings_of(const GateReport& report) {
  Findings answer;
  answer.say(gate_headline(report));
  for (const std::string& note : report.notes) {
    answer.say(note);
  }
  const auto is_by_noise = [](const GateRow& row) {
    return row.counted() == Verdict::kInconclusive && row.is_compared && row.name != "base" &&
           !row.name.starts_with("guarantee ");
  };
  std::vector<std::string> lines;
  for (const GatedDesign& design : report.designs) {
    if (design.state == DesignState::kUnchanged && design.old_file.empty()) {
      continue;
    }
    answer.begin_section(
        fmt::format("{}: {}{}",
                    design.file,
                    state_word(design.state),
                    design.old_file.empty() ? "" : ", renamed from " + design.old_file));
    answer.say(design.error.empty()
                   ? ""
                   : "Not judged: " + design.error.substr(0, design.error.find('\n')));
    add_summary(design, answer);
    answer.add(design_table(design));
    for (const std::string& note : design.notes) {
      answer.note(note);
    }
    answer.note(design.verdict() == Verdict::kInconclusive && design.error.empty() &&
                        std::ranges::any_of(design.rows, is_by_noise)
                    ? "More --effort, or a longer run.duration, may decide."
                    : "");
    for (const GateRow& row : design.rows) {
      if (design.error.empty() && row.counted() != Verdict::kMet &&
          row.counted() == design.verdict()) {
        lines.push_back(fmt::format("{}: {} #", design.file, row.name));
      }
    }
  }
  if (!lines.empty()) {
    answer.begin_section("If a change is wanted");
    answer.say(
        fmt::format("Run this command again with --accept \"REASON\", or add these lines to {} at "
                    "the top of the repository, with the reason after the #.",
                    kAcceptedFile));
  }
  for (const std::string& line : lines) {
    answer.add_command(line);
  }
  const auto doubtful = std::ranges::find_if(
      report.designs, [](const GatedDesign& one) { return !one.doubt.empty(); });
  if (doubtful != report.designs.end() && report.verdict() == Verdict::kMet) {
    answer.qualify(doubtful->doubt);
  }
  return answer;
}

Json json_of(const GateReport& report) {
  const auto row = [](const GateRow& one) -> Json {
    return Json::Object{{"accepted", one.accepted},
                        {"after", one.after},
                        {"before", one.before},
                        {"change", one.change},
                        {"name", one.name},
                        {"unit", one.unit},
                        {"is_better", one.is_better},
                        {"margin", one.margin},
                        {"verdict", row_word(one)}};
  };
  const auto cost = [](const CostChange& one) -> Json {
    return Json::Object{{"after", one.after}, {"before", one.before}, {"component", one.component}};
  };
  const auto design = [&](const GatedDesign& one) -> Json {
    return Json::Object{{"cause", one.cause},
                        {"changes", one.changes},
                        {"costs", collected(one.costs, cost)},
                        {"renames", one.renames},
                        {"runs", one.runs},
                        {"test_changes", one.test_changes},
                        {"error", one.error},
                        {"file", one.file},
                        {"notes", one.notes},
                        {"old_file", one.old_file},
                        {"rows", collected(one.rows, row)},
                        {"state", state_word(one.state)},
                        {"verdict", gate_word(one.verdict())}};
  };
  std::uint64_t events = 0;
  for (const GatedDesign& one : report.designs) {
    events += one.events;
  }
  return Json::Object{{"base", report.ref},
                      {"events", events},
                      {"commit", report.commit},
                      {"designs", collected(report.designs, design)},
                      {"notes", report.notes},
                      {"verdict", gate_word(report.verdict())},
                      {"version", 1}};
}

std::vector<CheckedScenario> as_checked(const GateReport& report) {
  return collected(report.designs, [](const GatedDesign& design) {
    CheckedScenario checked{design.file, {}, design.error};
    checked.result.seed = design.seed;
    checked.result.replications = design.runs;
    for (const GateRow& row : design.rows) {
      if (!row.is_compared && row.verdict == Verdict::kMet) {
        continue;  // it is no passed test
      }
      checked.result.expectations.push_back(
          {.text = row.name + (row.accepted.empty() ? "" : " (accepted: " + row.accepted + ")"),
           .position = {design.file},
           .verdict = row.counted(),
           .reason = row_sentence(row)});
    }
    return checked;
  });
}

}  // namespace napkin::reports
