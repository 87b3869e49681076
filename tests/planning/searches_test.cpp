// Each search against a formula in place of the simulator. The mean of 50 ms is reached at a
// utilisation of 80%, so a server handles 80 requests per second.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "planning/capacity/capacity.h"
#include "planning/estimate/estimate.h"
#include "planning/faults/survival.h"
#include "planning/search/cost_search.h"
#include "sim/base/ranges.h"
#include "tests/planning/formula_runner.h"

namespace napkin::planning {
namespace {

TEST(CapacitySearch, BracketsTheLoadOfTheFormula) {
  Trials trials = formula_trials({"web.replicas=3"});
  const CapacityReport report = find_capacity(trials, "load");
  const Capacity& capacity = report.answer.capacity;
  EXPECT_THAT(capacity.lowest.value(), testing::AllOf(testing::Ge(240 / 1.02), testing::Le(240)));
  EXPECT_THAT(capacity.highest.value(), testing::AllOf(testing::Ge(240), testing::Le(240 * 1.02)));
  EXPECT_NEAR(report.answer.limits().at(0).full_at, 300, 1e-6);
  EXPECT_EQ(report.verdict(), Verdict::kMet);
  EXPECT_EQ(report.effort.events, 1000 * report.effort.variants);
}

TEST(CapacitySearch, RefusesAWantedLoadAboveTheCapacity) {
  Trials trials = formula_trials();
  EXPECT_EQ(find_capacity(trials, "load", "load=90/s").verdict(), Verdict::kMissed);
}

TEST(CapacitySearch, RunsNoLoadThatIsHopelessByArithmetic) {
  Trials trials = formula_trials();  // full at 100/s; the objective holds below 80/s
  const CapacityReport report = find_capacity(trials, "load", "load=5000/s");
  EXPECT_LT(report.answer.trials.rbegin()->first, 120);
  EXPECT_NEAR(report.load().value(), 80, 2);
  EXPECT_EQ(report.verdict(), Verdict::kMissed);
}

TEST(CapacitySearch, EndsWhenTheCallerAsks) {
  int runs = 0;
  const auto run =
      [&runs](const CompiledScenario& variant, const Study& study, const Steering& steering) {
        ++runs;
        return result_by_formula(variant, study, steering);
      };
  Trials trials(
      {.scenario = web_request(), .runner = {.run = run, .go_on = [&runs] { return runs < 2; }}});
  static_cast<void>(find_capacity(trials, "load"));
  EXPECT_EQ(runs, 2);
}

TEST(CostSearch, FindsTheFewestServersOfTheFormula) {
  Trials trials = formula_trials();
  const CostReport report =
      find_cheapest(trials, read_configurations({"web.replicas=1..12"}), "load=500/s");
  // 500 / 80 = 6.25 servers.
  const auto servers =
      collected(report.found(), [](const Configuration* one) { return one->values.at(0); });
  EXPECT_THAT(servers, testing::ElementsAre("7", "8", "9"));
  EXPECT_EQ(report.verdict(), Verdict::kMet);
}

TEST(CostSearch, FindsNothingIfAllFleetsAreTooSmall) {
  Trials trials = formula_trials();
  const CostReport report =
      find_cheapest(trials, read_configurations({"web.replicas=1..6"}), "load=500/s");
  EXPECT_EQ(report.verdict(), Verdict::kMissed);
}

TEST(SurvivalSearch, NeedsTheOtherServersToCarryTheLoad) {
  Trials trials = formula_trials({"web.replicas=3"});
  const SurvivalReport light = find_survival(trials, "any 1 of web", "load=150/s");
  EXPECT_EQ(light.cases.size(), 3U);
  EXPECT_EQ(light.verdict(), Verdict::kMet);  // 75/s for each
  EXPECT_EQ(find_survival(trials, "any 1 of web", "load=170/s").verdict(), Verdict::kMissed);
  EXPECT_EQ(find_survival(trials, "any 2 of web", "load=150/s").verdict(), Verdict::kMissed);
}

TEST(EstimateOfAScenario, GivesTheUtilisationWithoutARun) {
  const std::vector<EstimateSection> sections = estimate_of(compile_scenario(web_request()));
  const EstimateSection* const load = find_in(sections, "Load", &EstimateSection::name);
  ASSERT_NE(load, nullptr);
  EXPECT_NEAR(load->lines.at(0).value, 50 * 0.010, 1e-9);
}

TEST(CapacitySearch, LowersAnAnswerThatALongerRunRefutes) {
  const auto run = [](const CompiledScenario& variant,
                      const Study& study,
                      const Steering& steering) {
    RunResult result = result_by_formula(variant, study, steering);
    if (result.duration > 30s && result.components[0].instances[0].resources[0].utilisation > 0.6) {
      result.expectations[0].verdict = Verdict::kMissed;
    }
    return result;
  };
  Trials trials({.scenario = web_request(), .runner = {.run = run}});
  const CapacityReport report = find_capacity(trials, "load", "load=70/s");
  EXPECT_THAT(report.load().value(), testing::AllOf(testing::Ge(60 / 1.05), testing::Le(60)));
  EXPECT_EQ(report.verdict(), Verdict::kMissed);
}

TEST(Trials, BringEachPeakIntoTheRun) {
  const auto peaks = [](const std::string& arrivals) {
    std::string text = kWebScenario;
    const std::string written = R"({poisson: "{load}"})";
    text.replace(text.find(written), written.size(), arrivals);
    const ScenarioPlan plan =
        compile_scenario(
            {.source = std::make_shared<Source>(Source{.name = "web.yaml", .text = text})})
            .plan;
    return peak_settings(plan, {.until = 30s});
  };
  using testing::ElementsAre;
  using testing::HasSubstr;
  EXPECT_THAT(peaks("{ramp: {from: 1/s, to: 9/s, over: 1h}}"), ElementsAre(HasSubstr("from=9/s")));
  EXPECT_THAT(peaks("{curve: [{at: 0s, rate: 1/s}, {at: 1h, rate: 7/s}]}"),
              ElementsAre(HasSubstr("rate: 7/s")));
  // The usual day has 100 at its peak, and 1,426 in all.
  EXPECT_THAT(peaks("{daily: {average: 9/s}}"),
              ElementsAre(HasSubstr("shape"), HasSubstr("times=1.683")));
  EXPECT_THAT(peaks("{poisson: 9/s, spikes: [{at: 1h, for: 5min, times: 3}]}"),
              ElementsAre(HasSubstr("{at: 16s, for: 10s, times: 3}")));
  EXPECT_THAT(peaks("{poisson: 9/s, spikes: [{at: 5s, for: 5s, times: 3}]}"), testing::IsEmpty());
  EXPECT_THAT(peaks("{daily: {peak: 9/s, day: 24s}}"), testing::IsEmpty());
}

}  // namespace
}  // namespace napkin::planning
