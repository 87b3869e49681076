#include "planning/remedies/fix_search.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "planning/changing_load.h"
#include "planning/cost/bill.h"
#include "planning/cost/exclusions.h"
#include "planning/cost/fleet_bill.h"
#include "planning/cost/fleet_cost.h"
#include "planning/load_parameter.h"
#include "planning/remedies/suspects.h"
#include "planning/search/fleet_search.h"
#include "planning/settled_start.h"
#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

/// More instances for each part that arithmetic shows to be too busy.
std::optional<Guess> fix_by_arithmetic(const Examiner& examiner,
                                       const Duty& duty,
                                       const PriceBook& prices) {
  constexpr int kChangesMax = 6;
  Guess guess;
  try {
    for (int change = 0; change < kChangesMax; ++change) {
      const CompiledScenario scenario =
          examiner.trials().written(joined(duty.settings, guess.settings));
      const std::optional<ForecastLoad> busiest =
          examiner.survival().busiest_forecast(scenario.plan);
      if (!busiest || busiest->load <= kGuessedLevel) {
        guess.dollars = monthly_bill(scenario, prices).fixed_dollars();
        return change == 0 ? std::nullopt : std::optional(guess);
      }
      const SystemModel model(scenario.plan);
      const ComponentModel& part = model.of(*busiest->part);
      const Control* const scaler = autoscaler_of(scenario.plan, part.name());
      const Fact<double> size =
          scaler != nullptr ? Fact<double>{scaler->to, model.find(scaler->name)->key + ".to"}
          : part.sizes.empty()
              ? Fact<double>{static_cast<double>(part.instances), part.key + ".count"}
              : part.sizes.front();
      guess.settings.push_back(fmt::format(
          "{}={:.0f}", size.key, std::ceil(size.value * busiest->load / kGuessedLevel)));
    }
  } catch (const ScenarioError&) {
    return std::nullopt;  // the part cannot have so many instances
  }
  return std::nullopt;
}

class FixSearch {
 public:
  FixSearch(Examiner& examiner, Duty duty, FixReport& report)
      : examiner_(examiner), trials_(examiner.trials()), duty_(std::move(duty)), report_(report) {}

  void run() {
    const Examination& first = examiner_.examine({}, duty_, Rigour::kConfirmed);
    report_.before = first.outcome.verdict;
    report_.shortfall = first.outcome.shortfall;
    if (report_.before == Verdict::kMet) {
      CompiledScenario written = trials_.written(duty_.settings);
      if (const Settings settled = settled_settings(written.plan);
          !settled.empty() && first.run && !trials_.reduction()) {
        trials_.keep(cold_start_notices(trials_.run(written), *first.run, settled));
      }
      return;
    }
    const ScenarioPlan of_run = trials_.load(first.settings).plan;
    bill_ = monthly_bill(trials_.written(first.settings),
                         report_.prices,
                         {.run = first.run.get(),
                          .run_plan = &of_run,
                          .traffic = 1 / (1 + report_.conditions.reserve)});
    try_settings(first);
    for (const std::string& path : learn_remedies(first)) {
      if (remedies_.at(path).is_hardware && !has_enough() &&
          !search({{path, remedies_.at(path).values}}, true)) {
        add_once(report_.useless, path);
      }
    }
    if (best_.empty()) {
      combine(first);
    }
    if (!best_.empty() && best_cost_ > bill_.fixed_dollars() + kCent) {
      undercut();
    }
  }

 private:
  static constexpr double kCent = 0.01;
  /// A variant with all conditions is costly, so the keys off the path of the victims get none.
  static constexpr double kWorthAFix = 0.5;

  [[nodiscard]] bool has_free_fix() const {
    return std::ranges::any_of(report_.fixes, [](const Fix& fix) {
      return !fix.cure.gives_up() && fix.extra_cost.value_or(HUGE_VAL) <= kCent;
    });
  }

  /// True if a fix changes this key or one below it.
  [[nodiscard]] bool has_fix_in(const std::string& path) const {
    return std::ranges::any_of(report_.fixes, [&path](const Fix& fix) {
      return fix.settings.front().starts_with(path + "=") ||
             fix.settings.front().starts_with(path + ".");
    });
  }

