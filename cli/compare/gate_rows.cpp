#include "cli/compare/gate_rows.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "planning/changing_load.h"
#include "reports/verdicts.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/measure/assessment.h"
#include "sim/measure/comparison_gate.h"
#include "sim/measure/result_queries.h"
#include "sim/measure/run_states.h"
#include "sim/model/levers.h"
#include "sim/scenario/bases.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

using reports::GateRow;

bool has_same_subject(const Expectation& one, const Expectation& other) {
  return one.name.target == other.name.target && (one.measure.function == other.measure.function ||
                                                  (one.measure.quantile && other.measure.quantile));
}

/// True if `now` is at least as strict as `old`.
bool implies(const Expectation& now, const Expectation& old) {
  const Measure& measure = now.measure;
  if (!has_same_subject(now, old) || measure.window != old.measure.window ||
      (measure.successful_only && !old.measure.successful_only) ||
      (measure.at_end && !old.measure.at_end)) {
    return false;
  }
  const char sign = symbol_of(old.comparison).front();
  const double side = sign == '<' ? 1 : -1;
  const double room = side * (old.limit.value - now.limit.value);
  if (demands_equality(old.comparison)) {
    return now.comparison == old.comparison && room == 0;
  }
  const bool keeps_edge = symbol_of(now.comparison).size() <= symbol_of(old.comparison).size();
  return (symbol_of(now.comparison).front() == sign || now.comparison == Comparison::kEqual) &&
         (room > 0 || (room == 0 && keeps_edge)) &&
         side * (measure.quantile.value_or(0) - old.measure.quantile.value_or(0)) >= 0;
}

void add_weakened(const std::vector<Expectation>& before,
                  const std::vector<Expectation>& after,
                  std::vector<GateRow>& rows) {
  for (const Expectation& old : before) {
    const std::string name = "objective " + old.text;
    if (std::ranges::any_of(after, [&old](const Expectation& now) { return implies(now, old); }) ||
        find_in(rows, name, &GateRow::name) != nullptr) {
      continue;
    }
    const auto heir = std::ranges::find_if(after, [&](const Expectation& now) {
      return has_same_subject(now, old) && find_in(before, now.text, &Expectation::text) == nullptr;
    });
    rows.push_back(
        {name, Verdict::kMissed, heir == after.end() ? "removed" : "loosened to " + heir->text});
  }
}

/// The lengths of the faults that act in a window, the longest first. The end of a run shortens
/// only a fault that has an end.
std::vector<Duration> fault_lengths(const ScenarioPlan& plan, const TimeWindow& window = {}) {
  const Time end = plan.keys.run.duration;
  std::vector<Duration> lengths;
  for (const TimelineEntry& entry : plan.keys.timeline) {
    const Time at = entry.when.at.value_or(Time{0});
    const Duration length =
        entry.when.lasting ? std::min(*entry.when.lasting, end - at) : Duration::max();
    const bool repeats = entry.when.every || entry.when.mtbf;
    if (!entry.kind->traits.is_planned && at < window.end.value_or(end) &&
        (repeats || length > window.start.value_or(plan.keys.run.warm_up.length) - at)) {
      lengths.push_back(length);
    }
  }
  std::ranges::sort(lengths, std::greater());
  return lengths;
}

/// Empty unless a window of an objective has lost a fault.
std::string emptied_window(const ScenarioPlan& before, const ScenarioPlan& after) {
  for (const Expectation& old : before.expectations) {
    if (fault_lengths(after, old.measure.window).size() <
        fault_lengths(before, old.measure.window).size()) {
      return "moved out of the window of " + old.name.text;
    }
  }
  return "";
}

/// True if the measure counts breaches of a promise about data, which this key of the component may
/// give up.
bool rests_on(const Expectation& objective, const Lever& lever, const ScenarioPlan& plan) {
  const std::string& function = objective.measure.function;
  const std::string& target = objective.name.target;
  const bool is_about_it = target.substr(0, target.find_first_of(".[")) ==
                           lever.component.substr(0, lever.component.find('.'));
  if (is_among(function, "lost duplicated")) {
    return is_about_it &&
           !is_among(lever.key.substr(lever.key.rfind('.') + 1), "read_from r read_repair");
  }
  // A checker judges the answers of the whole system.
  const ScenarioPlan::Part* const part = plan.find_part(lever.component);
  return is_about_correctness({.measure = objective.name}) &&
         (function == "violations" ? is_about_it
                                   : part != nullptr && part->plan.profile.sources.empty());
}

/// The declared change that leads from the value of `old` to that of `now`, if it weakens a
/// guarantee; else null.
const LeverMove* weakening(const Lever& old, const Lever* now) {
  const std::string text = now == nullptr ? "null" : now->text();
  const Parsed<Quantity> first = parse_quantity(old.text(), old.unit);
  const Parsed<Quantity> second = parse_quantity(text, old.unit);
  return find_in(old.moves, true, [&](const LeverMove& move) {
    const bool fits =
        move.way == LeverMove::Way::kLess   ? first && second && second->value < first->value
        : move.way == LeverMove::Way::kMore ? first && second && second->value > first->value
                                            : move.value == text;
    return move.weakens && fits;
  });
}

