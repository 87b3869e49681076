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
#include "sim/model/levers.h"

namespace napkin::planning {

namespace {

/// About a minute of runs. No further change is begun after them.
constexpr std::uint64_t kEventsMax = 150'000'000;

/// With a cure for each objective, better ones are worth so many events.
constexpr std::uint64_t kEventsForMore = 60'000'000;

/// So many of the likeliest givens get a run, and so many of them are named.
constexpr std::size_t kGivensTried = 10;
constexpr std::size_t kGivensNamed = 3;

/// The weight of a written value on the path of the victims.
constexpr double kChosenAndNear = 2;

class CureSearch {
 public:
  CureSearch(VariantRuns& runs,
             const RunResult& result,
             const Experiments::Goals& missed,
             Weaknesses& found)
      : runs_(runs),
        missed_(missed),
        found_(found),
        suspects_(suspects_for(runs.load({}).plan, {}, result)),
        experiments_({[&runs](const auto& settings) { return runs.screen(settings); },
                      [&runs](const auto& settings) { return runs.confirm(settings); },
                      [&runs](const auto& settings, const RunResult& run) {
                        return suspects_for(runs.load(settings).plan, {}, run);
                      }},
                     runs.screen_base(),
                     missed) {}

  void run() {
    try_changes(kChosenAndNear, HUGE_VAL);
    try_far_steps();
    try_changes(kPossibleWeight, kChosenAndNear);
    if (!open_goals().empty() && has_time()) {
      keep(experiments_.combine(open_goals()));
    }
    try_givens();
    try_changes(kLeastWeight, kPossibleWeight);
    std::ranges::copy_if(missed_, std::back_inserter(found_.unconfirmed), [this](std::size_t goal) {
      return experiments_.has_unconfirmed(goal);
    });
    for (const std::size_t goal : missed_) {
      if (std::optional<Remedy> help = experiments_.best_help(goal)) {
        found_.helps.emplace(goal, std::move(*help));
      }
    }
  }

 private:
  [[nodiscard]] bool has_time() const { return runs_.effort().events < kEventsMax; }

  /// Those without a cure that gives nothing up.
  [[nodiscard]] Experiments::Goals open_goals() const {
    Experiments::Goals open = missed_;
    for (const Cure& cure : found_.cures) {
      std::erase_if(open, [&cure](std::size_t goal) {
        return !cure.gives_up() && find_in(cure.turned, goal) != nullptr;
      });
    }
    return open;
  }

  void try_changes(double from_weight, double below_weight) {
    for (const Remedy& remedy : suspects_) {
      if (remedy.key_class == KeyClass::kGiven || remedy.weight < from_weight ||
          remedy.weight >= below_weight) {
        continue;
      }
      const bool is_wanted = is_worth_a_run(remedy);
      ++(is_wanted ? found_.tried : found_.untried);
      if (is_wanted) {
        keep(experiments_.try_alone(remedy));
      }
    }
  }

  /// A setting may act only beyond a threshold, as a timeout does.
  void try_far_steps() {
    for (const Remedy& remedy : suspects_) {
      const auto has_it = [&remedy](const Cure& one) {
        return one.changes.front().remedy.key == remedy.key;
      };
      if (remedy.key_class == KeyClass::kSetting && remedy.weight >= kChosenAndNear &&
          is_worth_a_run(remedy) && std::ranges::none_of(found_.cures, has_it)) {
        keep(experiments_.try_alone(remedy, true));
      }
    }
  }

  [[nodiscard]] bool is_worth_a_run(const Remedy& remedy) const {
    return open_goals().empty()
               ? remedy.weight >= kLikelyWeight && runs_.effort().events < kEventsForMore
               : has_time();
  }

  /// Each objective gets its own ones.
  void try_givens() {
    std::size_t tried = 0;
    const auto has_enough = [this](std::size_t goal) {
      return std::cmp_greater_equal(
          std::ranges::count_if(
              found_.givens,
              [goal](const Cure& one) { return find_in(one.turned, goal) != nullptr; }),
          kGivensNamed);
    };
    std::vector<const Remedy*> useless;
    for (const Remedy& remedy : suspects_) {
      if (remedy.key_class == KeyClass::kGiven && remedy.weight >= kPossibleWeight &&
          tried++ < kGivensTried && has_time() && !std::ranges::all_of(missed_, has_enough)) {
        if (std::optional<Cure> cure = experiments_.try_alone(remedy)) {
          found_.givens.push_back(std::move(*cure));
        } else {
          useless.push_back(&remedy);
        }
      }
    }
    // A given may also act only beyond a threshold.
    for (const Remedy* const remedy : useless) {
      if (found_.givens.empty() && is_worth_a_run(*remedy)) {
        if (std::optional<Cure> cure = experiments_.try_alone(*remedy, true)) {
          found_.givens.push_back(std::move(*cure));
        }
      }
    }
  }

  void keep(std::optional<Cure> cure) {
    if (!cure) {
      return;
    }
    const CompiledScenario before = runs_.load({});
    const CompiledScenario after = runs_.load(cure->settings());
    cure->extra_cost = extra_cost_of(*cure, monthly_bill(before, {}), monthly_bill(after, {}));
    if (cure->extra_cost) {
      *cure->extra_cost += cost_of_kept_types(fleet_cost(before.plan), fleet_cost(after.plan));
    }
    const auto rank = [](const Cure& one) {
      return std::tuple(one.gives_up(),
                        std::max(one.extra_cost.value_or(HUGE_VAL), 0.0),
                        -std::ssize(one.turned),
                        one.switches_off(),
                        -one.changes.front().remedy.weight);
    };
    const auto place = std::ranges::upper_bound(found_.cures, rank(*cure), {}, rank);
    found_.cures.insert(place, std::move(*cure));
  }

  VariantRuns& runs_;
  Experiments::Goals missed_;
  Weaknesses& found_;
  std::vector<Remedy> suspects_;
  Experiments experiments_;
};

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
  for (const Remedy& suspect : suspects_for(scenario.plan, {}, result)) {
    const Lever* const given = find_in(levers, suspect.key, &Lever::key);
    if (suspect.key_class != KeyClass::kGiven || given == nullptr || !given->value ||
        !names.insert(given->name()).second) {
      continue;
    }
    const bool has_time = runs.effort().events < kEventsForMore;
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
  Experiments::Goals missed;
  for (std::size_t index = 0; index < result.expectations.size(); ++index) {
    if (result.expectations[index].verdict == Verdict::kMissed) {
      missed.push_back(index);
    }
  }
  const auto is_met = [](const ExpectationResult& one) { return one.verdict == Verdict::kMet; };
  try {
    if (!missed.empty()) {
      CureSearch(runs, result, missed, found).run();
    } else if (!result.expectations.empty() && std::ranges::all_of(result.expectations, is_met)) {
      find_cliffs(runs, result, found);
    }
  } catch (const SearchStopped& stop) {
    found.stop_reason = stop.what();
  }
  found.effort = runs.effort();
  return found;
}

}  // namespace napkin::planning