  /// Nothing is cheaper than a free fix, so other ones are worth only a short search.
  [[nodiscard]] bool has_enough() const {
    constexpr std::uint64_t kEventsForChoice = 3'000'000;
    return has_free_fix() && trials_.effort().events > kEventsForChoice;
  }

  [[nodiscard]] std::vector<Remedy> suspects_of(const Examination& failed) const {
    std::vector<Remedy> all =
        suspects_for(trials_.written(failed.settings).plan, failed.outcome.shortfall, *failed.run);
    std::erase_if(all, [](const Remedy& one) { return one.key_class == KeyClass::kGiven; });
    return all;
  }

  /// All conditions together are the one objective of the experiments.
  static Observation observation_of(const Examination& one) {
    const Shortfall& lack = one.outcome.shortfall;
    const double missed = 1 + (lack.broken ? excess_over(*lack.broken) : 0) +
                          (lack.overload ? lack.overload->load : 0);
    return {{one.outcome.verdict == Verdict::kMet ? 0 : missed + kCent}, one.run};
  }

  /// A variant that lacks cores by arithmetic needs no run.
  Observation observe(const Settings& settings, Rigour rigour) {
    try {
      const ScenarioPlan plan = trials_.written(joined(duty_.settings, settings)).plan;
      if (!lack_of_cores(plan, examiner_.survival(), true).empty() ||
          (lack_of_memory(plan) && !lack_of_memory(trials_.written(duty_.settings).plan))) {
        return {};
      }
      const Examination& one = examiner_.examine(settings, duty_, rigour);
      report_.has_undecided =
          report_.has_undecided || one.outcome.verdict == Verdict::kInconclusive;
      return observation_of(one);
    } catch (const ScenarioError&) {
      return {};  // another key limits this one
    }
  }

  /// Everything but the counts of busy hardware.
  void try_settings(const Examination& first) {
    Experiments experiments(
        {[this](const Settings& one) { return observe(one, Rigour::kScreen); },
         [this](const Settings& one) { return observe(one, Rigour::kConfirmed); }},
        observation_of(first),
        {0});
    for (const Remedy& remedy : suspects_of(first)) {
      if (remedy.is_hardware || has_fix_in(remedy.path) || has_enough() ||
          remedy.weight < (has_free_fix() ? kLikelyWeight : kWorthAFix)) {
        continue;
      }
      const std::size_t before = experiments.variants();
      if (std::optional<Cure> cure = experiments.try_alone(remedy)) {
        const Bill bill =
            monthly_bill(trials_.written(joined(duty_.settings, cure->settings())), report_.prices);
        const Bill old = monthly_bill(trials_.written(duty_.settings), report_.prices);
        const Settings settings = cure->settings();
        add({settings,
             Settings(settings.size(), remedy.relieves),
             extra_cost_of(*cure, old, bill),
             *cure},
            bill_.fixed_dollars() + bill.fixed_dollars() - old.fixed_dollars());
      } else if (experiments.variants() > before || remedy.weight >= kLikelyWeight) {
        add_once(report_.useless, remedy.path);
      }
    }
  }

  /// Returns the paths of the remedies that the facts of a failure name.
  std::vector<std::string> learn_remedies(const Examination& failed) {
    std::vector<std::string> paths;
    for (const Remedy& remedy : suspects_of(failed)) {
      if (remedy.is_of_cause || remedy.is_of_busy_resource) {
        add_once(paths, remedy.path);
        remedies_.emplace(remedy.path, remedy).first->second.is_of_cause = remedy.is_of_cause;
      }
    }
    return paths;
  }

  [[nodiscard]] FleetSearch search_of(const std::vector<Axis>& axes,
                                      double cost_below = HUGE_VAL) const {
    FleetQuestion question{
        .duty = duty_, .prices = report_.prices, .cost_below = cost_below, .is_proposed = true};
    for (const Axis& axis : axes) {
      const Remedy& remedy = remedies_.at(axis.path);
      question.companions.insert(remedy.companions.begin(), remedy.companions.end());
      if (remedy.is_hardware) {
        question.ordered.insert(axis.path);
      }
    }
    return {examiner_, Grid(axes), std::move(question)};
  }

