#include "sim/run/later/open_failovers.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/measure/verdicts.h"
#include "sim/model/system_model.h"
#include "sim/run/intentions.h"
#include "sim/run/later/later_objectives.h"
#include "sim/run/later/run_on.h"
#include "sim/run/later/system_timers.h"
#include "sim/run/simulation.h"

namespace napkin {

namespace {

constexpr std::string_view kOpenFailover = "an unfinished failover";

/// A failover has several steps, and each may take as long as the longest timer.
constexpr int kFailoverSteps = 5;

Duration step_of_failover(const ScenarioPlan& plan, const RunResult& run) {
  return std::max<Duration>(timers_of(plan, run).reaction, 5s);
}

/// The fault of a replicated store that came before all overloads, and to which the store may still
/// be reacting at the end; null if there is none.
const TimelineEvent* fault_in_failover(const ScenarioPlan& plan, const RunResult& run) {
  const SystemModel model(plan);
  const Duration longest = kFailoverSteps * step_of_failover(plan, run);
  const auto is_open = [&](const TimelineEvent& event) {
    const auto is_hit_store = [&event](const ComponentModel& one) {
      return one.copies.value > 1 && !one.profile().are_instances_interchangeable &&
             event.components.contains(one.name());
    };
    // The start of an overload is only known roughly.
    const auto follows = [&](const Overload& one) {
      return one.since + run.measured() / 10 >= event.since;
    };
    return event.is_fault() &&
           (event.verb.harm == Harm::kStops || event.verb.harm == Harm::kSeparates) &&
           event.since + longest > run.duration &&
           std::ranges::any_of(model.components(), is_hit_store) &&
           std::ranges::all_of(run.overloads, follows);
  };
  const auto found = std::ranges::find_if(run.timeline, is_open);
  return found == run.timeline.end() ? nullptr : &*found;
}

/// Lets the same replication go on until two stretches in a row have no overload, or until one
/// still has it at `failed_over`, and returns the last stretch. Its objectives cover the whole run.
/// It is incomplete if the effort has not been enough.
RunResult run_past_failover(const ScenarioPlan& plan,
                            const Replications::Options& options,
                            const RunResult& written,
                            Time failed_over,
                            std::uint64_t effort) {
  ScenarioPlan later = plan_after_end(plan, written);
  std::erase_if(later.expectations, [&written](const Expectation& one) {
    return later_use_of(one, written.steady) == LaterUse::kNone;
  });
  for (Expectation& one : later.expectations) {
    one.measure.window.start = one.measure.window.start.value_or(Time{0});
  }
  RunResult last;
  last.complete = false;
  const Duration stretch = std::max(step_of_failover(plan, written), written.measured());
  int calm_stretches = 0;
  const auto next_pause = [&](Time now, const Pacing::Look& look) -> std::optional<Time> {
    RunResult seen = look();
    calm_stretches = seen.overloads.empty() && now > written.duration ? calm_stretches + 1 : 0;
    if (calm_stretches == 2 || (calm_stretches == 0 && now >= failed_over)) {
      last = std::move(seen);
      return std::nullopt;
    }
    last.events = seen.events;
    const double next =
        static_cast<double>(seen.events) * to_seconds(now + stretch) / to_seconds(now);
    return next <= static_cast<double>(effort) ? std::optional(now + stretch) : std::nullopt;
  };
  const Pacing pacing{
      .first_pause = written.duration,
      .next_pause = next_pause,
      .is_total = [](const Measure& measure) { return measure.window.start.has_value(); }};
  const auto go_on = [&](Time reached) {
    return !options.go_on || options.go_on(written.replication, reached);
  };
  Simulation(later,
             {.seed = options.seed,
              .replication = written.replication,
              .go_on = go_on,
              .machine = options.machine,
              .alarm = options.alarm,
              .warm_up = written.warm_up,
              .trace = false,
              .pacing = &pacing})
      .simulate();
  return last;
}

bool keeps_its_limit(const ExpectationResult& one) {
  return one.verdict == Verdict::kMet ||
         (one.verdict != Verdict::kMissed && !one.failed && used_of_limit(one).value_or(0) <= 1);
}

}  // namespace

void finish_failovers(const ScenarioPlan& plan,
                      const Replications::Options& options,
                      std::uint64_t effort,
                      std::span<RunResult> replications) {
  if (expects_overload(plan)) {
    return;
  }
  for (RunResult& run : replications) {
    const auto backlog = std::ranges::find(run.overloads, false, &Overload::is_shedding);
    const TimelineEvent* const fault =
        run.complete && backlog != run.overloads.end() ? fault_in_failover(plan, run) : nullptr;
    if (fault == nullptr) {
      continue;
    }
    const Time until = std::chrono::ceil<std::chrono::seconds>(
        fault->since + kFailoverSteps * step_of_failover(plan, run));
    if (run.events < effort / 2 && run.skipping.skipped == 0s) {
      const RunResult later = run_past_failover(plan, options, run, until, effort);
      effort -= std::min(effort, later.events);
      if (later.complete && !later.overloads.empty()) {
        return;  // the system does lack capacity
      }
      if (later.complete && std::ranges::all_of(later.expectations, keeps_its_limit)) {
        run.overloads.clear();
        continue;
      }
      effort = 0;  // this replication leaves the verdict open anyway
    }
    run.notices.add(
        NoticeCode::kAdvice,
        std::string(kOpenFailover),
        worded("the backlog of {component} grows at the end of a run, but the failover after "
               "\"{event}\" may not have ended. To include it: --duration {until}",
               {{"component", backlog->component},
                {"event", fault->text},
                {"until", std::to_string(until / 1s) + "s"}}));
  }
}

const Notice* advice_on_failover(const RunResult& result) {
  return find_in(result.notices.all, kOpenFailover, &Notice::subject);
}

}  // namespace napkin
