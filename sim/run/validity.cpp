#include "sim/run/validity.h"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/measure/verdicts.h"
#include "sim/model/traffic.h"
#include "sim/run/intentions.h"
#include "sim/run/later/open_failovers.h"
#include "sim/run/total_workers.h"
#include "sim/run/untested_faults.h"
#include "sim/spec/timeline_entry.h"

namespace napkin {

namespace {

/// A component with hosts in several regions has an event in each of them. Leaves out those where
/// no host had the address, if another region had one.
std::vector<TimelineEvent> without_other_regions(std::vector<TimelineEvent> events) {
  std::set<std::pair<std::size_t, Time>> happened;
  for (const TimelineEvent& event : events) {
    if (event.happened) {
      happened.emplace(event.entry, event.since);
    }
  }
  std::erase_if(events, [&happened](const TimelineEvent& event) {
    return !event.happened && event.components.empty() &&
           happened.contains({event.entry, event.since});
  });
  return events;
}

/// The events of the first replication, and one of each entry that has failed only in another one.
std::vector<TimelineEvent> events_of_all(std::span<const RunResult> replications) {
  std::vector<TimelineEvent> events = without_other_regions(replications.front().timeline);
  for (const RunResult& other : replications.subspan(1)) {
    for (TimelineEvent& event : without_other_regions(other.timeline)) {
      const auto is_known = [&event](const TimelineEvent& one) {
        return one.entry == event.entry && one.outcome.is_missed();
      };
      if (event.outcome.is_missed() && std::ranges::none_of(events, is_known)) {
        event.outcome.reason += fmt::format(" (in replication {})", other.replication);
        event.happened = false;
        events.push_back(std::move(event));
      }
    }
  }
  return events;
}

/// The target of a partition names a zone on each side.
bool is_place(const ScenarioPlan& plan, const std::string& target) {
  return std::ranges::count(plan.data_centre_names(), target) > 0 ||
         target.find(".zone[") != std::string::npos;
}

/// A drill that did not happen proves nothing.
void judge_timeline(const ScenarioPlan& plan, RunResult& result) {
  for (const TimelineEvent& event : result.timeline) {
    if (!event.outcome.is_missed() ||
        (event.outcome.state == EventState::kWaiting && !result.complete) ||
        (plan.allows_empty_places && is_place(plan, event.target))) {
      continue;
    }
    const TimelineEntry& entry = plan.keys.timeline.at(event.entry);
    const ExpectationResult& missed = result.expectations.emplace_back(ExpectationResult{
        .text = entry.describe(),
        .position = position_of(entry.mark()),
        .verdict = Verdict::kMissed,
        .reason = (event.happened ? "happened only in part: " : "did not happen: ") +
                  event.outcome.reason});
    if (event.verb.is_planned) {
      result.notices.add({NoticeCode::kRefusedEvent,
                          event.target,
                          missed.text + " " + missed.reason,
                          missed.position});
    }
  }
}

/// The pooled requests of the healthy runs can hide those of a run that has collapsed.
void note_collapses(const ScenarioPlan& plan,
                    std::span<const RunResult> replications,
                    RunResult& result) {
  const auto collapsed = std::ranges::count_if(
      replications, [](const RunResult& one) { return !one.overloads.empty(); });
  const bool ends_too_early = std::ranges::all_of(replications, [](const RunResult& one) {
    return one.overloads.empty() || advice_on_failover(one) != nullptr;
  });
  for (const Overload& overload : result.overloads) {
    if (collapsed < std::ssize(replications) && !is_described(plan, result, overload)) {
      if (const Notice* const advice = advice_on_failover(result);
          ends_too_early && advice != nullptr) {
        const Notice own = *advice;
        std::erase_if(result.notices.all,
                      [&own](const Notice& one) { return one.subject == own.subject; });
        result.notices.add(NoticeCode::kCollapsed, overload.component, own.text);
        return;
      }
      result.notices.add(
          NoticeCode::kCollapsed,
          overload.component,
          worded("the system is not stable: {overloaded_runs} of {runs} runs end in an overload, "
                 "such as that of {component}; lower the load, or add capacity",
                 {{"overloaded_runs", collapsed},
                  {"runs", replications.size()},
                  {"component", overload.component}}));
      return;
    }
  }
}

/// A share of calls says nothing about a time in which callers avoided their callee.
void note_uncalled(const Expectation& objective,
                   std::span<const RunResult> replications,
                   RunResult& result) {
  double share = 0;
  for (const RunResult& one : replications) {
    const auto* const record =
        find_in(one.evidence, to_text(objective.measure), &MeasureRecord::measure);
    share = std::max(share, record == nullptr ? 0 : record->uncalled_share);
  }
  if (share > 0) {
    result.notices.add(
        NoticeCode::kUncalled,
        to_text(objective.measure),
        worded("{target} was down and got hardly any calls for {window_percent:.0f}% of the window "
               "of {measure}; judge an operation of users, or a window without that time",
               {{"target", objective.name.target},
                {"window_percent", 100 * share},
                {"measure", objective.name.text}}),
        position_of(objective.mark));
  }
}

/// A fault that only health checks have met proves nothing either.
void note_unconnected_targets(const ScenarioPlan& plan, RunResult& result) {
  std::set<std::string> targets;
  for (const TimelineEvent& event : result.timeline) {
    if (event.is_fault() && event.components.size() == 1 && event.idle_because.empty()) {
      targets.insert(*event.components.begin());
    }
  }
  if (targets.empty()) {
    return;
  }
  const Traffic graph = Traffic::graph_of(plan);
  std::set<std::string> called;
  for (const Traffic::Source& source : graph.sources()) {
    called.insert({source.part->path, graph.operations()[source.callee].part->path});
  }
  for (const Traffic::Operation& caller : graph.operations()) {
    for (const Traffic::Callee& callee : caller.callees) {
      called.insert(graph.operations()[callee.operation].part->path);
    }
  }
  // A part that nothing calls may still call others, as a push service does for each handshake.
  for (const ComponentResult& component : result.components) {
    for (const Sender& sender : component.senders) {
      targets.erase(sender.component);
    }
  }
  for (const ScenarioPlan::Part& part : plan.parts) {
    const Profile& profile = part.plan.profile;
    if (targets.contains(part.name) && !called.contains(part.path) &&
        (profile.are_instances_interchangeable || profile.connection_bytes > 0) &&
        !profile.operations.empty()) {
      result.notices.add(NoticeCode::kAdvice,
                         part.name,
                         worded("Nothing calls {component}, so no request meets its fault; call an "
                                "operation such as {component}.{operation}",
                                {{"component", plan.common_name(part)},
                                 {"operation", profile.operations.front().name}}),
                         position_of(part.mark()));
    }
  }
}

/// The objectives on one of these measures of a component, or of its copy in any region.
std::vector<std::size_t> objectives_on(const ScenarioPlan& plan,
                                       const std::string& component,
                                       std::string_view functions) {
  const ScenarioPlan::Part* const part = plan.find_part(component);
  std::vector<std::size_t> found;
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    const Measure& measure = plan.expectations[index].measure;
    const std::string target = measure.target.text();
    if (is_among(measure.function, functions) &&
        (target == component || (part != nullptr && target == plan.common_name(*part)))) {
      found.push_back(index);
    }
  }
  return found;
}

/// A message that was given up is not late, so a backlog may be short only for that reason. This
/// is as designed if another queue has got the message, or if an objective counts it.
void note_given_up(const ScenarioPlan& plan, RunResult& result) {
  for (const ComponentResult& queue : result.components) {
    const auto count_of = [&](const std::string& function) {
      const auto* const count =
          find_in(result.values, function + "(" + queue.name + ")", &NamedValue::name);
      return count == nullptr ? 0 : count->value;
    };
    const double dead = count_of("dead");
    if (dead == 0 || plan.expectations.empty()) {
      continue;
    }
    const bool are_lost = count_of("lost") > 0;
    const auto sees_them = [&queue](const Measure* one) {
      return one->function == "dead" || queue.sent.contains(one->target.text());
    };
    if (std::ranges::any_of(plan.measures(), sees_them) ||
        (are_lost && !objectives_on(plan, queue.name, "lost").empty())) {
      continue;
    }
    const std::string measure = (are_lost ? "lost(" : "dead(") + queue.name + ")";
    Notice notice =
        notice_of(NoticeCode::kGivenUp,
                  queue.name,
                  worded("{queue} gave up {messages} messages after their last attempt, and "
                         "no objective counts them; add {measure} == 0",
                         {{"queue", queue.name},
                          {"messages", value_text(QuantityKind::kCount, dead)},
                          {"measure", measure}}));
    Risk risk{.effect = queue.name + " has discarded messages, and these do not count as waiting",
              .remedy = "write more attempts or dead_letters, or limit " + measure};
    for (const std::size_t index : objectives_on(plan, queue.name, "lag length queue_max")) {
      risk.worsens.push_back(result.expectations[index].text);
    }
    if (are_lost && !risk.worsens.empty()) {
      notice.risk = std::move(risk);
    }
    result.notices.add(std::move(notice));
  }
}

bool is_of_uncounted_writes(const Notice& notice) {
  return notice.risk && find_in(notice.values, "since_seconds", &NoticeValue::name) != nullptr;
}

/// Writes that a fault may have lost concern only the objectives that they would break, and whose
/// windows include that time.
void narrow_unsafe_writes(const ScenarioPlan& plan, RunResult& result) {
  for (Notice& notice : result.notices.all) {
    if (!is_of_uncounted_writes(notice)) {
      continue;
    }
    const NoticeValue* const since = find_in(notice.values, "since_seconds", &NoticeValue::name);
    notice.risk->worsens.clear();
    for (const std::size_t index : objectives_on(plan, notice.risk->component, "lost")) {
      const Time end = plan.expectations[index].measure.window.end.value_or(kTimeMax);
      const ExpectationResult& own = result.expectations[index];
      const double real = own.value.value_or(0) + notice.risk->amount;
      const bool would_miss = own.comparison == "<" ? real >= own.limit : real > own.limit;
      if (to_seconds(end) > std::get<double>(since->value) && own.verdict != Verdict::kMissed &&
          !own.comparison.starts_with('>') && would_miss) {
        notice.risk->worsens.push_back(own.text);
      }
    }
  }
  std::erase_if(result.notices.all, [](const Notice& one) {
    return is_of_uncounted_writes(one) && one.risk->worsens.empty();
  });
}

bool is_about_measure(const Notice& notice, const Measure& measure) {
  return notice.subject == fmt::format("{}({})", measure.function, measure.target.text());
}

/// A store qualifies some of its measures, which matters only if an objective relies on them.
void forget_notices_without_objective(const ScenarioPlan& plan, RunResult& result) {
  std::erase_if(result.notices.all, [&](const Notice& one) {
    if (one.code != NoticeCode::kCutOff) {
      return false;
    }
    for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
      if (result.expectations[index].invalid == one.code &&
          is_about_measure(one, plan.expectations[index].measure)) {
        return false;
      }
    }
    return true;
  });
}

