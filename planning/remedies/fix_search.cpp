#include "planning/remedies/fix_search.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "planning/changing_load.h"
#include "planning/cost/bill.h"
#include "planning/cost/exclusions.h"
#include "planning/cost/fleet_bill.h"
#include "planning/cost/fleet_cost.h"
#include "planning/first_answers.h"
#include "planning/remedies/suspects.h"
#include "planning/search/fleet_search.h"
#include "planning/settled_start.h"
#include "sim/base/ranges.h"
#include "sim/model/load_parameter.h"
#include "sim/model/steady_loads.h"

namespace napkin::planning {

namespace {

/// More instances for each part that arithmetic shows to be too busy.
std::optional<Guess> fix_by_arithmetic(const Examiner& examiner,
                                       const Duty& duty,
                                       const PriceBook& prices,
                                       double level = kGuessedLevel) {
  constexpr int kChangesMax = 6;
  Guess guess;
  try {
    for (int change = 0; change < kChangesMax; ++change) {
      const CompiledScenario scenario =
          examiner.trials().written(joined(duty.settings, guess.settings));
      const std::optional<ForecastLoad> busiest =
          examiner.survival().busiest_forecast(scenario.plan);
      if (!busiest || busiest->load <= level) {
        guess.dollars = monthly_bill(scenario, prices).fixed_dollars();
        const bool has_hot_server = std::ranges::any_of(
            steady_loads(Traffic(scenario.plan)).known, [](const ResourceForecast& one) {
              return !one.servers && one.resource == "cores" && one.load > kBusyMost;
            });
        return change == 0 || has_hot_server ? std::nullopt : std::optional(guess);
      }
      const SystemModel model(scenario.plan);
      const ComponentModel& part = model.of(*busiest->part);
      const Control* const scaler = autoscaler_of(scenario.plan, part.name());
      const Fact<double> size =
          scaler != nullptr ? Fact<double>{scaler->to, model.find(scaler->name)->key + ".to"}
          : part.sizes.empty()
              ? Fact<double>{static_cast<double>(part.instances), part.key + ".count"}
              : part.sizes.front();
      guess.settings.push_back(
          fmt::format("{}={:.0f}", size.key, std::ceil(size.value * busiest->load / level)));
    }
  } catch (const ScenarioError&) {
    return std::nullopt;  // the part cannot have so many instances
  }
  return std::nullopt;
}

class FixSearch {
 public:
  FixSearch(Examiner& examiner, Duty duty, FixReport& report)
      : examiner_(examiner),
        trials_(examiner.trials()),
        duty_(std::move(duty)),
        report_(report),
        written_(trials_.written(duty_.settings)) {}

  void run(const std::optional<Guess>& guess) {
    look_at_fleet(trials_, duty_.settings, guess.value_or(Guess{}));
    const Examination& first = examiner_.examine({}, duty_, Rigour::kConfirmed);
    report_.before = first.outcome.verdict;
    report_.shortfall = first.outcome.shortfall;
    if (report_.before == Verdict::kMet) {
      if (const Settings settled = settled_settings(written_.plan);
          !settled.empty() && first.run && !trials_.reduces(duty_.settings)) {
        trials_.keep(cold_start_notices(trials_.run(written_), *first.run, settled));
      }
      return;
    }
    dollars_ = dollars_of(first);
    Adviser adviser(bench(),
                    observation_of(first),
                    {0},
                    {.events_for_better = kEventsForBetter},
                    report_.advice);
    std::vector<Candidate> suspects = suspects_of({});
    if (guess) {
      adviser.propose(proposal_of(guess->settings));
    }
    // If several parts are full, no single change shows a gain. A burst may need more reserve.
    for (const double level : {kAdvisedUse, 0.5}) {
      const bool is_needed = guess && guess->settings.size() > 1 && !adviser.open_goals().empty();
      if (const auto larger = is_needed ? fix_by_arithmetic(examiner_, duty_, report_.prices, level)
                                        : std::nullopt) {
        adviser.propose(proposal_of(larger->settings));
      }
    }
    adviser.try_replicas(lost_parts(written_.plan, *first.run));
    for (const Candidate& one : suspects) {
      if (one.is_hardware && (one.is_of_cause || !adviser.open_goals().empty()) &&
          adviser.has_time()) {
        propose_cheapest({{one.path, one.values}}, HUGE_VAL, adviser);
      }
    }
    std::erase_if(suspects, [](const Candidate& one) { return one.is_hardware; });
    adviser.search(suspects);
    report_.is_exhaustive = adviser.has_time();
    if (adviser.open_goals().empty() && report_.advice.remedies.front().extra_cost > kCent) {
      undercut(adviser);
    } else {
      report_.is_exhaustive = true;
    }
    for (const auto& [key, one] : examiner_.examinations()) {
      report_.is_exhaustive =
          report_.is_exhaustive && (!one.is_of_slice || one.outcome.verdict == Verdict::kMet);
    }
  }

