#include "reports/terminal/summary_tables.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/verdicts.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/measure/assessment.h"
#include "sim/measure/result_queries.h"

namespace napkin::reports {

namespace {

constexpr std::array kQuantiles{0.5, 0.9, 0.99, 0.999};
constexpr std::array<std::string_view, 4> kQuantileNames{"p50", "p90", "p99", "p99.9"};
using enum Table::Align;

/// About the latency that a table shows, for the choice of its unit.
std::int64_t size_of_cell(const OperationResult& operation, double quantile) {
  Histogram all = operation.latency;
  if (operation.overdue() > 0) {
    all.merge(operation.open);
  }
  return all.value_at_quantile(quantile);
}

std::vector<TimeUnit> quantile_units(const RunResult& result) {
  std::vector<TimeUnit> units;
  for (const double quantile : kQuantiles) {
    std::int64_t largest = 0;
    for (const OperationResult& operation : result.operations) {
      largest = std::max(largest, size_of_cell(operation, quantile));
    }
    units.push_back(time_unit_for(static_cast<double>(largest)));
  }
  return units;
}

/// A percentile; "failed" if it falls among failed requests, which count as infinitely slow. The
/// page and the objectives show the same estimate.
std::string latency_text(const OperationResult& operation,
                         std::size_t column,
                         const TimeUnit& unit) {
  constexpr std::array<std::string_view, 4> kEstimates{"p50", "p90", "p99", "p999"};
  const auto found =
      std::ranges::find(operation.estimates, kEstimates[column], &NamedEstimate::name);
  if (found != operation.estimates.end() && found->estimate.value &&
      std::isfinite(*found->estimate.value)) {
    return significant(*found->estimate.value / unit.nanoseconds);
  }
  const double rank = kQuantiles[column] * static_cast<double>(operation.tally.finished());
  const auto completed = static_cast<double>(operation.tally.completed);
  if (completed < rank) {
    return "failed";
  }
  if (operation.latency.empty() || completed == 0) {
    return "-";
  }
  return significant(static_cast<double>(operation.latency.value_at_quantile(rank / completed)) /
                     unit.nanoseconds);
}

std::string errors_text(const Tally& tally) {
  return tally.finished() == 0 ? "-" : percent(tally.error_ratio());
}

// "failed: 123 time_out, 4 refused; 3 dropped; 12 in flight at the end"
std::string misfortunes(const Tally& tally) {
  std::vector<std::string> parts;
  std::string kinds;
  for (const auto& [kind, count] : tally.failed) {
    if (count > 0) {
      kinds += fmt::format("{}{} {}",
                           kinds.empty() ? "failed: " : ", ",
                           grouped(static_cast<std::uint64_t>(count)),
                           printable(kind));
    }
  }
  if (!kinds.empty()) {
    parts.push_back(kinds);
  }
  if (tally.dropped > 0) {
    parts.push_back(grouped(static_cast<std::uint64_t>(tally.dropped)) +
                    " dropped without an answer");
  }
  return fmt::format("{}", fmt::join(parts, "; "));
}

// "shard[3].primary" of "threads.shard[3].primary", "[2]" of "api[2]".
std::string within_component(std::string_view address, std::string_view component) {
  if (address.starts_with(component)) {
    address.remove_prefix(component.size());
    address.remove_prefix(address.starts_with('.') ? 1 : 0);
  }
  return printable(address);
}

Tally tally_of(const ComponentResult& component) {
  Tally sum;
  for (const InstanceResult& instance : component.instances) {
    sum.merge(instance.tally());
  }
  return sum;
}

/// Includes calls that did not arrive because the component was down.
std::string caused_text(const ComponentResult& component, const Tally& tally) {
  std::int64_t caused = 0;
  for (const auto& [kind, calls] : component.caused) {
    caused += calls;
  }
  const std::int64_t calls = tally.completed + std::max(tally.finished() - tally.completed, caused);
  return calls == 0 ? "-" : percent(static_cast<double>(caused) / static_cast<double>(calls));
}

std::string layout_of(const ComponentResult& component) {
  return component.layout.empty() ? fmt::format("{}", component.instances.size())
                                  : printable(component.layout);
}

void add_instance_notes(Table& table, const ComponentResult& component) {
  constexpr std::size_t kShown = 3;
  std::vector<std::string> notes;
  for (const InstanceResult& instance : component.instances) {
    for (const std::string& note : instance.notes) {
      notes.push_back(printable(instance.address) + ": " + printable(note));
    }
  }
  for (std::size_t index = 0; index < std::min(kShown, notes.size()); ++index) {
    table.add_note(notes[index]);
  }
  if (notes.size() > kShown) {
    table.add_note(fmt::format("and {} more notes", notes.size() - kShown));
  }
}

// "shard[3].primary", with the resource name if the instance has several.
std::string busiest_text(const BusiestInstance& busiest, const ComponentResult& component) {
  const std::string& role = busiest.instance->label;
  std::string text = !busiest.resource->pool
                         ? within_component(busiest.instance->address, component.name)
                     : role.empty() ? "all"
                                    : "each " + printable(role);
  if (text.empty() || busiest.instance->resources.size() > 1) {
    text += (text.empty() ? "" : " ") + printable(busiest.resource->name);
  }
  return text;
}

std::vector<Table::Cell> component_row(const ComponentResult& component) {
  const std::optional<BusiestInstance> busiest = busiest_instance(component);
  std::vector<Table::Cell> row{
      {printable(component.name)}, {printable(component.kind)}, {layout_of(component)}};
  if (busiest.has_value()) {
    const ResourceResult& resource = *busiest->resource;
    row.push_back({busiest_text(*busiest, component)});
    row.push_back({whole_percent(resource.lasting().utilisation)});
    row.push_back({with_prefix(resource.queue_mean)});
    row.push_back({with_prefix(static_cast<double>(resource.queue_maximum))});
  } else {
    row.insert(row.end(), 4, {"-"});
  }
  const Tally tally = tally_of(component);
  row.push_back({caused_text(component, tally)});
  row.push_back({errors_text(tally)});
  return row;
}

void add_judged(Table& table, const JudgedLine& line, const std::string& interval = {}) {
  table.add_row({{printable(line.label())},
                 {printable(line.measured) + interval},
                 {printable(line.limit)},
                 {upper_case(line.word), colour_of(line.word)}});
  for (const std::string& note : {line.says, line.reason}) {
    if (!note.empty()) {
      table.add_note(printable(note));
    }
  }
}

}  // namespace

namespace {

// "1.2%" of the value, or "-" without an interval.
std::string half_width(const OperationResult& operation, std::string_view name) {
  const Estimate* const estimate = operation.find_estimate(name);
  if (estimate == nullptr || !estimate->has_interval() || estimate->value == 0) {
    return "-";
  }
  return percent((*estimate->highest - *estimate->lowest) / 2 / *estimate->value);
}

// The relative error of each value of an operation, in percent, below its row.
void add_intervals(Table& table, const OperationResult& operation) {
  const bool any = std::ranges::any_of(operation.estimates,
                                       [](const auto& one) { return one.estimate.has_interval(); });
  if (any) {
    table.add_row({{"  +- at 95%"},
                   {half_width(operation, "rate")},
                   {half_width(operation, "error_ratio")},
                   {half_width(operation, "p50")},
                   {half_width(operation, "p90")},
                   {half_width(operation, "p99")},
                   {half_width(operation, "p999")}});
  }
}

}  // namespace

Table operations_table(const RunResult& result) {
  const std::vector<TimeUnit> units = quantile_units(result);
  std::vector<Table::Column> columns{
      {"Operation", kLeft, 12}, {"rate/s", kRight}, {"errors", kRight}};
  for (std::size_t index = 0; index < units.size(); ++index) {
    columns.push_back({fmt::format("{} {}", kQuantileNames[index], units[index].name), kRight});
  }
  Table table(std::move(columns));
  for (const OperationResult& operation : result.operations) {
    std::vector<Table::Cell> row{{printable(operation.name)},
                                 {with_prefix(result.per_second(operation.tally.completed))},
                                 {errors_text(operation.tally)}};
    for (std::size_t index = 0; index < units.size(); ++index) {
      row.push_back({latency_text(operation, index, units[index])});
    }
    table.add_row(std::move(row));
    add_intervals(table, operation);
    if (operation.closed_loop) {
      table.add_note("closed loop: users wait for each reply, so a stall affects few requests");
    }
    if (const std::string words = misfortunes(operation.tally); !words.empty()) {
      table.add_note(words);
    }
    if (operation.overdue() > 0) {
      table.add_note(grouped(static_cast<std::uint64_t>(operation.tally.in_flight)) +
                     " still open; percentiles count the time that they have waited");
    }
  }
  return table;
}

namespace {

/// The unit of the largest value, or a smaller one if the smallest value would start with zeros.
TimeUnit unit_of_column(const RunResult& result, double quantile) {
  std::int64_t smallest = std::numeric_limits<std::int64_t>::max();
  std::int64_t largest = 0;
  for (const OperationResult& operation : result.operations) {
    const std::int64_t value = size_of_cell(operation, quantile);
    smallest = value > 0 ? std::min(smallest, value) : smallest;
    largest = std::max(largest, value);
  }
  const TimeUnit unit = time_unit_for(static_cast<double>(largest));
  const bool is_too_large = static_cast<double>(smallest) < unit.nanoseconds / 100;
  return is_too_large ? time_unit_for(unit.nanoseconds / 1000) : unit;
}

}  // namespace

Table short_operations_table(const RunResult& result) {
  const TimeUnit units[] = {unit_of_column(result, 0.5), unit_of_column(result, 0.99)};
  Table table({{"", kLeft, 12},
               {"answers/s", kRight},
               {"failed", kRight},
               {fmt::format("p50 {}", units[0].name), kRight},
               {fmt::format("p99 {}", units[1].name), kRight}});
  for (const OperationResult& operation : result.operations) {
    table.add_row({{printable(operation.name)},
                   {with_prefix(result.per_second(operation.tally.completed))},
                   {errors_text(operation.tally)},
                   {latency_text(operation, 0, units[0])},
                   {latency_text(operation, 2, units[1])}});
  }
  if (std::ranges::any_of(result.operations, [&units](const OperationResult& one) {
        return latency_text(one, 2, units[1]) == "failed";
      })) {
    table.add_note("a percentile is \"failed\" if too many requests fail to give it a time");
  }
  return table;
}

Table components_table(const RunResult& result) {
  Table table({{"Component", kLeft, 9},
               {"kind", kLeft, 6},
               {"instances", kLeft, 6},
               {"busiest", kLeft, 12},
               {"use", kRight},
               {"queue", kRight, 5},
               {"max", kRight, 5},
               {"caused", kRight},
               {"errors", kRight}});
  constexpr std::size_t kUnfoldedMax = 14;
  const auto load_of = [](const ComponentResult& component) {
    const std::optional<BusiestInstance> busiest = busiest_instance(component);
    return busiest ? busiest->resource->utilisation : 0;
  };
  bool is_folded = false;
  for (const ComponentResult& component : result.components) {
    const auto is_busier_copy = [&](const ComponentResult& other) {
      return !other.common_name.empty() && other.common_name == component.common_name &&
             std::pair(load_of(other), &component) > std::pair(load_of(component), &other);
    };
    if (result.components.size() > kUnfoldedMax &&
        std::ranges::any_of(result.components, is_busier_copy)) {
      is_folded = true;
      continue;
    }
    table.add_row(component_row(component));
    add_instance_notes(table, component);
  }
  if (is_folded) {
    table.add_note("of the copies in several regions, only the busiest; components.csv has all");
  }
  return table;
}

Table timeline_table(const RunResult& result) {
  Table table({{"Time", kLeft}, {"what happened", kLeft, 20}});
  for (const TimelineEvent& event : result.timeline) {
    const std::string since = exact_duration(event.since.count());
    table.add_row(
        {{event.until.has_value() ? since + ".." + exact_duration(event.until->count()) : since},
         {printable(event.text)}});
  }
  return table;
}

Table values_table(const RunResult& result) {
  Table table({{"Measured", kLeft, 20}, {"value", kRight, 8}});
  for (const NamedValue& value : result.values) {
    table.add_row({{printable(value.name)}, {printable(with_unit(value.value, value.unit))}});
  }
  return table;
}

namespace {

// " +-1.2%" of the value; nothing without an interval.
std::string precision_text(const ExpectationResult& expectation) {
  if (!expectation.value || *expectation.value == 0 || !expectation.lowest ||
      !expectation.highest || *expectation.lowest == *expectation.highest) {
    return "";
  }
  return " +-" + percent((*expectation.highest - *expectation.lowest) / 2 / *expectation.value);
}

}  // namespace

Table expectations_table(const RunResult& result) {
  const auto verdict_of = [](const ExpectationResult& one) { return one.verdict; };
  Table table(
      {{"Objective", kLeft, 20}, {"value", kRight, 8}, {"limit", kRight, 8}, {"verdict", kLeft}});
  for (const ExpectationResult& expectation : worst_first(verdict_lines(result), verdict_of)) {
    add_judged(table, judged_line(expectation), precision_text(expectation));
  }
  return table;
}

Table claims_table(const RunResult& result) {
  const auto verdict_of = [](const ClaimResult& one) { return one.checked(); };
  Table table(
      {{"Claim", kLeft, 20}, {"measured", kRight, 8}, {"claimed", kRight, 8}, {"verdict", kLeft}});
  for (const ClaimResult& claim : worst_first(result.claims, verdict_of)) {
    add_judged(table, judged_line(claim));
  }
  return table;
}

Table theory_table(const RunResult& result) {
  Table table({{"Theory", kLeft, 20},
               {"measured", kRight, 8},
               {"predicted", kRight, 8},
               {"by", kLeft, 12}});
  for (const TheoryResult& line : result.theory) {
    table.add_row({{printable(line.what)},
                   {printable(with_unit(line.measured, line.unit))},
                   {printable(with_unit(line.predicted, line.unit))},
                   {printable(line.basis)}});
  }
  return table;
}

}  // namespace napkin::reports