  /// The values of the cheapest fix among these. With `keeps`, it goes into the report.
  std::optional<Settings> search(const std::vector<Axis>& axes,
                                 bool keeps,
                                 double cost_below = HUGE_VAL) {
    FleetSearch fleets = search_of(axes, cost_below);
    fleets.run(1, Rigour::kConfirmed);
    report_.has_undecided = report_.has_undecided || find_in(fleets.configurations(),
                                                             Configuration::State::kUnsure,
                                                             &Configuration::state) != nullptr;
    const Configuration* const found = fleets.cheapest();
    if (found != nullptr && keeps) {
      keep(*found, fleets.settings(*found));
    }
    return found == nullptr ? std::nullopt : std::optional(found->values);
  }

  /// Adds a generous value of each remedy for one failure after the other, until the system passes.
  /// Then takes back as much of each change as it can.
  void combine(const Examination& first) {
    constexpr int kRoundsMax = 6;
    std::vector<Axis> axes;
    const Examination* last = &first;
    for (int round = 0; last->outcome.verdict != Verdict::kMet; ++round) {
      const std::size_t before = axes.size();
      const std::vector<std::string> paths = learn_remedies(*last);
      for (const bool is_of_cause : {true, false}) {
        for (const std::string& path : axes.size() == before ? paths : Settings()) {
          if (remedies_.at(path).is_of_cause == is_of_cause &&
              find_in(axes, path, &Axis::path) == nullptr) {
            add_generously(remedies_.at(path), axes);
          }
        }
      }
      if (axes.size() == before || round == kRoundsMax) {
        return;
      }
      const FleetSearch generous = search_of(axes);
      last = &examiner_.examine(
          generous.settings(generous.configurations().front()), duty_, Rigour::kConfirmed);
    }
    for (const bool is_hardware : {true, false}) {
      for (auto axis = axes.begin(); axis != axes.end(); ++axis) {
        const Remedy& remedy = remedies_.at(axis->path);
        if (remedy.is_hardware == is_hardware) {
          const std::string enough = axis->values.front();
          axis->values = joined(
              {""}, Settings(remedy.values.begin(), std::ranges::find(remedy.values, enough) + 1));
          const std::optional<Settings> least = search(axes, false);
          axis->values = {least ? least->at(static_cast<std::size_t>(axis - axes.begin()))
                                : enough};
        }
      }
    }
    search(axes, true);
  }

  /// Takes a smaller value if the scenario refuses the generous one.
  void add_generously(const Remedy& remedy, std::vector<Axis>& axes) const {
    for (std::size_t count = remedy.is_hardware ? remedy.values.size() * 2 / 3 + 1
                                                : remedy.values.size();
         count > 0;
         count /= 2) {
      axes.push_back({remedy.path, {remedy.values[count - 1]}});
      if (!search_of(axes).configurations().empty()) {
        return;
      }
      axes.pop_back();
    }
  }

  /// Searches the combinations of all remedies that cost less than the best fix.
  void undercut() {
    std::vector<Axis> axes;
    for (const auto& [path, remedy] : remedies_) {
      Axis axis{path, {""}};
      const auto used = std::ranges::find_if(remedy.values, [&](const std::string& value) {
        return find_in(best_, axis.path + "=" + value) != nullptr;
      });
      if (remedy.is_hardware) {
        std::map<double, std::string> by_cost;  // the largest value for each price
        const FleetSearch alone = search_of({{path, remedy.values}}, best_cost_ - kCent);
        for (const Configuration& one : alone.configurations()) {
          by_cost[one.cost] = one.values.front();
        }
        axis.values = joined(std::move(axis.values),
                             collected(by_cost, [](const auto& one) { return one.second; }));
      } else if (used != remedy.values.end()) {
        axis.values = {*used};
      } else if (remedy.is_of_cause && remedy.has_price) {
        axis.values.push_back(remedy.values.back());
      }
      if (Grid(axes).size() * axis.values.size() > kConfigurationsMax) {
        report_.is_exhaustive = false;
        axis.values = {used == remedy.values.end() ? "" : *used};
      }
      axes.push_back(std::move(axis));
    }
    search(axes, true, best_cost_ - kCent);
  }

