#include "reports/planning/margin_findings.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/planning/plain_words.h"
#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using planning::FaultMargin;
using planning::InputName;
using planning::Margin;
using planning::MarginReport;
using Sort = InputName::Sort;

/// "web, CPU time of view".
std::string input_label(const InputName& input) {
  switch (input.sort) {
    case Sort::kLoad:
      return input.component.empty() ? "load" : input.component + ", load";
    case Sort::kCpuTime:
      return input.component + ", CPU time" +
             (input.operation.empty() ? "" : " of " + input.operation);
    case Sort::kAllCpuTimes:
      return "all CPU times together";
    case Sort::kOther:
      break;
  }
  return input.path;
}

/// "1.9 times", "40% less". The rest of a share is what the factor applies to.
std::string times_text(const Margin& margin) {
  if (margin.factor == 1) {
    return "no margin";
  }
  const double times = margin.grows ? margin.factor : 1 / margin.factor;
  const double less = 100 * (1 - times);
  const bool is_worse = margin.factor > 1;
  const std::string text =
      times < 1
          ? fmt::format("{:.0f}% less", is_worse ? std::floor(less + 1e-6) : std::ceil(less - 1e-6))
          : (is_worse ? factor_text(times) : fmt::format("{:.3g}", times)) + " times";
  return (margin.is_of_rest ? "the rest: " : "") + text;
}

std::string counted_inputs(std::size_t count, const char* adjective) {
  return fmt::format("{} {}input{}", count, adjective, count == 1 ? "" : "s");
}

/// "If the load is 612/s, p99(view) is 68ms, against a limit of 60ms." Empty if no run shows it.
std::string beyond_text(const Margin& margin) {
  const std::string harm = harm_clause(margin.beyond);
  return harm.empty() || margin.beyond_value.empty()
             ? ""
             : fmt::format(
                   "If {} is {}, {}.", input_words(margin.input), margin.beyond_value, harm);
}

void answer_for_met(const MarginReport& report, Findings& answer) {
  const std::vector<Margin>& margins = report.inputs.nearest;
  if (margins.empty()) {
    answer.answer(Verdict::kMet, "The design holds even if one of its guesses is 10 times worse.");
    return;
  }
  const Margin& first = margins.front();
  answer.answer(
      Verdict::kMet,
      first.factor == 1
          ? fmt::format("The design holds, but has no margin for an error in {}.",
                        input_words(first.input))
          : fmt::format("The design holds unless one guess is wrong by more than a factor of "
                        "{}.",
                        factor_text(first.factor)));
  answer.say(beyond_text(*planning::margin_to_measure(margins)));
}

void answer_for_unmet(const MarginReport& report, Findings& answer) {
  const std::string harm = harm_clause(report.shortfall);
  if (!report.has_search) {
    answer.answer(report.written,
                  "The runs do not show that the design holds as written, so it has no margins.");
    answer.say(harm.empty() ? "" : "As written, " + harm + ".");
    return;
  }
  const std::vector<Margin>& margins = report.inputs.nearest;
  const std::string lack = report.written == Verdict::kMissed ? "misses" : "may miss";
  if (margins.empty()) {
    answer.answer(report.written,
                  fmt::format("The design {} its objectives, even if one of its guesses is 10 "
                              "times better.",
                              lack));
  } else {
    const Margin& first = margins.front();
    answer.answer(report.written,
                  fmt::format("The design {} its objectives, but holds if {} is {}.",
                              lack,
                              input_words(first.input),
                              first.value.empty() ? times_text(first)
                                                  : first.value + " instead of " + first.written));
  }
  answer.say(harm.empty() ? "" : "As written, " + harm + ".");
}

std::string disturbance_words(const FaultMargin& fault) {
  switch (fault.kind) {
    case FaultMargin::Kind::kPause:
      return "a pause of " + fault.target;
    case FaultMargin::Kind::kSlowSpell:
      return fmt::format("{} at {} of its speed", fault.target, whole_percent(fault.amount));
    case FaultMargin::Kind::kSpike:
      return fmt::format("a spike of {:g} times the load", fault.amount);
    case FaultMargin::Kind::kEmptyCache:
      break;
  }
  return fault.target + " loses its contents";
}

Table faults_table(const std::vector<FaultMargin>& faults) {
  Table table({{"disturbance", Table::Align::kLeft, 16}, {"recovers by itself"}});
  for (const FaultMargin& fault : faults) {
    const auto time = [](Duration length) { return format_quantity(length); };
    table.add_row({{printable(disturbance_words(fault))},
                   {fault.kind == FaultMargin::Kind::kEmptyCache ? (fault.recovers ? "yes" : "no")
                    : !fault.collapses ? "yes, even after " + time(fault.recovers.value())
                    : fault.recovers   ? "only if it lasts at most " + time(*fault.recovers)
                                       : "no, not even after " + time(*fault.collapses)}});
  }
  return table;
}

/// The disturbance that ends in a lasting overload soonest; null if none does.
const FaultMargin* first_collapse(const std::vector<FaultMargin>& faults) {
  const auto first = std::ranges::min_element(
      faults, {}, [](const FaultMargin& one) { return one.collapses.value_or(kNever); });
  return first != faults.end() && first->collapses ? &*first : nullptr;
}

