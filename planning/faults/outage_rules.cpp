#include "planning/faults/outage_rules.h"

#include <algorithm>

#include "planning/faults/trial_window.h"
#include "sim/base/numbers.h"
#include "sim/base/units.h"

namespace napkin::planning {

namespace {

/// With a greater loss, the other instances do not take over.
constexpr double kTakeOverShare = 0.25;

bool belongs_to(const std::string& address, const std::string& name) {
  return address == name || address.starts_with(name + ".") || address.starts_with(name + "[");
}

}  // namespace

double allowed_share(const ScenarioPlan& plan,
                     const Topology& topology,
                     const FailureCase& failure,
                     TrialDepth depth) {
  double allowed = depth == TrialDepth::kServiceOnly ? kTakeOverShare : kStrayShare;
  for (const Expectation& objective : plan.expectations) {
    if (objective.measure.function == "error_rate" && !describes_phase(objective)) {
      allowed = std::max(allowed, std::min(objective.limit.value, kTakeOverShare));
    }
  }
  for (const std::string& address : failure.addresses) {
    for (std::size_t part = 0; part < topology.instances.size(); ++part) {
      const auto& [all, lone] = topology.instances[part];
      if (belongs_to(address, plan.parts[part].name) && !all.empty()) {
        const bool is_lone = lone.size() == all.size() || std::ranges::count(lone, address) > 0;
        allowed = std::min(allowed, is_lone ? 0 : 0.5 / static_cast<double>(all.size()));
      }
    }
  }
  return allowed;
}

Notices notices_on(const FaultTrial& trial, const TrialCourse& course) {
  const Outage& outage = trial.outage;
  Notices notices;
  if (trial.sustained == Verdict::kMet && outage.failed + outage.slow > 0 &&
      course.timers().late_probes > outage.observed) {
    notices.add(
        NoticeCode::kUnjudged,
        "the outage",
        worded("Not judged: callers may try the dead part again after {after}, when the trial has "
               "ended. If they probe it with requests, its outage repeats each time",
               {{"after", reports::exact_duration(course.timers().late_probes.count())}}));
  }
  if (trial.sustained == Verdict::kMet && outage.drains_in > 0s) {
    notices.add(
        NoticeCode::kUnjudged,
        "the backlog",
        "Not judged: the lag after a backlog has drained. It was still shrinking when the trial "
        "ended, so its end is extrapolated; more --effort follows it further");
  }
  notices.merge(course.notices());
  notices.merge(trial.result.notices);
  return notices;
}

std::set<std::string> objectives_on_outage(const ScenarioPlan& plan) {
  std::set<std::string> texts;
  for (const Expectation& objective : plan.expectations) {
    if (covers_outage(objective.measure)) {
      texts.insert(objective.text);
    }
  }
  return texts;
}

void judge_length(const FailureCase& failure, const TrialCourse& course, FaultTrial& trial) {
  const Outage& outage = trial.outage;
  if (trial.sustained != Verdict::kMissed && outage.length > failure.outage_max) {
    trial.sustained = Verdict::kMissed;
    trial.shortfall = {
        .unmet = ExpectationResult{.text = "outage <= " + format_quantity(failure.outage_max),
                                   .value = static_cast<double>(outage.length.count()),
                                   .comparison = "<=",
                                   .limit = static_cast<double>(failure.outage_max.count()),
                                   .unit = "ns",
                                   .verdict = Verdict::kMissed},
        .run = course.last_harm()};
  } else if (trial.sustained == Verdict::kMet && outage.is_long()) {
    trial.shortfall.run = course.last_harm();
  }
}

bool has_no_victim(const RunResult& result) {
  const auto is_missed = [](const TimelineEvent& event) { return event.outcome.is_missed(); };
  return std::ranges::any_of(result.timeline, is_missed) &&
         std::ranges::none_of(result.timeline, &TimelineEvent::is_fault);
}

}  // namespace napkin::planning
