// A pause and a slow spell hit the busiest part. A slow spell and a spike are strong enough to give
// it one and a half times what it can do, because a weaker one leaves no backlog at any length.

#include "planning/margins/fault_margins.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "planning/faults/recovery.h"
#include "planning/settled_start.h"
#include "sim/base/ranges.h"
#include "sim/model/system_model.h"
#include "sim/spec/fault.h"

namespace napkin::planning {

namespace {

using Kind = FaultMargin::Kind;

/// Searches the length of a disturbance. Another seed repeats each recovery, because chance decides
/// near the edge.
void find_longest(Trials& trials,
                  const std::vector<std::string>& settings,
                  Disturbance disturbance,
                  FaultMargin& margin) {
  constexpr double kShortest = 0.05;
  const double longest = to_seconds(disturbance.length);
  const auto recovers = [&](double seconds, const std::vector<std::string>& seed) {
    disturbance.length = Law::to_duration(1e9 * seconds);
    if (!collapse_after(trials, joined(settings, seed), disturbance)) {
      return true;
    }
    margin.collapses = std::min(margin.collapses.value_or(kNever), disturbance.length);
    return false;
  };
  const auto round = [&](double seconds) {
    return std::clamp(round_to_digits(seconds, 2), kShortest, longest);
  };
  // An estimate of a third makes the first steps down long ones.
  LoadSearch search(
      [&](double seconds) -> LoadTrial {
        const bool holds = recovers(seconds, {});
        return {holds ? Verdict::kMet : Verdict::kMissed, holds, seconds / 3};
      },
      {.start = longest, .precision = 0.1, .precision_above = 0.1, .round = round});
  std::optional<double> seconds = search.find().load;
  if (seconds && margin.collapses) {
    const std::string seed =
        fmt::format("run.seed={}", trials.whole_plan(settings).keys.run.seed + 1);
    seconds =
        Descent{.start = *seconds, .step = 0.1, .precision = 0.15, .tries = 5, .round = round}.find(
            [&](double one) { return recovers(one, {seed}); });
  }
  margin.recovers = seconds.transform([](double one) { return Law::to_duration(1e9 * one); });
}

/// The run that shows the collapse. Its disturbance is a quarter longer, so that any seed does.
void add_proof(const Trials& trials,
               const std::vector<std::string>& settings,
               Disturbance disturbance,
               FaultMargin& margin) {
  if (margin.collapses) {
    disturbance.length =
        Law::to_duration(round_to_digits(1.25 * static_cast<double>(margin.collapses->count()), 2));
    const ScenarioPlan plan = trials.whole_plan(settings);
    const Time start = std::chrono::ceil<std::chrono::seconds>(plan.keys.run.warm_up.length) + 3s;
    margin.settings = joined(settled_sizes(plan), {disturbance.timeline(start).text()});
    margin.shown_after = std::chrono::ceil<std::chrono::seconds>(
        std::max<Duration>(start + disturbance.length + 60s, plan.keys.run.duration));
  }
}

/// A large system gets shorter disturbances.
Duration longest_disturbance(const RunResult& calm) {
  constexpr double kEventsOfDisturbance = 5e6;
  const double seconds = kEventsOfDisturbance / std::max(events_per_second(calm), 1.0);
  return std::chrono::seconds(std::llround(std::clamp(round_to_digits(seconds, 1), 5.0, 60.0)));
}

std::vector<std::pair<FaultMargin, Disturbance>> lasting_disturbances(const ScenarioPlan& plan,
                                                                      const RunResult& calm) {
  constexpr double kOverload = 1.5;
  constexpr double kStrongest = 10;
  const Bottleneck& busiest = calm.bottleneck.value();
  const double times =
      std::clamp(std::ceil(kOverload / std::max(busiest.level, 1e-3)), 2.0, kStrongest);
  const double speed = round_to_digits(1 / times, 2);
  const Duration longest = longest_disturbance(calm);
  const Fault pause{busiest.component, HostFault::kPause};
  const Fault slow{.target = busiest.component,
                   .manner = HostFault::kSlowness,
                   .amount = format_quantity(QuantityKind::kRatio, speed)};
  return {{{Kind::kPause, busiest.component}, {{pause.action()}, longest}},
          {{Kind::kSlowSpell, busiest.component, speed}, {{slow.action()}, longest}},
          {{Kind::kSpike, "", times}, disturbance_of(plan, {longest, times})}};
}

/// False if the target has no such fault, as a partner outside the system.
bool is_possible(const Trials& trials,
                 const std::vector<std::string>& settings,
                 Disturbance disturbance) {
  disturbance.length = std::min<Duration>(disturbance.length, 1ms);
  try {
    static_cast<void>(trials.whole_plan(joined(settings, {disturbance.timeline(0s).text()})));
    return !disturbance.actions.empty();
  } catch (const ScenarioError&) {
    return false;
  }
}

}  // namespace

void add_fault_margins(Trials& trials,
                       const std::vector<std::string>& settings,
                       const RunResult& calm,
                       std::vector<FaultMargin>& margins) {
  const ScenarioPlan plan = trials.whole_plan(settings);
  const bool may_stay = calm.bottleneck && may_stay_overloaded(plan, calm);
  if (may_stay) {
    for (auto& [margin, disturbance] : lasting_disturbances(plan, calm)) {
      if (is_possible(trials, settings, disturbance)) {
        find_longest(trials, settings, disturbance, margin);
        add_proof(trials, settings, disturbance, margin);
        margins.push_back(std::move(margin));
      }
    }
  }
  for (const EmptyCacheLimit& limit : empty_cache_limits(plan, 1)) {
    const Disturbance loss{{fmt::format(R"(do: "{}.clear")", limit.cache)}};
    if ((may_stay || limit.load < 1) && is_possible(trials, settings, loss)) {
      FaultMargin margin{Kind::kEmptyCache, limit.cache};
      (collapse_after(trials, settings, loss) ? margin.collapses : margin.recovers) = 0s;
      add_proof(trials, settings, loss, margin);
      margins.push_back(std::move(margin));
    }
  }
}

}  // namespace napkin::planning