std::optional<Finding> refused_overload(const RunResult& result) {
  for (const Finding& finding : assess(result)) {
    // These have the row of an objective.
    if (finding.kind != FindingKind::kNoSpace && finding.kind != FindingKind::kLaterMiss &&
        finding.kind != FindingKind::kWrongAnswers &&
        verdict_of(finding.kind, Standard::kChange) != Verdict::kMet) {
      return finding;
    }
  }
  return std::nullopt;
}

/// True if an objective is inconclusive for a finding, such as a later miss, and not for noise.
bool is_refused(const RunResult& result, const std::string& objective) {
  const auto* const own = find_in(result.expectations, objective, &ExpectationResult::text);
  return own != nullptr && own->invalid;
}

Verdict usual_verdict(const Change& change, const std::vector<Change>& all, double& times_longer) {
  constexpr double kCostlierMax = 1.1;
  constexpr double kHeadroomKept = 0.8;
  constexpr double kHeadroomNoise = 0.03;
  if (change.name == "cost" || change.name == "headroom") {
    const bool is_worse =
        change.name == "cost"
            ? change.second > std::max(kCostlierMax * change.first, change.first + 1)
            : change.second < std::min(kHeadroomKept * change.first, change.first - kHeadroomNoise);
    return is_worse ? Verdict::kMissed : Verdict::kMet;
  }
  const GateVerdict gate = judge_change(change, all);
  times_longer = gate.times_longer;
  return change.measure.function == "utilisation" ? Verdict::kMet : gate.verdict;
}

bool is_always_shown(const Change& change) {
  const bool is_zero = change.first == 0 && change.second == 0;
  if (change.is_of_event() || change.name.ends_with(std::string(kOutsideOutages) + ")")) {
    return !is_zero;
  }
  return change.is_named || is_among(change.name, "cost headroom") ||
         is_among(change.measure.function, "p50 p99 error_rate");
}

}  // namespace

std::vector<GateRow> weakened_tests(const ScenarioPlan& before, const ScenarioPlan& after) {
  std::vector<GateRow> rows;
  Diagnostics checked_before;
  add_weakened(before.expectations, after.expectations, rows);
  add_weakened(
      monthly_objectives(before, checked_before), monthly_objectives(after, checked_before), rows);
  const auto test_of = [](const Claim& claim) {
    return yaml_text(without(claim.node, {"says", "from"}));
  };
  for (const Claim& claim : before.claims) {
    if (std::ranges::count(after.claims, test_of(claim), test_of) == 0) {
      rows.push_back({"claim " + (claim.estimate.empty() ? to_text(claim.measure) : claim.estimate),
                      Verdict::kMissed,
                      "removed or changed"});
    }
  }
  for (const Case& row : before.cases) {
    if (find_in(after.cases, row.settings, &Case::settings) == nullptr) {
      rows.push_back({"case " + row.name, Verdict::kMissed, "removed or changed"});
    }
  }
  const auto order_of = [](const Node& entry) { return entry.at("do").text(); };
  for (const Node& entry : before.root.at("timeline").items()) {
    const std::string name = "event " + order_of(entry);
    if (entry.at("do") &&
        find_in(after.root.at("timeline").items(), order_of(entry), order_of) == nullptr &&
        find_in(rows, name, &GateRow::name) == nullptr) {
      rows.push_back({name, Verdict::kMissed, "removed"});
    }
  }
  const std::vector<Duration> old = fault_lengths(before);
  const std::vector<Duration> now = fault_lengths(after);
  if (now.size() < old.size()) {
    rows.push_back({"faults",
                    Verdict::kMissed,
                    "",
                    "",
                    static_cast<double>(old.size()),
                    static_cast<double>(now.size())});
  } else if (!std::equal(old.begin(), old.end(), now.begin(), std::less_equal())) {
    rows.push_back({"faults", Verdict::kMissed, "shortened"});
  } else if (const std::string moved = emptied_window(before, after); !moved.empty()) {
    rows.push_back({"faults", Verdict::kMissed, moved});
  }
  return rows;
}

std::vector<GateRow> lost_guarantees(const ScenarioPlan& before, const ScenarioPlan& after) {
  const std::vector<Lever> now = levers_of(SystemModel(after));
  std::vector<GateRow> rows;
  for (const Lever& old : levers_of(SystemModel(before))) {
    const Lever* const same = find_in(now, old.key, &Lever::key);
    const LeverMove* const move = weakening(old, same);
    for (const Expectation& objective : after.expectations) {
      const std::string name = "guarantee " + objective.text;
      if (move != nullptr && rests_on(objective, old, after) &&
          find_in(rows, name, &GateRow::name) == nullptr) {
        rows.push_back({name,
                        Verdict::kInconclusive,
                        fmt::format("{} is now {}{}{}; these runs need not show that",
                                    old.key,
                                    same == nullptr ? "absent" : same->text(),
                                    move->risk.empty() ? "" : ", so ",
                                    move->risk)});
      }
    }
  }
  return rows;
}

