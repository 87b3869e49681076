#include "reports/planning/plan_reasons.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/cause_text.h"
#include "reports/planning/plain_words.h"
#include "reports/planning/plan_decision.h"
#include "reports/planning/search_text.h"
#include "reports/text/lists.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::reports {

namespace {

using planning::Shortfall;
using planning::SurvivedLoss;
using planning::WholePlan;

/// Below this use, a resource explains no miss.
constexpr double kTellingUse = 0.5;

std::string use_clause(const std::string& name, double level) {
  return level >= 1 ? fmt::format("{} would need {:.0f}% of its capacity", name, 100 * level)
                    : fmt::format("{} would be {} busy", name, whole_percent(level));
}

/// "menu requests would be too slow"
std::string effect_clause(const Shortfall& shortfall, Verdict verdict) {
  const std::string_view would = verdict == Verdict::kMissed ? "would" : "could";
  if (shortfall.availability) {
    return fmt::format("faults {} make the service unavailable for too long", would);
  }
  if (shortfall.burst) {
    return "the system would not recover from a short burst of load";
  }
  if (shortfall.stays_out && !shortfall.overload) {
    return "service would not return";
  }
  if (!shortfall.unmet || shortfall.unmet->measure.text.empty()) {
    return "";
  }
  const MeasureName& measure = shortfall.unmet->measure;
  if (measure.function == "error_rate" || measure.function == "availability" ||
      shortfall.unmet->failed) {
    return fmt::format("too many {} requests {} fail", measure.target, would);
  }
  return measure.function == "lag"
             ? fmt::format("the messages of {} {} wait too long", measure.target, would)
         : measure.quantile || measure.function == "mean"
             ? fmt::format("{} requests {} be too slow", measure.target, would)
             : fmt::format("the goal for {} {} be missed", measure.text, would);
}

/// "the only server of redis dies with it"; empty if each part has a survivor.
std::string lone_parts_clause(const RunResult& run) {
  std::vector<std::string> names;
  bool has_cache = false;
  for (const ComponentResult& component : run.components) {
    const auto kills = [&component](const TimelineEvent& one) {
      return one.is_fault() && one.hosts.contains(component.instances.front().address);
    };
    if (component.instances.size() == 1 && std::ranges::any_of(run.timeline, kills)) {
      names.push_back(component.name);
      has_cache =
          has_cache ||
          find_in(run.values, "hit_ratio(" + component.name + ")", &NamedValue::name) != nullptr;
    }
  }
  return names.empty() ? ""
                       : fmt::format("the only server of {} would be gone{}",
                                     listed(names, "and of"),
                                     has_cache ? ", so nothing would be cached" : "");
}

/// The resource behind a shortfall; empty if none is busy.
std::string resource_clause(const Shortfall& shortfall, const planning::ResourceUse* relieved) {
  if (shortfall.overload) {
    return resource_words(shortfall.overload->component, shortfall.overload->resource) +
           " would be overloaded";
  }
  if (shortfall.full) {
    return use_clause(resource_words(shortfall.full->name), shortfall.full->busy);
  }
  if (shortfall.run && shortfall.run->bottleneck &&
      shortfall.run->bottleneck->level >= kTellingUse) {
    const Bottleneck& limit = *shortfall.run->bottleneck;
    return use_clause(resource_words(limit.component, limit.resource), std::min(limit.level, 1.0));
  }
  return relieved != nullptr && shortfall.failure.empty()
             ? use_clause(resource_words(relieved->name), relieved->level)
             : "";
}

std::string outage_clause(const SurvivedLoss& loss) {
  const planning::Outage& outage = loss.outage;
  const std::string parts = lost_parts_words(loss.parts);
  const std::string subject =
      "the loss of " + parts + (parts == "a zone" ? " (one data centre)" : "");
  if (!outage.has_end()) {
    return fmt::format("{} leaves {} of {} requests slow or failing until the repair",
                       subject,
                       percent(two_digits(outage.still_harmed)),
                       before_requests(outage.harmed_operation));
  }
  if (outage.failed + outage.slow < 1) {
    return subject + " goes unnoticed";
  }
  const double seconds = to_seconds(outage.length);
  return fmt::format(
      "{} {} for {}",
      subject,
      outage.failed < 1                 ? "slows requests down"
      : 2 * outage.down > outage.length ? "interrupts the service"
                                        : "makes some requests fail",
      seconds < 1.5 ? "a second or less" : "about " + rough_time(std::round(seconds)));
}

}  // namespace

