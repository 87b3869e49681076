#include "sim/run/untested_faults.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/component/machines.h"
#include "sim/measure/verdicts.h"
#include "sim/model/traffic.h"
#include "sim/random/math.h"
#include "sim/spec/random_faults.h"
#include "sim/spec/timeline_entry.h"
#include "sim/timeline/timeline.h"

namespace napkin {

namespace {

/// At worst, all requests fail while one of its hosts has the fault, and until the system has
/// recovered. A single fault can turn a maximum, or lose data.
Risk risk_of_absent(const RandomFault& fault, const RunResult& result) {
  constexpr double kRecoverySeconds = 60;
  constexpr double kShareThatMovesMeans = 1e-3;
  const double length = to_seconds(fault.length);
  const double share = std::min(
      1.0, fault.count() * (length + kRecoverySeconds) / (to_seconds(fault.mtbf) + length));
  Risk risk{
      .worsens = {std::string(Risk::kOutage), "max", "lag", "lost", "violations"},
      .component = fault.instances.size() == 1 && fault.instances[0].part->kind != Machines::kKind
                       ? fault.instances[0].part->name
                       : "",
      .seconds = share * to_seconds(result.measured()),
      .amount = 1e9 * (length + kRecoverySeconds),
      .remedy = "write at instead of mtbf to test one fault"};
  if (share > kShareThatMovesMeans) {
    risk.worsens.emplace_back("mean");
  }
  if (std::ranges::any_of(result.expectations, [](const ExpectationResult& one) {
        return one.measure.function == "availability";
      })) {
    risk.remedy = "weigh it with plan --availability";
  }
  return risk;
}

/// The exposure of the runs to a random fault. Times are in seconds.
struct FaultExposure {
  double measured = 0;  // in all runs
  double down = 0;      // within that time, summed over the hosts
  double longest = 0;   // of one fault, until its end or that of its run
  std::int64_t most_at_once = 0;
  bool is_complete = true;  // no run has left out some of its events
};

FaultExposure exposure_to(std::size_t entry,
                          const RandomFault& fault,
                          std::span<const RunResult> replications) {
  FaultExposure seen;
  for (const RunResult& run : replications) {
    seen.measured += to_seconds(run.measured());
    std::vector<Time> ends;
    for (const TimelineEvent& event : run.timeline) {
      if (event.entry != entry || event.name.empty()) {
        continue;
      }
      const Time end = fault.is_moment ? event.since + fault.length
                                       : std::min(event.until.value_or(kTimeMax), run.duration);
      seen.down += std::max(0.0, to_seconds(end - std::max(event.since, run.warm_up)));
      seen.longest = std::max(seen.longest, to_seconds(end - event.since));
      ends.push_back(end);
      seen.most_at_once = std::max<std::int64_t>(
          {seen.most_at_once, 1, std::ranges::count_if(ends, [&event](Time one) {
             return one > event.since;
           })});
    }
    seen.is_complete = seen.is_complete && ends.size() < Timeline::kEventsMax;
  }
  return seen;
}

/// The chance that more than `most` of `count` independent hosts have a fault.
double chance_of_more_faults(std::int64_t most, std::int64_t count, double share) {
  double log_chance = static_cast<double>(count) * math::log(share);  // that all have it
  double sum = 0;
  for (std::int64_t down = count; down > most; --down) {
    sum += math::exp(log_chance);
    log_chance += math::log(static_cast<double>(down) / static_cast<double>(count - down + 1) *
                            (1 - share) / share);
  }
  return sum;
}

/// Runs begin without a fault, so short ones have too little of it. Its harm grows with its time.
/// If most hosts have it at once, and no run has shown so many, all requests may fail. Nothing if
/// the runs have seen enough.
std::optional<Risk> risk_of_too_few(const RandomFault& fault,
                                    const FaultExposure& seen,
                                    const RunResult& result) {
  constexpr double kSmallestShortfall = 1.05;
  constexpr double kSmallestOverlap = 1e-6;
  const double length = to_seconds(fault.length);
  const double share = length / (to_seconds(fault.mtbf) + length);
  const double times = fault.count() * share * seen.measured / seen.down;
  const auto count = static_cast<std::int64_t>(fault.count());
  const double overlap =
      chance_of_more_faults(std::max(seen.most_at_once, count / 2), count, share);
  if (times < kSmallestShortfall && overlap < kSmallestOverlap) {
    return std::nullopt;
  }
  Risk risk = risk_of_absent(fault, result);
  risk.worsens = {std::string(Risk::kOutage)};
  risk.seconds = overlap * to_seconds(result.measured());
  risk.times = std::max(times, 1.0);
  risk.amount = 0;
  // No factor applies to a latency, but a run that has missed its limit shows what the fault does.
  for (const ExpectationResult& one : result.expectations) {
    const double tail = 1 - one.measure.quantile.value_or(1);
    if (times >= kSmallestShortfall && one.spread && one.spread->missed > 0 &&
        (one.measure.quantile || one.measure.function == "mean") && fault.count() * share > tail) {
      risk.worsens.push_back(one.text);
    }
  }
  return risk;
}

/// The risk of a random fault that the runs have not tested. Nothing if they have.
std::optional<Risk> risk_of_random(const TimelineEntry& entry,
                                   const RandomFault& fault,
                                   const FaultExposure& seen,
                                   const RunResult& result) {
  const std::string event = "\"" + entry.describe() + "\"";
  if (seen.most_at_once == 0) {
    Risk risk = risk_of_absent(fault, result);
    risk.effect = event + " came in no run";
    return risk;
  }
  // A share of down time exists only for a fault that is repaired and repeats without an end.
  if (entry.when.until || !(entry.when.mttr || entry.when.lasting || fault.is_moment) ||
      result.expectations.empty()) {
    return std::nullopt;
  }
  // Harm may come late in a fault. But equal replicas soon show that they can replace each other.
  constexpr double kSecondsToReplace = 10;
  const bool is_cut = seen.longest < to_seconds(fault.length) / 2;
  const bool has_spares = fault.instances.size() == 1 && fault.count() > 1 &&
                          fault.instances[0].part->plan.profile.are_instances_interchangeable;
  if ((is_cut && !(has_spares && seen.longest >= kSecondsToReplace && seen.is_complete)) ||
      seen.down <= 0) {
    Risk risk = risk_of_absent(fault, result);
    risk.effect = "the runs saw only a small part of " + event;
    return risk;
  }
  std::optional<Risk> risk = seen.is_complete ? risk_of_too_few(fault, seen, result) : std::nullopt;
  if (risk) {
    risk->effect = "the runs saw less of " + event + " than a long time would bring";
  }
  return risk;
}

/// A random fault may not have come, or not as much as its rate says.
void note_random_faults(const ScenarioPlan& plan,
                        std::span<const RunResult> replications,
                        RunResult& result) {
  const std::vector<TimelineEntry>& timeline = plan.keys.timeline;
  for (std::size_t index = 0;
       index < timeline.size() && result.timeline.size() < Timeline::kEventsOfAllMax;
       ++index) {
    const TimelineEntry& entry = timeline[index];
    if (!entry.when.mtbf) {
      continue;
    }
    const RandomFault fault = random_fault_of(entry, plan);
    const FaultExposure seen = exposure_to(index, fault, replications);
    if (std::optional<Risk> risk = risk_of_random(entry, fault, seen, result)) {
      Wording wording =
          worded(seen.most_at_once == 0
                     ? "{event} came in no run; make run.duration longer than its mtbf, or write at"
                     : "the runs saw too little of {event}; make run.duration several times its "
                       "mtbf and mttr, or write at",
                 {{"event", entry.describe()}});
      result.notices.add_gap(NoticeCode::kUnjudged,
                             "the fault of " + entry.verb->target(),
                             std::move(wording),
                             std::move(*risk),
                             position_of(entry.mark()));
    }
  }
}

/// The entries of the components that a request of users can reach.
std::set<std::string> paths_in_reach(const ScenarioPlan& plan) {
  const Traffic graph = Traffic::graph_of(plan);
  const auto callees = collected(graph.operations(), [](const Traffic::Operation& caller) {
    return collected(caller.callees, &Traffic::Callee::operation);
  });
  std::vector<bool> is_seen(callees.size());
  std::vector<std::size_t> reached;
  for (const Traffic::Source& source : graph.sources()) {
    add_depth_first(callees, source.callee, is_seen, reached);
  }
  std::set<std::string> paths;
  for (const std::size_t operation : reached) {
    paths.insert(graph.operations()[operation].part->path);
  }
  return paths;
}

/// True if the design had no need for what the fault has hit: a standby, a fallback, or the network
/// between two places that work on their own. Such a fault has happened, and was survived.
bool has_hit_spare(const TimelineEvent& event, const ScenarioPlan& plan, const RunResult& result) {
  if (!event.regions.empty()) {
    return std::ranges::all_of(event.regions, [&plan](const std::string& region) {
      return std::ranges::any_of(plan.parts, [&](const ScenarioPlan::Part& part) {
        const auto is_it = [&](std::size_t index) { return plan.regions[index].name == region; };
        return is_it(part.region) || std::ranges::any_of(part.spread, is_it);
      });
    });
  }
  const bool separates = event.verb.harm == Harm::kSeparates;
  if (separates && event.target.contains(".zone[")) {
    return true;
  }
  const std::set<std::string> in_reach = paths_in_reach(plan);
  bool has_spare = false;
  bool has_busy = false;
  for (const ComponentResult& component : result.components) {
    const ScenarioPlan::Part* const part = plan.find_part(component.name);
    for (const InstanceResult& instance : component.instances) {
      if (part != nullptr && event.hosts.contains(instance.address)) {
        const bool is_busy = instance.tally().arrived > 0;
        has_busy = has_busy || is_busy;
        has_spare = has_spare || (!is_busy && in_reach.contains(part->path));
      }
    }
  }
  return has_spare && (separates || !has_busy);
}

/// The fault that was meant could turn each objective whose window ends after its start. If its
/// target is in use, these are only the objectives that depend on it.
Risk risk_of_idle(const TimelineEvent& event, const RunResult& result) {
  Risk risk;
  for (const ExpectationResult& objective : result.expectations) {
    if (objective.measure.until.value_or(kTimeMax) > event.since) {
      risk.worsens.push_back(objective.text);
    }
  }
  if (risk.worsens.size() == result.expectations.size()) {
    risk.worsens = {std::string(Risk::kAnything)};
  }
  if (event.components.size() == 1) {
    const auto* const target =
        find_in(result.components, *event.components.begin(), &ComponentResult::name);
    risk.component = target != nullptr && target->calls_to_it().arrived > 0 ? target->name : "";
  }
  return risk;
}

/// A fault that has changed nothing in any run was not survived. Before the first fault, a repair
/// was probably meant as one.
void note_idle_faults(const ScenarioPlan& plan,
                      std::span<const RunResult> replications,
                      RunResult& result) {
  std::map<std::size_t, const TimelineEvent*> idle;  // by entry; null if it has acted
  Time first_fault = kTimeMax;
  for (const RunResult& one : replications) {
    for (const TimelineEvent& event : one.timeline) {
      if (!event.happened) {
        continue;
      }
      const TimelineEvent*& known = idle.try_emplace(event.entry, &event).first->second;
      known = event.idle_because.empty() ? nullptr : known;
      if (event.is_fault() && event.verb.harm != Harm::kRepairs) {
        first_fault = std::min(first_fault, event.since);
      }
    }
  }
  constexpr int kNoticesMax = 10;  // of each code
  int notes = 0;
  int gaps = 0;
  for (const auto& [index, event] : idle) {
    if (event == nullptr || gaps == kNoticesMax) {
      continue;
    }
    const bool repairs = event->verb.harm == Harm::kRepairs;
    const bool is_harmless =
        repairs ? event->since >= first_fault : has_hit_spare(*event, plan, result);
    const TimelineEntry& entry = plan.keys.timeline.at(index);
    const std::string reason =
        is_harmless && !repairs ? "no request needed what it hit" : event->idle_because;
    Notice notice = notice_of(is_harmless ? NoticeCode::kNoEffect : NoticeCode::kIdleFault,
                              entry.describe(),
                              worded("\"{event}\" changed nothing: {reason}",
                                     {{"event", entry.describe()}, {"reason", reason}}),
                              position_of(entry.mark()));
    if (!is_harmless) {
      ++gaps;
      result.notices.add(with_risk(std::move(notice), risk_of_idle(*event, result)));
    } else if (++notes <= kNoticesMax) {
      result.notices.add(std::move(notice));
    }
  }
}

/// The loader warns of a `crash` that was meant to last until a `restart`. That outage never came.
void weigh_short_crashes(RunResult& result) {
  for (Notice& notice : result.notices.all) {
    if (notice.code == NoticeCode::kUnjudged && notice.subject.starts_with("the outage of ")) {
      notice.risk = Risk{.worsens = {std::string(Risk::kAnything)}};
    }
  }
}

}  // namespace

void note_untested_faults(const ScenarioPlan& plan,
                          std::span<const RunResult> replications,
                          RunResult& result) {
  note_random_faults(plan, replications, result);
  weigh_short_crashes(result);
  // A command tries its faults on every design, whether or not that design has a use for the
  // target.
  if (result.complete && !plan.allows_empty_places) {
    note_idle_faults(plan, replications, result);
  }
}

}  // namespace napkin