std::vector<GateRow> lost_service(const RunResult& before, const RunResult& after) {
  std::vector<GateRow> rows;
  for (const OperationResult& old : before.operations) {
    const auto* const now = find_in(after.operations, old.name, &OperationResult::name);
    if (old.tally.arrived > 0 && (now == nullptr || now->tally.arrived == 0)) {
      rows.push_back({"operation " + old.name, Verdict::kMissed, "removed"});
    }
  }
  const std::vector<reports::JudgedLine> earlier = reports::judged_lines(before);
  for (const reports::JudgedLine& line : reports::judged_lines(after)) {
    const auto* const old = find_in(earlier, line.text, &reports::JudgedLine::text);
    const bool is_old =
        old != nullptr && (old->verdict == Verdict::kMissed ||
                           (old->verdict == line.verdict &&
                            (is_refused(before, line.text) || !is_refused(after, line.text))));
    if (line.verdict != Verdict::kMet) {
      rows.push_back(
          {"objective " + line.text,
           is_old ? Verdict::kMet : line.verdict,
           fmt::format(
               "{} ({}){}",
               line.word,
               is_refused(after, line.text) ? line.measured + " in the written run" : line.measured,
               is_old ? "; it was not met before either" : "")});
    }
  }
  if (const std::optional<Finding> overload = refused_overload(after);
      overload && !refused_overload(before)) {
    rows.push_back({"stability",
                    verdict_of(overload->kind, Standard::kChange),
                    overload->subject + " is overloaded at the end"});
  }
  return rows;
}

std::vector<GateRow> judged_values(const std::vector<Change>& changes,
                                   const std::vector<std::string>& unmeasured,
                                   const std::vector<ChangeLimit>& limits) {
  std::vector<GateRow> rows;
  for (const Change& change : changes) {
    GateRow row{change.name, Verdict::kMet, "", change.unit, change.first, change.second};
    const bool has_limit = find_in(limits, change.name, &ChangeLimit::value) != nullptr;
    row.verdict = has_limit ? Verdict::kMet : usual_verdict(change, changes, row.times_longer);
    for (const ChangeLimit& limit : limits) {
      const LimitVerdict own =
          limit.value == change.name ? judge_limit(limit, changes) : LimitVerdict{Verdict::kMet};
      row.verdict = own.verdict == Verdict::kMet || row.verdict == Verdict::kMissed ? row.verdict
                                                                                    : own.verdict;
      row.times_longer = std::max(row.times_longer, own.times_longer);
    }
    row.is_compared = !change.is_unmeasured();
    row.is_better = change.verdict == ChangeVerdict::kBetter && change.relative() > kWorseMax;
    if (const Estimate& noise = change.difference;
        noise.has_interval() && std::isfinite(*noise.highest - *noise.lowest)) {
      row.margin = (*noise.highest - *noise.lowest) / 2;
    }
    if (has_limit || row.verdict != Verdict::kMet || is_always_shown(change)) {
      rows.push_back(std::move(row));
    }
  }
  for (const std::string& name : unmeasured) {
    rows.push_back({.name = name, .verdict = Verdict::kInconclusive, .is_compared = false});
  }
  return rows;
}

double headroom_of(const ScenarioPlan& plan, const RunResult& result) {
  const double mean =
      planning::requests_of(planning::traffic_between(plan, result.warm_up, result.duration));
  const Traffic peak = Traffic::at_peak(plan);
  const double times = mean > 0 ? std::max(planning::requests_of(peak) / mean, 1.0) : 1;
  double level = 0;
  for (const ComponentResult& component : result.components) {
    const Control* const scaler = autoscaler_of(plan, component.name);
    for (const InstanceResult& instance : component.instances) {
      const ResourceResult* const busiest = instance.busiest_resource();
      if (busiest == nullptr || scaler != nullptr) {
        continue;
      }
      // The use of a daily quota is already that of whole days, so the peak adds nothing to it.
      const bool is_of_days = busiest->saves_for > 0s && busiest->pool.has_value();
      level = std::max({level,
                        is_of_days ? 0 : times * busiest->utilisation,
                        use_in_worst_state(result, *busiest).busy});
    }
    if (scaler != nullptr) {
      level = std::max(level, busy_instances(peak, *plan.find_part(component.name)) / scaler->to);
    }
  }
  return std::max(1 - level, 0.0);
}

Change exact_change(std::string name, std::string unit, double before, double after) {
  const Estimate exact{
      .value = after - before, .lowest = after - before, .highest = after - before};
  return {std::move(name),
          std::move(unit),
          before,
          after,
          exact,
          ChangeVerdict::kChange,
          {},
          exact,
          exact};
}

}  // namespace napkin::cli