 private:
  static constexpr double kCent = 0.01;

  /// The search for cheaper hardware comes on top of these.
  static constexpr std::uint64_t kEventsForBetter = 12'000'000;

  [[nodiscard]] Bench bench() {
    return {
        .screen = [this](const Settings& one) { return observe(one, Rigour::kScreen); },
        .confirm = [this](const Settings& one) { return observe(one, Rigour::kConfirmed); },
        .suspects = [this](const Settings& one, const RunResult&) { return suspects_of(one); },
        .events = [this] { return trials_.effort().events; },
        .price = [this](const Remedy& one) { return price_of(one); },
        .announce =
            [this](const Remedy& one) {
              trials_.announce({one.settings(), dollars_ + one.extra_cost.value_or(0), true, true});
            }};
  }

  /// The run decides the size of a fleet that scales.
  [[nodiscard]] double dollars_of(const Examination& one) const {
    const ScenarioPlan of_run = trials_.load(one.settings).plan;
    return monthly_bill(trials_.written(one.settings),
                        report_.prices,
                        {.run = one.run.get(),
                         .run_plan = &of_run,
                         .traffic = 1 / (1 + report_.conditions.reserve)})
        .fixed_dollars();
  }

  [[nodiscard]] std::optional<double> price_of(const Remedy& remedy) const {
    const Examination& one = examiner_.examine(remedy.settings(), duty_, Rigour::kConfirmed);
    const CompiledScenario after = trials_.written(one.settings);
    const std::optional<double> price = extra_cost_of(remedy, written_, after, report_.prices);
    return price && !written_.plan.controls.empty()
               ? dollars_of(one) - dollars_ +
                     cost_of_kept_types(fleet_cost(written_.plan, report_.prices),
                                        fleet_cost(after.plan, report_.prices))
               : price;
  }

  /// Also notes the hardware among them.
  [[nodiscard]] std::vector<Candidate> suspects_of(const Settings& settings) {
    // The sizes in the run of a slice are not those of the scenario.
    const bool is_of_slice = examiner_.examine(settings, duty_, Rigour::kScreen).is_of_slice;
    const Examination& failed =
        examiner_.examine(settings, duty_, is_of_slice ? Rigour::kConditions : Rigour::kScreen);
    std::vector<Candidate> all =
        suspects_for(trials_.written(failed.settings).plan, failed.outcome.shortfall, *failed.run);
    for (const Candidate& one : all) {
      if (one.is_hardware) {
        known_.emplace(one.path, one);
      }
    }
    return all;
  }

  /// All conditions together are the one objective of the experiments.
  static Observation observation_of(const Examination& one) {
    const Shortfall& lack = one.outcome.shortfall;
    double used = 0;
    for (const ExpectationResult& objective : one.run->expectations) {
      used = std::max(used, std::min(excess_over(objective), 1.0));
    }
    const double missed = 1 + (lack.broken ? excess_over(*lack.broken) : 0) +
                          (lack.overload ? lack.overload->load : 0) +
                          (lack.availability ? lack.availability->budget_used : 0);
    return {{one.outcome.verdict == Verdict::kMet ? used : missed + kCent}, one.run};
  }

  /// A variant that lacks cores by arithmetic needs no run, unless it has relieved another part.
  Observation observe(const Settings& settings, Rigour rigour) {
    try {
      const ScenarioPlan plan = trials_.written(joined(duty_.settings, settings)).plan;
      const std::string lack = lack_of_cores(plan, examiner_.survival(), true);
      if ((!lack.empty() && lack == lack_of_cores(written_.plan, examiner_.survival(), true)) ||
          (lack_of_memory(plan) && !lack_of_memory(written_.plan))) {
        return {};
      }
      const Examination& one = examiner_.examine(settings, duty_, rigour);
      report_.has_undecided =
          report_.has_undecided || one.outcome.verdict == Verdict::kInconclusive;
      return observation_of(one);
    } catch (const ScenarioError&) {
      return {};  // another key limits this one
    } catch (const ScriptError& error) {
      static_cast<void>(trials_.failed_in_script(name_of_trial(settings), error));
      return {};
    }
  }