std::string limit_in_words(const WholePlan& plan,
                           const planning::Limit& limit,
                           const planning::ResourceUse* relieved) {
  if (limit.full && limit.is_of_data) {
    return fmt::format("{} would be {}",
                       resource_words(limit.full->name),
                       limit.full->busy >= 1 ? "full"
                                             : whole_percent(limit.full->busy) +
                                                   " used, which leaves too little reserve");
  }
  if (limit.full) {
    return use_clause(limit.full->name, limit.full->busy) +
           (limit.is_after_loss ? " after " + survived_text(plan.keys.survive.value()) : "");
  }
  const Shortfall& shortfall = limit.shortfall;
  if (limit.arithmetic || limit.misfit || !limit.without_price.empty()) {
    return limit_text(limit);
  }
  // A busy resource is no reason for the harm that a dead server does.
  const Cause* const traced = shortfall.run ? main_cause(*shortfall.run) : nullptr;
  const bool is_by_fault =
      traced != nullptr && traced->event && !traced->limit && !shortfall.overload;
  const std::string lone = shortfall.run && (is_by_fault || !shortfall.failure.empty())
                               ? lone_parts_clause(*shortfall.run)
                               : "";
  std::vector<std::string> causes{lone,
                                  !is_by_fault   ? resource_clause(shortfall, relieved)
                                  : lone.empty() ? cause_clause(*shortfall.run, *traced)
                                                 : ""};
  std::erase(causes, "");
  const std::string effect = effect_clause(shortfall, limit.verdict);
  const std::string cause = causes.size() > 1 ? causes[0] + ", and " + causes[1] : listed(causes);
  if (effect.empty() && cause.empty()) {
    return "no simulation confirms that the system carries it";
  }
  const std::string state =
      !shortfall.failure.empty() ? " after the loss of " + lost_parts_words(shortfall.failure)
      : shortfall.calculated.empty() || shortfall.calculated.front().state.empty()
          ? ""
          : " during a fault";
  return effect.empty() ? cause + state : effect + state + (cause.empty() ? "" : ": " + cause);
}

std::string growth_sentence(const WholePlan& plan) {
  const GrowthKeys& growth = plan.keys.growth;
  const std::string rate = growth.per_month
                               ? " by " + whole_or_exact(*growth.per_month) + " a month"
                           : growth.per_year ? " by " + whole_or_exact(*growth.per_year) + " a year"
                                             : "";
  const std::string today = load_words(plan, plan.demand.front().load);
  const std::string last = load_words(plan, plan.demand.back().load);
  const std::vector<std::string> peaks = collected(plan.keys.peaks, [&plan](const PeakKeys& peak) {
    return fmt::format(
        "{:g} times the usual load in {}", peak.times, plan.keys.month_name(peak.month));
  });
  return fmt::format(
      "The plan assumes {}{}.{}",
      today == last
          ? "a constant load of " + today
          : fmt::format("that the load {}{}, from {} {} to {} in {}",
                        plan.demand.back().load > plan.demand.front().load ? "grows" : "changes",
                        rate,
                        today,
                        plan.keys.start ? "in " + plan.keys.month_name(0) : "today",
                        last,
                        plan.keys.month_name(plan.keys.months)),
      peaks.empty() ? "" : ", with " + listed(peaks),
      plan.keys.reserve > 0 ? " It keeps a reserve of " + whole_or_exact(plan.keys.reserve) + "."
                            : "");
}

std::vector<SurvivedLoss> worst_outages(const planning::PlanStep& step) {
  const auto harm = [](const SurvivedLoss& one) {
    return std::tuple(
        !one.outage.has_end(), one.outage.failed + one.outage.slow >= 1, one.outage.length);
  };
  std::vector<SurvivedLoss> worst;
  for (const SurvivedLoss& loss : step.survived) {
    SurvivedLoss* const same =
        find_in(worst, lost_parts_words(loss.parts), [](const SurvivedLoss& one) {
          return lost_parts_words(one.parts);
        });
    if (same == nullptr) {
      worst.push_back(loss);
    } else if (harm(loss) > harm(*same)) {
      *same = loss;
    }
  }
  return worst;
}

std::string outages_sentence(const WholePlan& plan) {
  const auto splits = [](const planning::PlanStep& step) { return !step.reshardings.empty(); };
  const std::string growth =
      std::string(plan.dead_end
                      ? "For these months, the service keeps its goals."
                      : "With this plan, the service keeps its goals as the load grows.") +
      (std::ranges::any_of(plan.steps, splits)
           ? " What users notice while data is split is not tested here."
           : "");
  if (!plan.keys.survive) {
    return growth +
           " Failures are not planned for: if a server dies, the service may stop until it is "
           "repaired.";
  }
  planning::PlanStep all;
  for (const planning::PlanStep& step : plan.steps) {
    all.survived = joined(std::move(all.survived), step.survived);
  }
  const std::vector<std::string> clauses = collected(worst_outages(all), outage_clause);
  return clauses.empty()
             ? growth
             : fmt::format(
                   "{} What users notice of failures: {}. The system then goes on by itself.",
                   growth,
                   fmt::join(clauses, "; "));
}

}  // namespace napkin::reports
