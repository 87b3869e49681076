#include "sim/run/untested_faults.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/component/machines.h"
#include "sim/measure/verdicts.h"
#include "sim/model/traffic.h"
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

/// A random fault may not have come.
void note_absent_faults(const ScenarioPlan& plan,
                        std::span<const RunResult> replications,
                        RunResult& result) {
  std::set<std::size_t> begun;
  for (const RunResult& one : replications) {
    for (const TimelineEvent& event : one.timeline) {
      if (!event.name.empty()) {
        begun.insert(event.entry);
      }
    }
  }
  const std::vector<TimelineEntry>& timeline = plan.keys.timeline;
  for (std::size_t index = 0;
       index < timeline.size() && result.timeline.size() < Timeline::kEventsOfAllMax;
       ++index) {
    if (const TimelineEntry& entry = timeline[index]; entry.when.mtbf && !begun.contains(index)) {
      Risk risk = risk_of_absent(random_fault_of(entry, plan), result);
      risk.effect = "\"" + entry.describe() + "\" came in no run";
      Wording wording = worded(
          "{event} came in no run; make run.duration longer than its mtbf, or "
          "write at",
          {{"event", entry.describe()}});
      result.notices.add_gap(NoticeCode::kUnjudged,
                             "the fault of " + entry.verb->target(),
                             std::move(wording),
                             std::move(risk),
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
void weigh_short_crashes(const ScenarioPlan& plan, RunResult& result) {
  for (const TimelineEntry& entry : plan.keys.timeline) {
    const std::string subject = "the outage of " + entry.node.at("crash").text();
    for (Notice& notice : result.notices.all) {
      if (notice.code == NoticeCode::kUnjudged && notice.subject == subject) {
        notice.risk = Risk{.worsens = {std::string(Risk::kAnything)}};
      }
    }
  }
}

}  // namespace

void note_untested_faults(const ScenarioPlan& plan,
                          std::span<const RunResult> replications,
                          RunResult& result) {
  note_absent_faults(plan, replications, result);
  weigh_short_crashes(plan, result);
  // A command tries its faults on every design, whether or not that design has a use for the
  // target.
  if (result.complete && !plan.allows_empty_places) {
    note_idle_faults(plan, replications, result);
  }
}

}  // namespace napkin
