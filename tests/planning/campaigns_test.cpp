// The answers of plan are predictions. Independent runs test them on generated systems.
#include <algorithm>
#include <array>
#include <limits>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "planning/capacity/capacity.h"
#include "planning/cost/fleet_cost.h"
#include "planning/faults/survival.h"
#include "planning/remedies/fix_search.h"
#include "planning/search/cost_search.h"
#include "sim/base/ranges.h"
#include "tests/planning/campaign.h"
#include "tests/planning/planted_system.h"

namespace napkin::planning {
namespace {

constexpr double kRequests = 600;  // of a run as it is written
constexpr std::uint64_t kOtherSeed = 1000;

Trials simulated_trials(const LoadRequest& request, Campaign& campaign) {
  return Trials({.scenario = request,
                 .runner = campaign.runner(),
                 .study = {.standard = Standard::kPlan, .effort = 100'000}});
}

RunResult independent_run(LoadRequest request,
                          const std::vector<std::string>& settings,
                          int times = 1) {
  request.settings = joined(std::move(request.settings), settings);
  ScenarioPlan plan = compile_scenario(request).plan;
  plan.keys.run.duration *= times;
  plan.keys.run.trace = false;
  return run_study(plan, {.seed = kOtherSeed});
}

// Does not use the planner's test of stability.
bool keeps_objectives(const RunResult& result) {
  return result.overloads.empty() &&
         std::ranges::all_of(result.expectations, [](const ExpectationResult& one) {
           return one.value && *one.value < one.limit;
         });
}

// Every other system has a limit for its latency, which binds before the resource is full.
std::vector<std::string> objectives_of(const PlantedSystem& system, int seed) {
  std::vector<std::string> settings{
      "users.timeout=5s", "run.warm_up=2s", "expect=[error_rate(page) < 2%]"};
  if (seed % 2 == 1) {
    const RunResult light = independent_run(system.request(0.3 * system.limit, 200), settings);
    const auto usual = light.operations.at(0).latency.value_at_quantile(0.9);
    settings.back() = fmt::format("expect=[p90(page) < {}ns]", 2 * usual);
  }
  return settings;
}

// The first service needs this many cores at the load.
std::string work_of_first(double cores, double load) {
  return fmt::format("s0.on.page[0].work.exponential={:.0f}us", 1e6 * cores / load);
}

TEST(PlanCampaign, TheLargestLoadIsSustainedAndFifteenPercentMoreIsNot) {
  Campaign campaign({.least = 2, .most = 300});
  int sustained = 0;
  int tight = 0;
  for (int seed = 0; campaign.takes_another(); ++seed) {
    const PlantedSystem system(seed);
    const LoadRequest request =
        system.request(system.share * system.limit, kRequests, objectives_of(system, seed));
    Trials trials = simulated_trials(request, campaign);
    const double answer = find_capacity(trials, "load").load().value_or(0);
    const auto sustains = [&](double load) {
      return load > 0 && load < system.limit &&
             keeps_objectives(campaign.counted(
                 independent_run(request, {fmt::format("load={:.3f}/s", load)}, 10)));
    };
    const bool holds = sustains(answer);
    const bool holds_more = sustains(1.15 * answer);
    sustained += holds ? 1 : 0;
    tight += holds_more ? 0 : 1;
    if (!holds || holds_more) {
      fmt::print("seed {}: {}/s of {:.1f}/s is too {}\n",
                 seed,
                 answer,
                 system.limit,
                 holds ? "low" : "high");
    }
  }
  const int systems = campaign.systems();
  fmt::print(
      "{} systems: {} sustain the answer, {} do not sustain 115%\n", systems, sustained, tight);
  EXPECT_GE(sustained, 0.98 * systems);
  EXPECT_GE(tight, 0.9 * systems);
}

TEST(PlanCampaign, TheCheapestFleetIsThatOfAFullSweep) {
  const Grid grid =
      read_configurations({"s0.replicas=1..3", "s0.cores=1,2,4", "users.timeout=2s,5s"});
  int unsure = 0;
  Campaign campaign({.least = 1, .most = 50});
  for (int seed = 0; campaign.takes_another(); ++seed) {
    const PlantedSystem system(seed);
    const double load = 0.5 * system.limit;
    const LoadRequest request = system.request(
        load,
        kRequests,
        {work_of_first(1 + 5 * system.share, load),
         "run.warm_up=2s",
         fmt::format("expect=[p50(page) < 1500ms, utilisation(s0) < {}%]", 60 + seed % 4 * 10)});
    Trials trials = simulated_trials(request, campaign);
    double swept = std::numeric_limits<double>::infinity();
    for (std::size_t point = 0; point < grid.size(); ++point) {
      CompiledScenario scenario = trials.load(grid.settings(point));
      const double cost = fleet_cost(scenario.plan).dollars_per_month();
      if (cost < swept && sweep_row(point, {}, trials.run(scenario)).verdict == "met") {
        swept = cost;
      }
    }
    const CostReport report = find_cheapest(trials, grid);
    const Configuration* const cheapest =
        find_in(report.configurations, Configuration::State::kMet, &Configuration::state);
    ASSERT_NE(cheapest, nullptr) << "seed " << seed;
    // Unlike a sweep, the search confirms its answer by a longer run, which may not decide.
    const auto is_named_as_unsure = [swept](const Configuration& one) {
      return one.state == Configuration::State::kUnsure && std::abs(one.cost - swept) < 0.01;
    };
    if (cheapest->cost > swept + 0.01 &&
        std::ranges::any_of(report.configurations, is_named_as_unsure)) {
      ++unsure;
      continue;
    }
    EXPECT_NEAR(cheapest->cost, swept, 0.01) << "seed " << seed;
  }
  EXPECT_LE(unsure, campaign.systems() / 20);
}

TEST(PlanCampaign, SurvivalIsThatOfALongRunWithoutEachInstance) {
  Campaign campaign({.least = 1, .most = 50});
  for (int seed = 0; campaign.takes_another(); ++seed) {
    const PlantedSystem system(seed);
    const double load = std::min(0.4 * system.limit, 40.0);
    // After a loss, the other two instances are 40%, 70% or 120% busy.
    const double cores = 2 * std::array{0.4, 1.2, 0.7}[static_cast<std::size_t>(seed % 3)];
    const LoadRequest request = system.request(load,
                                               1,
                                               {work_of_first(cores, load),
                                                "s0.replicas=3",
                                                "s0.cores=1",
                                                "users.timeout=5s",
                                                "expect=[error_rate(page) < 10%]"});
    Trials trials = simulated_trials(request, campaign);
    const SurvivalReport report = find_survival(trials, "any 1 of s0, x");
    EXPECT_TRUE(report.samples.empty());
    for (const Survival& one : report.cases) {
      const auto survives = [&](bool power_fails) {
        const std::string fault =
            fmt::format(R"(timeline=[{{at: 9s, kill: "{}", power_fails: {}}}])",
                        one.failure.text(),
                        power_fails);
        return keeps_objectives(campaign.counted(
            independent_run(request, {"run.duration=200s", "run.warm_up=80s", fault})));
      };
      const bool survives_refusal = survives(false);
      EXPECT_EQ(to_string(one.verdict), survives_refusal && survives(true) ? "met" : "missed")
          << "seed " << seed << ", " << one.failure.text();
      if (one.verdict == Verdict::kMissed) {  // it names the mildest manner that is fatal
        EXPECT_EQ(is_silent(one.experiment), survives_refusal)
            << "seed " << seed << ", " << one.failure.text();
      }
    }
  }
}

TEST(PlanCampaign, EachFixEndsThePlantedOverload) {
  Campaign campaign({.least = 2, .most = 50});
  for (int seed = 0; campaign.takes_another(); ++seed) {
    const PlantedSystem system(seed);
    const LoadRequest request =
        system.request(1.3 * system.limit, kRequests, objectives_of(system, 0));
    Trials trials = simulated_trials(request, campaign);
    const FixReport report = find_fixes(trials);
    EXPECT_EQ(report.before, Verdict::kMissed) << "seed " << seed;
    EXPECT_FALSE(report.advice.remedies.empty()) << "seed " << seed;
    for (const Remedy& fix : report.advice.remedies) {
      EXPECT_TRUE(keeps_objectives(campaign.counted(independent_run(request, fix.settings(), 5))))
          << "seed " << seed << ", " << fix.settings().front();
    }
  }
}

}  // namespace
}  // namespace napkin::planning