void add_inputs(const MarginReport& report, Findings& answer) {
  const planning::InputMargins& inputs = report.inputs;
  std::vector<Margin> rows = inputs.nearest;
  if (inputs.all_cpu_times) {
    rows.push_back(*inputs.all_cpu_times);
  }
  Table table = margins_table(rows);
  const std::string others = counted_inputs(inputs.far.size(), "other ");
  if (!inputs.nearest.empty() && !inputs.far.empty()) {
    table.add_note(report.written == Verdict::kMet
                       ? others + " may be 10 times worse."
                       : others + " would not be enough, even if 10 times better.");
  }
  answer.add(std::move(table));
  answer.say(inputs.are_cpu_times_far && report.written == Verdict::kMet
                 ? "All CPU times together may be 10 times as long."
                 : "");
  for (const Margin& one : inputs.nearest) {
    const bool is_told =
        report.written == Verdict::kMet && &one == planning::margin_to_measure(inputs.nearest);
    answer.note(is_told ? "" : beyond_text(one));
  }
  if (!inputs.far.empty()) {
    answer.note(fmt::format("These inputs do not turn the verdict: {}.", listed(inputs.far)));
  }
  if (!inputs.fixed.empty()) {
    answer.caveat(fmt::format("napkin cannot scale {}, so {} no margin here.",
                              listed(inputs.fixed),
                              inputs.fixed.size() == 1 ? "it has" : "they have"));
  }
  if (std::ranges::any_of(rows, [](const Margin& one) { return !one.settled.empty(); })) {
    answer.caveat(
        "Each run began with the size that its autoscaler would have reached. A sudden change has "
        "less margin, because new servers take time.");
  }
  if (!rows.empty()) {
    answer.label("Basis", "each row has the other inputs as written");
  }
}

void add_next(const MarginReport& report, const Invocation& asked, Findings& answer) {
  const Margin* const first = planning::margin_to_measure(report.inputs.nearest);
  if (const FaultMargin* const collapse = first_collapse(report.faults)) {
    answer.next(asked.command(
        "why", collapse->settings, " --duration " + format_quantity(collapse->shown_after)));
  } else if (report.written != Verdict::kMet) {
    // `why` also has an answer if no change of the design helps.
    answer.next(asked.command(report.has_search ? "why" : "check"));
  } else if (first != nullptr) {
    answer.next(first->input.sort == Sort::kCpuTime
                    ? "napkin help calibrate"
                    : asked.command("check", joined(first->settings, first->settled)));
  }
}

}  // namespace

std::string input_words(const InputName& input) {
  switch (input.sort) {
    case Sort::kLoad:
      return input.component.empty() ? "the load" : "the load of " + input.component;
    case Sort::kCpuTime:
      return "the CPU time of " + (input.operation.empty() ? "" : input.operation + " at ") +
             input.component;
    case Sort::kAllCpuTimes:
    case Sort::kOther:
      break;
  }
  return input_label(input);
}

std::string factor_text(double factor) {
  const double steps = factor < 1.2 ? 100 : 10;
  return fmt::format("{:g}", std::floor(steps * factor + 1e-6) / steps);
}

Table margins_table(const std::vector<Margin>& margins) {
  const bool is_worse = margins.empty() || margins.front().factor >= 1;
  Table table({{"input", Table::Align::kLeft, 16},
               {"written", Table::Align::kRight},
               {is_worse ? "holds up to" : "holds at", Table::Align::kRight},
               {"", Table::Align::kRight}});
  const auto label_of = [](const Margin& one) { return input_label(one.input); };
  // The table of a plan says once that no full run confirms it.
  const bool is_mixed = std::ranges::any_of(margins, &Margin::is_confirmed);
  for (const Margin& one : margins) {
    const bool is_ambiguous = std::ranges::count(margins, label_of(one), label_of) > 1;
    table.add_row({{printable(is_ambiguous ? one.input.path : label_of(one))},
                   {printable(one.written)},
                   {printable(one.value)},
                   {(is_mixed && !one.is_confirmed ? "about " : "") + times_text(one)}});
  }
  return table;
}

std::string measure_first_text(const std::vector<Margin>& margins) {
  const Margin* const first = planning::margin_to_measure(margins);
  return first == nullptr ? "" : fmt::format("Measure {} first.", input_words(first->input));
}

Findings findings_of(const MarginReport& report, const Invocation& asked) {
  Findings answer;
  if (!report.stop_reason.empty()) {
    answer_stopped(answer, report.stop_reason, report.best_so_far);
    answer.add(margins_table(report.inputs.nearest));
    answer.caveat(report.inputs.nearest.empty() ? "" : "Another input may have a nearer margin.");
    answer.note(effort_text(report.effort) + ".");
    return answer;
  }
  (report.written == Verdict::kMet ? answer_for_met : answer_for_unmet)(report, answer);
  if (first_collapse(report.faults) != nullptr) {
    answer.qualify("a passing disturbance can leave it overloaded for good");
  }
  answer.say(measure_first_text(report.inputs.nearest));
  add_inputs(report, answer);
  answer.add(faults_table(report.faults));
  answer.caveat(report.has_own_objectives
                    ? ""
                    : "The scenario has no objectives: less than 1% of the requests may fail.");
  answer.note(std::ranges::all_of(report.inputs.nearest, &Margin::is_confirmed)
                  ? ""
                  : "Only short runs have tested the margins with \"about\".");
  answer.note(report.written == Verdict::kMet && report.faults.empty()
                  ? "No retries, queues or caches could keep this system overloaded, so no "
                    "disturbance was tried."
                  : "");
  answer.note(settled_text(report.settled));
  answer.note(effort_text(report.effort) + ".");
  add_next(report, asked, answer);
  return answer;
}

}  // namespace napkin::reports