  void keep(const Configuration& good, const Settings& settings) {
    Fix fix{settings, {}, good.cost - bill_.fixed_dollars()};
    for (const std::string& setting : settings) {
      const auto remedy = remedies_.find(setting.substr(0, setting.find('=')));
      fix.relieves.push_back(remedy == remedies_.end() ? fix.relieves.back()
                                                       : remedy->second.relieves);
      const auto is_changed = [&setting](const std::string& part) {
        return setting.starts_with(part + ".") || setting.starts_with("machines." + part + ".");
      };
      if ((remedy != remedies_.end() && !remedy->second.has_price) ||
          std::ranges::any_of(joined(good.without_price, bill_.without_price), is_changed)) {
        fix.extra_cost.reset();
      }
    }
    add(std::move(fix), good.cost);
  }

  void add(Fix fix, double cost) {
    const auto fleet_with = [this](const Settings& settings) {
      return fleet_cost(trials_.written(joined(duty_.settings, settings)).plan, report_.prices);
    };
    if (fix.extra_cost) {
      const double kept = cost_of_kept_types(fleet_with({}), fleet_with(fix.settings));
      *fix.extra_cost += kept;
      cost += kept;
    }
    if (!fix.cure.gives_up() && cost < best_cost_) {
      if (best_.empty()) {
        trials_.announce({fix.settings, cost, true, true});
      }
      best_cost_ = cost;
      best_ = fix.settings;
    }
    for (const std::string& setting : fix.settings.size() == 1 ? fix.settings : Settings()) {
      std::erase(report_.useless, setting.substr(0, setting.find('=')));
    }
    if (find_in(report_.fixes, fix.settings, &Fix::settings) == nullptr) {
      report_.fixes.push_back(std::move(fix));
    }
  }

  Examiner& examiner_;
  Trials& trials_;
  Duty duty_;
  FixReport& report_;
  Bill bill_;                               // of the scenario as it is
  std::map<std::string, Remedy> remedies_;  // by path
  Settings best_;
  double best_cost_ = HUGE_VAL;
};

}  // namespace

Verdict FixReport::verdict() const {
  if (before == Verdict::kMet || !fixes.empty()) {
    return Verdict::kMet;
  }
  return before == Verdict::kMissed && !has_undecided && stop_reason.empty()
             ? Verdict::kMissed
             : Verdict::kInconclusive;
}

FixReport find_fixes(Trials& trials,
                     const std::string& target,
                     const PriceBook& prices,
                     const Conditions& conditions) {
  const Duty duty = duty_of(trials, target, conditions);
  Examiner examiner(trials, conditions);
  FixReport report{.load = duty.settings, .prices = prices, .conditions = conditions};
  const std::optional<Guess> guess = fix_by_arithmetic(examiner, duty, prices);
  if (guess) {
    trials.announce(*guess);
  }
  trials.until_stopped([&] { FixSearch(examiner, duty, report).run(); });
  report.best_so_far = trials.stop_reason().empty() || !report.fixes.empty() ? std::nullopt : guess;
  std::set<std::string> blamed;  // at equal cost, a change at the cause comes first
  for (const Fix& fix : report.fixes) {
    if (!fix.cure.changes.empty() && fix.cure.changes.front().remedy.is_of_cause) {
      blamed.insert(fix.relieves.front());
    }
  }
  std::ranges::sort(report.fixes, {}, [&blamed](const Fix& fix) {
    return std::tuple(fix.cure.gives_up(),
                      fix.extra_cost.value_or(std::numeric_limits<double>::infinity()),
                      fix.cure.switches_off(),
                      !blamed.contains(fix.relieves.front()),
                      fix.settings.size(),
                      fix.cure.variants,
                      fix.settings);
  });
  report.settled = settled_settings(trials.whole_plan(
      joined(duty.settings, report.fixes.empty() ? Settings() : report.fixes.front().settings)));
  report.stop_reason = trials.stop_reason();
  report.effort = trials.effort();
  return report;
}

}  // namespace napkin::planning
