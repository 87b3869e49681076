#include "reports/objectives.h"

#include <algorithm>

#include <fmt/format.h>

#include "reports/findings.h"
#include "reports/text/sparkline.h"
#include "reports/verdicts.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/measure/assessment.h"
#include "sim/measure/result_queries.h"

namespace napkin::reports {

namespace {

using enum Table::Align;
constexpr std::size_t kBarWidth = 12;

/// A bar that is full at the limit. Larger values are cut off.
std::string bar_of(double used) {
  if (used <= 1) {
    return horizontal_bar(used, kBarWidth) + "│";
  }
  constexpr double kBeyond = 2;  // columns
  const double beyond = (used - 1) * kBarWidth;
  std::string bar = horizontal_bar(1, kBarWidth) + "┃";
  bar += beyond >= 1 ? "█" : "";
  bar += beyond >= kBeyond ? "█" : "";
  return bar + (beyond > kBeyond ? "▶" : "");
}

}  // namespace

std::string interval_text(const ExpectationResult& objective) {
  if (!objective.lowest || !objective.highest || *objective.lowest == *objective.highest ||
      !std::isfinite(*objective.highest)) {
    return "";
  }
  std::string lowest = with_unit(*objective.lowest, objective.unit);
  const std::string highest = with_unit(*objective.highest, objective.unit);
  const auto unit_of = [](const std::string& text) {
    return text.substr(text.find_last_of("0123456789") + 1);
  };
  if (unit_of(lowest) == unit_of(highest)) {
    lowest.resize(lowest.size() - unit_of(lowest).size());
  }
  return lowest + " to " + highest;
}

Table objectives_table(const RunResult& result, std::size_t rows_max) {
  const std::vector<ExpectationResult> objectives = urgent_lines(result);
  const bool has_intervals = std::ranges::any_of(
      objectives, [](const ExpectationResult& one) { return !interval_text(one).empty(); });
  const bool has_bars = std::ranges::any_of(
      objectives, [](const ExpectationResult& one) { return used_of_limit(one).has_value(); });
  Table table({{"", kLeft},
               {"objective", kLeft, 20},
               {"measured", kRight, 8},
               {has_intervals ? "likely range" : "", kRight},
               {has_bars ? "of the limit" : "", kLeft}});
  std::size_t hidden = 0;
  for (std::size_t index = 0; index < objectives.size(); ++index) {
    const ExpectationResult& objective = objectives[index];
    if (index >= rows_max && !is_about_correctness(objective)) {
      ++hidden;
      continue;
    }
    const JudgedLine line = judged_line(objective);
    const std::optional<double> used = used_of_limit(objective);
    const Colour colour = colour_of(line.word);
    table.add_row({mark_cell(objective.verdict),
                   {printable(line.label())},
                   {printable(line.measured)},
                   {interval_text(objective), Colour::kDim},
                   {used ? bar_of(*used) : "", colour}});
    const bool is_headline = index == 0;  // the headline already contains its reason
    if (objective.verdict == Verdict::kInconclusive && !is_headline && !line.reason.empty()) {
      table.add_note("  " + printable(line.reason));
    }
    if (!line.runs.empty()) {
      table.add_note("  " + printable(line.runs));
    }
  }
  if (hidden > 0) {
    table.add_note(fmt::format("and {} more, with -v", hidden));
  }
  return table;
}

}  // namespace napkin::reports