bool invalidates(const Notice& notice, const Measure& measure, const RunResult& result) {
  if (notice.code == NoticeCode::kCutOff) {
    return !measure.window.end && is_about_measure(notice, measure);
  }
  if (notice.code == NoticeCode::kNoValue || notice.code == NoticeCode::kUncalled) {
    return notice.subject == to_text(measure);
  }
  if (notice.code == NoticeCode::kLoadNotReached || notice.code == NoticeCode::kEventNotReached) {
    return measure.window.end.value_or(kTimeMax) > result.duration;
  }
  return notice.consequence() == Consequence::kInvalid;
}

}  // namespace

void judge_validity(const ScenarioPlan& plan,
                    std::span<const RunResult> replications,
                    RunResult& result) {
  for (Notice& notice : result.notices.all) {
    if (const ScenarioPlan::Part* const part = plan.find_part(notice.subject);
        part != nullptr && notice.position.line == 0) {
      notice.position = position_of(part->mark());
    }
  }
  for (const Diagnostic& warning : plan.warnings) {
    result.notices.add(
        {warning.code,
         warning.subject,
         warning.hint.empty() ? warning.message : warning.message + "; " + warning.hint,
         position_of(warning.mark)});
  }
  note_collapses(plan, replications, result);
  note_given_up(plan, result);
  note_total_workers(plan, result.notices);
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    ExpectationResult& objective = result.expectations[index];
    if (objective.verdict == Verdict::kMissed) {
      std::erase_if(result.notices.all, [&](const Notice& one) {
        return one.code == NoticeCode::kNoValue &&
               one.subject == to_text(plan.expectations[index].measure);
      });
      continue;
    }
    note_uncalled(plan.expectations[index], replications, result);
    const auto notice = std::ranges::find_if(result.notices.all, [&](const Notice& one) {
      return invalidates(one, plan.expectations[index].measure, result);
    });
    if (notice != result.notices.all.end()) {
      objective.verdict = Verdict::kInconclusive;
      objective.reason = notice->text;
      objective.times_longer = 0;
      objective.invalid = notice->code;
    }
  }
  forget_notices_without_objective(plan, result);
  narrow_unsafe_writes(plan, result);
  result.timeline = events_of_all(replications);
  judge_timeline(plan, result);
  note_untested_faults(plan, replications, result);
  note_unconnected_targets(plan, result);
}

}  // namespace napkin