  [[nodiscard]] Remedy proposal_of(const Settings& settings) const {
    Remedy proposal;
    for (const std::string& setting : settings) {
      const std::string key = setting.substr(0, setting.find('='));
      const auto known = std::ranges::find_if(
          known_, [&key](const auto& one) { return one.first == key || one.second.key == key; });
      const std::string value = setting.substr(key.size() + 1);
      if (std::ranges::count(proposal.settings(), setting) == 0) {  // else it is a companion
        proposal.changes.push_back(
            {known != known_.end() ? known->second
                                   : Candidate{.path = key,
                                               .values = {value},
                                               .relieves = key.substr(0, key.rfind('.')) + ".cores",
                                               .key = key},
             value});
      }
    }
    return proposal;
  }

  [[nodiscard]] FleetSearch search_of(const std::vector<Axis>& axes, double cost_below) const {
    FleetQuestion question{
        .duty = duty_, .prices = report_.prices, .cost_below = cost_below, .is_proposed = true};
    for (const Axis& axis : axes) {
      const Candidate& candidate = known_.at(axis.path);
      question.companions.insert(candidate.companions.begin(), candidate.companions.end());
      if (candidate.is_hardware) {
        question.ordered.insert(axis.path);
      }
    }
    return {examiner_, Grid(axes), std::move(question)};
  }

  void propose_cheapest(const std::vector<Axis>& axes, double cost_below, Adviser& adviser) {
    FleetSearch fleets = search_of(axes, cost_below);
    fleets.run(1, Rigour::kConfirmed);
    report_.has_undecided = report_.has_undecided || find_in(fleets.configurations(),
                                                             Configuration::State::kUnsure,
                                                             &Configuration::state) != nullptr;
    if (const Configuration* const found = fleets.cheapest()) {
      adviser.propose(proposal_of(fleets.settings(*found)));
    } else if (std::isinf(cost_below)) {
      add_once(report_.advice.not_enough, axes.front().path);
    }
  }

  /// Searches the combinations of hardware that cost less than the best remedy, with its settings.
  void undercut(Adviser& adviser) {
    const Remedy best = report_.advice.remedies.front();
    const double cost =
        dollars_of(examiner_.examine(best.settings(), duty_, Rigour::kConfirmed)) - kCent;
    std::map<std::string, std::string> used;
    for (const Remedy::Change& change : best.changes) {
      known_.emplace(change.candidate.path, change.candidate);
      used[change.candidate.path] = change.value;
    }
    std::vector<Axis> axes;
    for (const auto& [path, candidate] : known_) {
      Axis axis{path, {""}};
      std::map<double, std::string> by_cost;  // the largest value for each price
      const FleetSearch alone =
          search_of({{path, candidate.is_hardware ? candidate.values : axis.values}}, cost);
      for (const Configuration& one : alone.configurations()) {
        by_cost[one.cost] = one.values.front();
      }
      axis.values = joined(std::move(axis.values),
                           collected(by_cost, [](const auto& one) { return one.second; }));
      const bool is_too_large =
          candidate.is_hardware && Grid(axes).size() * axis.values.size() > kConfigurationsMax;
      report_.is_exhaustive = report_.is_exhaustive && !is_too_large;
      axes.push_back(is_too_large || !candidate.is_hardware ? Axis{path, {used[path]}}
                                                            : std::move(axis));
    }
    propose_cheapest(axes, cost, adviser);
  }

  Examiner& examiner_;
  Trials& trials_;
  Duty duty_;
  FixReport& report_;
  CompiledScenario written_;
  double dollars_ = 0;                      // of the scenario as it is
  std::map<std::string, Candidate> known_;  // by path: the keys that FleetSearch may change
};

}  // namespace

Verdict FixReport::verdict() const {
  if (before == Verdict::kMet || !advice.remedies.empty()) {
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
  } else {
    examiner.survival().announce_busiest(duty.settings);
  }
  trials.until_stopped([&] { FixSearch(examiner, duty, report).run(guess); });
  if (const std::optional<Guess> best = trials.best_so_far();
      best && report.advice.remedies.empty()) {
    // A finding about today's fleet is no fix.
    report.best_so_far = best->settings.empty() && guess ? guess : best;
  }
  for (const Remedy& one : report.advice.remedies) {  // it may have failed in its other direction
    std::erase(report.advice.not_enough,
               one.changes.size() == 1 ? one.changes.front().candidate.path : "");
  }
  report.settled = settled_settings(trials.whole_plan(joined(
      duty.settings,
      report.advice.remedies.empty() ? Settings() : report.advice.remedies.front().settings())));
  report.stop_reason = trials.stop_reason();
  report.effort = trials.effort();
  return report;
}

}  // namespace napkin::planning
