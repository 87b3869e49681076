#include "planning/faults/fault_trials.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <limits>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/faults/trial_window.h"
#include "planning/judgement.h"
#include "planning/load_parameter.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/model/system_model.h"
#include "sim/spec/address_book.h"

namespace napkin::planning {

namespace {

/// About two seconds of real time.
constexpr std::int64_t kHealthyEventsMax = 2'000'000;
/// An instance that dies can cause many more events: its users connect to others.
constexpr std::int64_t kFaultyEventsMax = 5 * kHealthyEventsMax;
constexpr Duration kProbePeriodMax = 5min;
constexpr Duration kSettlingFirst = 4s;
constexpr Duration kTimeToReturn = 180s;
constexpr Duration kFirstLook = 10s;
/// If others take over, some requests still fail while callers find out which instance is dead.
constexpr double kStrayShare = 0.02;
/// With a greater loss, the other instances do not take over.
constexpr double kTakeOverShare = 0.25;
constexpr double kLeastShare = 1e-6;

bool belongs_to(const std::string& address, const std::string& name) {
  return address == name || address.starts_with(name + ".") || address.starts_with(name + "[");
}

/// A shard without a copy never returns, also if so few requests need it that they look like
/// chance. Requires: nothing can replace the instance.
bool loses_shard(const FailureCase& failure, const Outage& outage) {
  return outage.failed > 0 && outage.reach > 1s &&
         std::ranges::any_of(failure.addresses, [](const std::string& one) {
           return one.find(".shard[") != std::string::npos;
         });
}

/// The wider windows of a longer run blur an outage with the stray requests after it. A shorter run
/// that has seen all of it knows it better. Probes that become rarer also look like a long outage;
/// they repeat its harm at most once in each `period`.
void keep_sharper_outage(const Outage& shorter, Outage& longer, Duration period) {
  const auto ends = [](const Outage& one) { return !one.is_lasting && !one.has_no_end; };
  const bool is_repeated =
      period > 2 * shorter.reach &&
      longer.failed + longer.slow <=
          (shorter.failed + shorter.slow) * (1 + to_seconds(longer.reach) / to_seconds(period));
  if (ends(shorter) && ends(longer) && shorter.reach > 0s && shorter.reach < longer.reach &&
      (longer.reach < shorter.observed || is_repeated) && longer.still_harmed > 0) {
    longer.length = shorter.length;
    longer.reach = shorter.reach;
    longer.down = shorter.down;
    longer.failed = shorter.failed;
    longer.slow = shorter.slow;
  }
}

/// A zone or a region without servers can be lost without harm. Removes the missed objective that a
/// fault without a victim gives. True if no fault had a victim.
bool excuse_empty_places(const ScenarioPlan& plan, RunResult& result) {
  std::vector<std::string> places = plan.data_centre_names();
  for (const ScenarioPlan::Region& region : plan.regions) {
    places = joined(std::move(places), zones_of(region));
  }
  const auto is_excused = [&places](const TimelineEvent& event) {
    return event.happened || std::ranges::count(places, event.target) > 0;
  };
  const auto is_of_timeline = [](const ExpectationResult& one) { return one.comparison.empty(); };
  return std::ranges::all_of(result.timeline, is_excused) &&
         std::erase_if(result.expectations, is_of_timeline) > 0 &&
         std::ranges::none_of(result.timeline, &TimelineEvent::is_fault);
}

}  // namespace

bool is_silent(const Experiment& experiment) {
  return find_in(experiment.faults, HostFault::kPowerFailure, &Fault::manner) != nullptr;
}

Time time_of_failure(const ScenarioPlan& plan) {
  Time last = plan.keys.run.warm_up.length;
  for (const TimelineEntry& entry : plan.keys.timeline) {
    if (entry.kind->traits.is_planned && entry.when.at && !entry.when.lasting) {
      last = std::max(last, *entry.when.at);
    }
  }
  return in_whole_seconds(last) + 2s;
}

Duration time_to_return(const ScenarioPlan& plan, const FailureCase& failure) {
  const SystemModel model(plan);
  Duration longest = kTimeToReturn;
  for (const ComponentModel& component : model.components()) {
    const auto is_own = [&component](const std::string& one) {
      return belongs_to(one, component.name());
    };
    if (std::ranges::any_of(failure.addresses, is_own)) {
      for (const Fact<Duration>& delay : component.delays) {
        longest = std::max(longest, 2 * std::min<Duration>(delay.value, 15min));
      }
    }
  }
  return longest;
}

FaultTrials::FaultTrials(Trials& trials, std::vector<std::string> settings, Depth depth)
    : trials_(&trials),
      settings_(std::move(settings)),
      depth_(depth),
      shared_plan_(std::make_shared<ScenarioPlan>(trials.load(settings_).plan)),
      plan_(*shared_plan_),
      topology_(topology_of(Traffic(plan_))),
      warm_up_(in_whole_seconds(plan_.keys.run.warm_up.length)),
      failure_time_(time_of_failure(plan_)) {}

void FaultTrials::run_healthy() {
  const Time until = failure_time_ + kFirstLook;
  const bool is_brief = depth_ == Depth::kServiceOnly;
  try {
    healthy_ = run_briefly({},
                           {},
                           is_brief ? Time{0} : warm_up_,
                           until,
                           is_brief ? kHealthyEventsMax : std::numeric_limits<std::int64_t>::max(),
                           true);
  } catch (const SearchStopped& stopped) {
    healthy_ = stopped.partial();
    throw;
  }
  compared_ = healthy_;
  if (healthy_.duration < until && healthy_.duration.count() > 0) {
    reduce_load(to_seconds(healthy_.duration) / to_seconds(until));
    compared_ = run_briefly({}, {}, Time{0}, until, kHealthyEventsMax);
  }
  measured_ = measured_time(compared_);
  if (!is_brief) {
    measured_ = std::max(measured_, std::min(time_for_rare_requests(compared_), affordable() / 20));
  }
  failure_time_ =
      compared_.duration < until ? std::min(failure_time_, compared_.duration / 3) : failure_time_;
}

/// Events are roughly proportional to the load.
void FaultTrials::reduce_load(double share) {
  constexpr double kReserve = 0.8;  // for events that do not depend on the load
  Diagnostics diagnostics;
  if (const auto load = LoadParameter::find(plan_, "load", diagnostics)) {
    load_share_ = kReserve * share;
    settings_ =
        joined(std::move(settings_), load->settings(load->round(load->value() * load_share_)));
  }
}

/// The longest run that a trial may take.
Duration FaultTrials::affordable() const {
  const double seconds =
      static_cast<double>(kFaultyEventsMax) / std::max(size_of(compared_).events_per_second, 1.0);
  return in_whole_seconds(Law::to_duration(1e9 * seconds));
}

FaultTrial FaultTrials::kill_both_ways(const FailureCase& failure,
                                       const std::vector<std::string>& further) {
  FaultTrial refusing = kill(failure, HostFault::kCrash, further);
  if (refusing.sustained == Verdict::kMissed) {
    return refusing;
  }
  FaultTrial silent = kill(failure, HostFault::kPowerFailure, further);
  const bool is_worse = silent.sustained == refusing.sustained
                            ? silent.outage.failed + silent.outage.slow >
                                  refusing.outage.failed + refusing.outage.slow
                            : silent.sustained != Verdict::kMet;
  return std::move(is_worse ? silent : refusing);
}

FaultTrial FaultTrials::kill(const FailureCase& failure,
                             HostFault manner,
                             const std::vector<std::string>& further) {
  constexpr int kLooksMax = 4;
  const Experiment experiment{collected(failure.addresses, [&](const std::string& address) {
    return Fault{address, manner, failure_time_};
  })};
  const double allowed = allowed_share(failure);
  const Duration patience = time_to_return(plan_, failure);
  const Duration longest = std::min(patience, affordable() - failure_time_ - measured_);
  // A replication would repeat the whole time to settle, so such a run measures longer instead.
  const auto measured_after = [this](Duration settling) {
    return depth_ == Depth::kServiceOnly
               ? measured_
               : std::max(
                     measured_,
                     std::min({time_for_proof(plan_, compared_), 2 * settling, affordable() / 4}));
  };
  Duration settling =
      std::max(kSettlingFirst, std::min(expected_outage_ * 9 / 8 + kSettlingFirst, longest));
  FaultTrial trial = observe(further, experiment, settling, measured_after(settling), allowed);
  const auto look_again = [&](Duration measured) {
    const Outage shorter = trial.outage;
    trial = observe(further, experiment, settling, measured, allowed);
    keep_sharper_outage(
        shorter, trial.outage, time_between_probes(plan_, trial.result, kProbePeriodMax));
  };
  if (allowed == 0 && loses_shard(failure, trial.outage)) {
    trial.outage.is_lasting = true;
    trial.outage.unanswered = std::max(trial.outage.unanswered, kLeastShare);
    trial.sustained = Verdict::kMissed;
  }
  for (int look = 2; look <= kLooksMax && settling < longest; ++look) {
    const Outage& outage = trial.outage;
    const bool has_settled = outage.reach < settling && !outage.is_lasting &&
                             (outage.still_harmed == 0 || depth_ == Depth::kServiceOnly);
    const bool is_final = allowed == 0 && outage.is_lasting;  // nothing can replace the instance
    // More time does not decide what noise hides, but it lets a backlog drain or a cache fill.
    const bool is_well = trial.sustained != Verdict::kMissed;
    if ((has_settled && is_well) || is_final) {
      break;
    }
    const bool has_ended =
        !has_settled && outage.still_harmed == 0 && outage.reach + kSettlingFirst < outage.observed;
    const Duration next = has_ended && look == 2 ? outage.reach + kSettlingFirst : 7 * settling;
    settling = look == kLooksMax ? longest : std::min(next, longest);
    look_again(std::max(measured_after(settling), time_for_probes(trial)));
  }
  // The first longer run may show stray requests, whose share needs a second one.
  for (int look = 0; look < 2 && time_to_confirm(trial) > 0s; ++look) {
    look_again(time_to_confirm(trial));
  }
  if (Outage& outage = trial.outage; !outage.is_forgiven && !outage.is_lasting) {
    outage.is_lasting = true;
    outage.operation = outage.harmed_operation;
    outage.unanswered = outage.still_harmed;
    trial.sustained = Verdict::kMissed;
  }
  if (trial.outage.is_lasting && allowed > 0 && settling < patience &&
      trial.result.overloads.empty()) {
    trial.outage.is_known = false;  // a longer run would cost too much
    trial.sustained = Verdict::kInconclusive;
  }
  judge_totals(further, trial);
  name_unseen_probes(trial);
  return trial;
}

/// Callers may try the dead part again, and repeat the harm of the outage each time. Two of these
/// periods show whether they do, and many give the share of the harmed requests.
Duration FaultTrials::time_for_probes(const FaultTrial& trial) const {
  constexpr std::int64_t kFew = 2;
  constexpr std::int64_t kMany = 16;
  const Outage& outage = trial.outage;
  if (depth_ != Depth::kObjectives || outage.is_lasting || outage.failed + outage.slow == 0) {
    return 0s;
  }
  const Duration period = time_between_probes(plan_, trial.result, kProbePeriodMax);
  return std::clamp(
      affordable() / 4, kFew * period, (outage.still_harmed > 0 ? kMany : kFew) * period);
}

void FaultTrials::name_unseen_probes(FaultTrial& trial) const {
  if (depth_ != Depth::kObjectives || trial.sustained != Verdict::kMet ||
      trial.outage.failed + trial.outage.slow == 0) {
    return;
  }
  const Duration period = time_between_probes(plan_, trial.result, Duration::max());
  if (period > trial.outage.observed) {
    std::vector<std::string>& warnings = trial.result.warnings;
    warnings.insert(
        warnings.begin(),
        fmt::format("Not judged: callers may try the dead part again after {}, when the trial has "
                    "ended. If they probe it with requests, its outage repeats each time",
                    reports::exact_duration(period.count())));
  }
}

/// The time to measure again if the trial may have met its objectives too early; otherwise 0.
Duration FaultTrials::time_to_confirm(const FaultTrial& trial) const {
  constexpr double kBusy = 0.8;
  if (trial.sustained != Verdict::kMet) {
    return 0s;
  }
  // The queue of a busy resource needs time to build up.
  const Duration to_fill = std::min(8 * measured_, affordable() / 8);
  const std::optional<Bottleneck>& busiest = trial.result.bottleneck;
  const bool may_fill = busiest && busiest->level > kBusy && to_fill > 2 * trial.measured;
  const Duration longer = std::max(may_fill ? to_fill : 0s, time_for_probes(trial));
  return longer > trial.measured ? longer : 0s;
}

FaultTrial FaultTrials::observe(const std::vector<std::string>& settings,
                                const Experiment& experiment,
                                Duration settling,
                                Duration measured,
                                double allowed) {
  const Time since = failure_time_ + settling;
  FaultTrial trial;
  trial.experiment = experiment;
  trial.measured = measured;
  if (depth_ == Depth::kObjectives) {
    CompiledScenario scenario =
        trials_->load_for(joined(settings_, settings), experiment, since, since + measured);
    select_objectives(scenario.plan, false);
    trial.result = trials_->run(scenario);
  } else {
    trial.result = run_briefly(settings, experiment, since, since + measured, 2 * kFaultyEventsMax);
  }
  trial.outage = outage_in(trial.result, compared_, allowed);
  // The first run without faults is too short to know rare requests and rare failures.
  const auto is_unseen = [](const OperationResult& one) { return one.tally.completed == 0; };
  if (depth_ == Depth::kObjectives && !trial.outage.is_lasting &&
      (!is_for_search_ || trial.outage.still_harmed > 0) &&
      (trial.outage.reach > kSettlingFirst ||
       std::ranges::any_of(compared_.operations, is_unseen))) {
    trial.outage = outage_in(trial.result, calm_run(settings, since, since + measured), allowed);
  }
  trial.outage.hits_nothing = excuse_empty_places(plan_, trial.result);
  trial.sustained = trial.outage.is_lasting ? Verdict::kMissed : judge_trial(trial.result).verdict;
  if (trial.sustained == Verdict::kMet && !trial.outage.is_known &&
      !trial.result.operations.empty()) {
    trial.sustained = Verdict::kInconclusive;
  }
  return trial;
}

/// Adds the objectives that include the outage. They need a run that measures it.
void FaultTrials::judge_totals(const std::vector<std::string>& settings, FaultTrial& trial) {
  if (depth_ != Depth::kObjectives || trial.sustained == Verdict::kMissed ||
      std::ranges::none_of(plan_.expectations, covers_outage)) {
    return;
  }
  CompiledScenario scenario = trials_->load_for(joined(settings_, settings),
                                                trial.experiment,
                                                warm_up_,
                                                trial.result.warm_up + kSettlingFirst);
  select_objectives(scenario.plan, true);
  RunResult whole = trials_->run(scenario);
  excuse_empty_places(plan_, whole);
  trial.result.expectations = joined(std::move(trial.result.expectations), whole.expectations);
  for (const ExpectationResult& objective : whole.expectations) {
    if (objective.verdict != Verdict::kMet && trial.sustained != Verdict::kMissed) {
      trial.sustained = objective.verdict;
    }
  }
}

RunResult FaultTrials::run_briefly(const std::vector<std::string>& settings,
                                   const Experiment& experiment,
                                   Time since,
                                   Time until,
                                   std::int64_t events_max,
                                   bool traces) {
  CompiledScenario scenario =
      trials_->load_for(joined(settings_, settings), experiment, since, until);
  scenario.plan.expectations.clear();
  scenario.plan.keys.run.trace = traces;
  return trials_->run_once(std::move(scenario), events_max);
}

/// The share of requests that may stay without an answer: none if nothing can replace a killed
/// instance, and less than half of the share of one instance otherwise.
double FaultTrials::allowed_share(const FailureCase& failure) const {
  double allowed = depth_ == Depth::kObjectives ? kStrayShare : kTakeOverShare;
  for (const Expectation& objective : plan_.expectations) {
    if (objective.measure.function == "error_rate" && !describes_phase(objective)) {
      allowed = std::max(allowed, std::min(objective.limit.value, kTakeOverShare));
    }
  }
  for (const std::string& address : failure.addresses) {
    for (std::size_t part = 0; part < topology_.instances.size(); ++part) {
      const auto& [all, lone] = topology_.instances[part];
      if (belongs_to(address, plan_.parts[part].name) && !all.empty()) {
        const bool is_lone = lone.size() == all.size() || std::ranges::count(lone, address) > 0;
        allowed = std::min(allowed, is_lone ? 0 : 0.5 / static_cast<double>(all.size()));
      }
    }
  }
  return allowed;
}

}  // namespace napkin::planning
