#include "planning/remedies/weaknesses.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include "planning/cost/bill.h"
#include "planning/cost/fleet_cost.h"
#include "planning/remedies/suspects.h"
#include "planning/remedies/variant_runs.h"
#include "sim/base/ranges.h"
#include "sim/measure/assessment.h"
#include "sim/model/levers.h"

namespace napkin::planning {

namespace {

/// No further given is tried after so many events.
constexpr std::uint64_t kEventsForCliffs = 60'000'000;

/// The suspects know how the user has named their keys.
Remedy proposal_of(const SystemModel& model,
                   const std::vector<std::string>& settings,
                   const std::vector<Candidate>& suspects) {
  Remedy proposal;
  for (const std::string& setting : settings) {
    const Candidate own = hardware_for(model, setting);
    const Candidate* const known = find_in(suspects, own.key, &Candidate::key);
    proposal.changes.push_back(
        {known != nullptr && known->is_hardware ? *known : own, own.values.back()});
  }
  return proposal;
}

void find_remedies(VariantRuns& runs,
                   const Runner& runner,
                   const RunResult& result,
                   const Experiments::Goals& missed,
                   Weaknesses& found) {
  const CompiledScenario written = runs.load({});
  const auto announce = [&](const Remedy& one) {
    runner.announce({one.settings(),
                     monthly_bill(written, {}).fixed_dollars() + one.extra_cost.value_or(0),
                     true,
                     true});
  };
  Adviser adviser({.screen = [&runs](const auto& settings) { return runs.screen(settings); },
                   .confirm = [&runs](const auto& settings) { return runs.confirm(settings); },
                   .suspects =
                       [&runs](const auto& settings, const RunResult& run) {
                         return suspects_for(runs.load(settings).plan, {}, run);
                       },
                   .events = [&runs] { return runs.effort().events; },
                   .price =
                       [&](const Remedy& one) {
                         return extra_cost_of(one, written, runs.load(one.settings()), {});
                       },
                   .announce = announce,
                   .glance = [&runs](const auto& settings) { return runs.glance(settings); },
                   .check = [&runs](const auto& settings) { return runs.check(settings); }},
                  runs.screen_base(),
                  missed,
                  {},
                  found);
  const std::vector<Candidate> suspects = suspects_for(written.plan, {}, result);
  if (const std::optional<Guess> fleet = runs.calculated_fleet()) {
    adviser.propose(proposal_of(SystemModel(written.plan), fleet->settings, suspects));
  }
  adviser.try_replicas(lost_parts(written.plan, result));
  adviser.search(suspects);
  found.givens = adviser.find_givens(suspects);
}

/// The smallest of five steps in one direction, up to a quarter, after which an objective is
/// missed.
void find_cliff(VariantRuns& runs, const Lever& given, double sign, Weaknesses& found) {
  constexpr int kSteps = 5;
  constexpr double kStep = 0.05;
  const auto settings_at = [&](int step) {
    const std::string value = given.scaled(1 + sign * kStep * step, false);
    return value.empty() ? std::vector<std::string>()
                         : std::vector{KeyChange{given.name(), value}.text()};
  };
  const auto misses = [&](int step) {
    return !settings_at(step).empty() && std::ranges::any_of(runs.screen(settings_at(step)).excess,
                                                             [](double one) { return one > 1; });
  };
  if (!misses(kSteps)) {
    return;
  }
  for (int step = 1; step <= kSteps; ++step) {
    const Observation seen =
        step == kSteps || misses(step) ? runs.confirm(settings_at(step)) : Observation();
    if (const auto* const missed =
            seen.run
                ? find_in(seen.run->expectations, Verdict::kMissed, &ExpectationResult::verdict)
                : nullptr) {
      const double factor = 1 + sign * kStep * step;
      const auto distance = [](const Cliff& one) { return std::abs(one.factor - 1); };
      found.cliffs.insert(
          std::ranges::upper_bound(found.cliffs, kStep * (step + 0.5), {}, distance),
          {given.name(), given.scaled(factor, false), factor, *missed});
      return;
    }
  }
  ++found.close_calls;
}

void find_cliffs(VariantRuns& runs, const RunResult& result, Weaknesses& found) {
  const CompiledScenario scenario = runs.load({});
  const std::vector<Lever> levers = levers_of(SystemModel(scenario.plan));
  std::set<std::string> names;
  for (const Candidate& suspect : suspects_for(scenario.plan, {}, result)) {
    const Lever* const given = find_in(levers, suspect.key, &Lever::key);
    if (suspect.key_class != KeyClass::kGiven || given == nullptr || !given->value ||
        !names.insert(given->name()).second) {
      continue;
    }
    const bool has_time = runs.effort().events < kEventsForCliffs;
    ++(has_time ? found.tried : found.untried);
    if (has_time) {
      find_cliff(runs, *given, 1, found);
      find_cliff(runs, *given, -1, found);
    }
  }
}

}  // namespace

Weaknesses find_weaknesses(const LoadRequest& scenario,
                           const Runner& runner,
                           const RunResult& result) {
  Weaknesses found;
  VariantRuns runs(scenario, runner, result);
  const Experiments::Goals missed = objectives_to_mend(result);
  try {
    if (!missed.empty()) {
      find_remedies(runs, runner, result, missed, found);
    } else if (!result.expectations.empty() &&
               verdict_of(result, Standard::kCheck) == Verdict::kMet) {
      find_cliffs(runs, result, found);
    }
  } catch (const SearchStopped& stop) {
    found.stop_reason = stop.what();
  }
  found.notices = runs.notices();
  found.effort = runs.effort();
  return found;
}

}  // namespace napkin::planning
