#include "reports/planning/capacity_findings.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/planning/capacity_limits.h"
#include "reports/planning/check_command.h"
#include "reports/planning/plan_charts.h"
#include "reports/planning/search_text.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/stats/fullness.h"

namespace napkin::reports {

namespace {

using planning::CapacityAnswer;
using planning::CapacityReport;

std::string rounded_text(const CapacityAnswer& answer, double load) {
  return answer.parameter.text(answer.parameter.round(load));
}

/// The first line if no load is confirmed.
std::string headline_without_load(const CapacityReport& report) {
  const CapacityAnswer& answer = report.answer;
  const Capacity& capacity = answer.capacity;
  if (!report.stop_reason.empty()) {
    return stopped_text(report.stop_reason, report.best_so_far);
  }
  if (report.recovery) {
    return fmt::format("No load recovers from a burst, not even {}.",
                       answer.text(*report.recovery->too_high));
  }
  if (const planning::Confirmation* const last = report.confirmation()) {
    return fmt::format(
        "Cannot tell: short runs suggest {}, but no full run confirms that, not even at {}.",
        answer.text(*capacity.lowest),
        answer.text(last->load));
  }
  if (capacity.lowest) {
    return fmt::format("Unconfirmed: short runs suggest {}, but a full run would take too long.",
                       answer.text(*capacity.lowest));
  }
  if (const auto& unmet = answer.trials.begin()->second.shortfall.unmet; unmet && unmet->invalid) {
    return fmt::format(
        "Cannot tell, because the runs do not test {}: {}.", unmet->text, unmet->reason);
  }
  if (capacity.load) {
    return fmt::format(
        "Cannot tell: about {}, but noise hides whether any load meets the objectives. Try a "
        "longer run.duration, or more --effort.",
        answer.text(*capacity.load));
  }
  const bool is_certain = capacity.highest == answer.trials.begin()->first;
  return fmt::format("No load {}meets the objectives, not even {}.",
                     is_certain ? "" : "certainly ",
                     rounded_text(answer, answer.trials.begin()->first));
}

std::string capacity_headline(const CapacityReport& report) {
  const auto text = [&report](double load) { return rounded_text(report.answer, load); };
  const std::optional<double> load = report.load();
  if (!load) {
    return headline_without_load(report);
  }
  const std::optional<double> highest = report.too_high();
  const std::string handles =
      highest ? fmt::format("Handles {} (but not {})", text(*load), text(*highest))
              : fmt::format("Handles {} and more", text(*load));
  if (const std::optional<double> least = report.least_load()) {
    return report.verdict() == Verdict::kMissed
               ? fmt::format(
                     "{}, but not the {} of the scenario. The system needs more load: {} is "
                     "enough.",
                     handles,
                     text(report.wanted),
                     text(*least))
               : fmt::format("{}; at the {} of the scenario, noise hides the verdict.",
                             handles,
                             text(report.wanted));
  }
  if (!highest) {
    return fmt::format("{}; the scenario has {}.{}",
                       handles,
                       text(report.wanted),
                       report.answer.capacity.highest ? "" : " The load is not what limits it.");
  }
  const double spare = *load / report.wanted - 1;
  if (spare < 0 && report.wanted < *highest) {
    return fmt::format("{}; the scenario has {}: too close to tell.", handles, text(report.wanted));
  }
  return fmt::format("{}; the scenario has {}: {:.0f}% {}.",
                     handles,
                     text(report.wanted),
                     100 * (spare < 0 ? report.wanted / *load - 1 : spare),
                     spare < 0 ? "too much" : "to spare");
}

/// Both figures of a system with retries or a queue.
std::string recovery_text(const CapacityReport& report) {
  if (!report.recovery) {
    return "";
  }
  const planning::Recovery& recovery = *report.recovery;
  const std::string burst = fmt::format("a burst of {} for {}",
                                        rounded_text(report.answer, recovery.burst_load),
                                        exact_duration(recovery.burst_length.count()));
  if (!recovery.too_high) {
    return fmt::format("At this load, the system recovers from {}.", burst);
  }
  return fmt::format(
      "A steady load of {} holds only until a burst: after {}, the system {}.",
      report.answer.text(*report.confirmed),
      burst,
      recovery.load ? fmt::format("recovers only at up to {}", report.answer.text(*recovery.load))
                    : "does not recover");
}

/// The one figure to plan with, if that is less than the system handles.
std::string advised_load_text(const CapacityReport& report) {
  const std::optional<double> load = advised_load(report);
  const std::string state = load ? report.limits.front().state : "";
  return load ? fmt::format("Plan for at most {}, which keeps {} at {} busy{}.",
                            report.answer.parameter.text(*load),
                            report.limits.front().name(),
                            whole_percent(kAdvisedUse),
                            state.empty() ? "" : " " + state)
              : "";
}

/// Gives a share of the written load a meaning.
std::string peak_rate_text(const CapacityReport& report) {
  return report.peak_rate > 0 ? fmt::format("At {} of the written load, its peak is {}.",
                                            rounded_text(report.answer, *report.load()),
                                            with_unit(report.peak_rate, "1/s"))
                              : "";
}

/// Writes the largest load.
AnswerText load_text(const CapacityAnswer& answer) {
  return [&parameter = answer.parameter](double load) {
    return load > 0 ? parameter.text(parameter.round(load)) : "nothing";
  };
}

/// How the answer was found and tested.
std::string search_text(const CapacityReport& report) {
  std::string text;
  if (!report.slice.empty()) {
    text = fmt::format("Each run of the search was {} of the system. ", report.slice);
  } else if (std::ranges::any_of(report.answer.trials,
                                 [](const auto& one) { return one.second.is_short; })) {
    text = "The search used short runs. ";
  }
  const planning::Confirmation* const full = report.confirmation();
  if (full == nullptr) {
    return text.substr(0, text.rfind(' '));
  }
  if (const planning::Confirmation& first = report.confirmations.front();
      first.verdict != Verdict::kMet) {
    text += fmt::format("A full run at {} {} {}. ",
                        report.answer.text(first.load),
                        first.verdict == Verdict::kMissed ? "missed:" : "was undecided:",
                        trouble_text(first.shortfall));
  }
  if (!report.confirmed) {
    return text.substr(0, text.rfind(' '));
  }
  return text + fmt::format("Confirmed: the whole system sustains {} in {} run{} of {}.",
                            report.answer.text(full->load),
                            full->replications,
                            full->replications == 1 ? "" : "s",
                            exact_duration(full->duration.count()));
}

/// The loads that a stopped search has judged.
std::string progress_text(const CapacityAnswer& answer) {
  const std::vector<std::string> loads = collected(answer.trials, [&answer](const auto& one) {
    return fmt::format("{} {}", answer.text(one.first), to_string(one.second.judged.verdict));
  });
  return loads.empty() ? "" : fmt::format("Short runs so far: {}.", fmt::join(loads, ", "));
}

/// Leaves out the loads that arithmetic has judged.
void add_curve(const CapacityReport& report, Findings& answer) {
  const CapacityAnswer& found = report.answer;
  auto points = collected(found.trials, [](const auto& one) { return one.second.point; });
  std::erase_if(points, [](const planning::LoadPoint& one) { return one.row.measures.empty(); });
  answer.add(latency_charts(points,
                            found.parameter,
                            report.load()
                                ? std::vector<html::Chart::Limit>{{"handles", *report.load(), true}}
                                : std::vector<html::Chart::Limit>()));
  answer.add(latency_table(points, found.parameter), Findings::Shown::kInDocuments);
}

/// The command that shows the whole system at the largest load that certainly meets the objectives.
std::string check_text(const CapacityReport& report, const LoadRequest& scenario) {
  const std::vector<std::string> load = report.answer.parameter.settings(*report.load());
  return check_command(scenario.file, joined(joined(scenario.settings, load), report.settled));
}

}  // namespace

std::optional<double> load_with_reserve(const CapacityReport& report) {
  const std::optional<double> load = report.load();
  if (!load) {
    return std::nullopt;
  }
  const double most = *load / (1 + report.conditions.reserve);
  double lower = most;
  while (report.answer.parameter.round(lower) > most * (1 + 1e-9) && lower > most / 2) {
    lower *= 0.999;
  }
  return report.answer.parameter.round(lower);
}

std::optional<double> advised_load(const CapacityReport& report) {
  const std::optional<double> advised = report.advised_load();
  return advised < load_with_reserve(report) ? advised : std::nullopt;
}

std::string breaks_first_text(const CapacityReport& report) {
  const auto* const missed = report.answer.first_missed();
  const planning::Confirmation* whole = nullptr;
  for (const planning::Confirmation& one : report.confirmations) {
    if (one.verdict == Verdict::kMissed && (whole == nullptr || one.load < whole->load)) {
      whole = &one;
    }
  }
  // The whole system may carry a load that the search has missed, or miss a lower one.
  const bool is_refuted = missed == nullptr || report.confirmed >= missed->first ||
                          (whole != nullptr && whole->load < missed->first);
  if (is_refuted && whole == nullptr) {
    return "";
  }
  const std::string load = report.answer.text(is_refuted ? whole->load : missed->first);
  const planning::Shortfall& shortfall = is_refuted ? whole->shortfall : missed->second.shortfall;
  if (!shortfall.failure.empty()) {
    return fmt::format("At {}, {}", load, trouble_text(shortfall));
  }
  if (const std::optional<ExpectationResult>& objective = shortfall.broken) {
    if ((objective->measure.text.empty() || objective->invalid == NoticeCode::kLaterOverload) &&
        !objective->reason.empty()) {
      return fmt::format("{} is ruled out by {}: {}", load, objective->text, objective->reason);
    }
    const std::string value = objective->failed   ? "failed requests"
                              : !objective->value ? "no value"
                                                  : with_unit(*objective->value, objective->unit);
    return fmt::format("{} breaks first: {} at {}", objective->text, value, load);
  }
  if (const std::optional<Overload>& overload = shortfall.overload) {
    return fmt::format(
        "{} breaks first: at {}, {} requests per second arrive there, of which it handles {}",
        overload->component,
        load,
        with_prefix(overload->arrivals_per_second),
        with_prefix(overload->capacity_per_second));
  }
  const std::string state = shortfall.calculated.empty() ? "" : shortfall.calculated.front().state;
  return shortfall.full ? fmt::format("{} breaks first: it is {} busy at {}{}",
                                      shortfall.full->name,
                                      whole_percent(shortfall.full->busy),
                                      load,
                                      state.empty() ? "" : ", " + state)
                        : "";
}

Findings findings_of(const CapacityReport& report, const LoadRequest& scenario) {
  const CapacityAnswer& found = report.answer;
  const std::string missed = breaks_first_text(report);
  Findings answer;
  answer.say(advised_load_text(report));
  if (const std::string conditions = conditions_text(report.conditions);
      !conditions.empty() && report.load()) {
    answer.say(
        fmt::format("The largest load{} is {}.{}",
                    conditions,
                    found.text(load_with_reserve(report).value_or(0)),
                    report.conditions.reserve > 0 ? " The next figures include the reserve." : ""));
  }
  if (advised_load(report)) {
    answer.claim(capacity_headline(report));
  } else {
    answer.say(capacity_headline(report));
  }
  if (!report.stop_reason.empty()) {
    answer.say(progress_text(found));
    add_curve(report, answer);
    answer.note(effort_text(report.effort) + ".");
    return answer;
  }
  answer.say(peak_rate_text(report));
  answer.say(recovery_text(report));
  answer.say(report.recovery ? why_not_text(report.recovery->shortfall) : "");
  answer.say(report.uncertain ? range_text(*report.uncertain, load_text(found)) : "");
  answer.say(missed.empty() ? "" : missed + ".");
  if (const auto* const first = found.first_missed(); first != nullptr && !found.capacity.load) {
    answer.say(why_not_text(first->second.shortfall));
  }
  answer.say(next_limits_text(report));
  answer.say(empty_caches_text(report));
  answer.add(limits_table(report));
  add_curve(report, answer);
  if (!report.conditions.survive.empty()) {
    answer.note(std::string(kBusiestDie) + " The tables are those of runs without a failure.");
  }
  if (report.uncertain) {
    answer.add(effects_table(*report.uncertain, "capacity then", load_text(found)));
  }
  if (!report.has_own_objectives) {
    answer.note("The scenario has no objectives: less than 1% of the requests may fail.");
  }
  answer.note(advised_load(report) ? kWhyAdvisedUse : "");
  answer.note(report.moves_peaks ? kMovedPeaks : "");
  answer.note(settled_text(report.settled));
  answer.note(search_text(report));
  answer.note(effort_text(report.effort) + ".");
  answer.add_command(report.load() ? check_text(report, scenario) : "");
  return answer;
}

}  // namespace napkin::reports
