// Headroom, bottleneck and advice are predictions. A seeded generator builds a chain of services
// with spare capacity, and plants one limit of known size at a random place. Further runs then test
// each statement.
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "planning/capacity/capacity.h"
#include "planning/estimate/estimate.h"
#include "sim/base/ranges.h"
#include "sim/random/random.h"
#include "sim/run/study.h"
#include "tests/planning/campaign.h"
#include "tests/planning/planted_system.h"

namespace napkin::planning {
namespace {

bool is_planted(const PlantedSystem& system, const Bottleneck& found) {
  return found.component == system.planted.component && found.resource == system.planted.resource;
}

/// Expects that no statement is wrong. Returns false if napkin says that it is unsure.
bool makes_true_statements(const PlantedSystem& system, Campaign& campaign) {
  const auto run = [&](const LoadRequest& request) {
    return campaign.counted(system.run(request));
  };
  const LoadRequest light = system.request(system.share * system.limit, 4000);
  const Bottleneck headroom = run(light).bottleneck.value();
  EXPECT_TRUE(is_planted(system, headroom)) << headroom.component << "." << headroom.resource;
  if (!headroom.is_unsure) {
    EXPECT_NEAR(headroom.full_at.value_or(0), system.limit, 0.1 * system.limit);
  }

  const std::vector<EstimateSection> sections = estimate_of(compile_scenario(light));
  EXPECT_THAT(find_in(sections, "Load", &EstimateSection::name)->notes.at(0),
              testing::StartsWith(system.planted.estimated + " is full at"));

  const Bottleneck overload = run(system.request(1.5 * system.limit, 4000)).bottleneck.value();
  EXPECT_TRUE(is_planted(system, overload)) << overload.component << "." << overload.resource;
  EXPECT_FALSE(overload.full_at);
  if (overload.advice.empty()) {
    EXPECT_TRUE(overload.is_unsure);
    return false;
  }
  const RunResult advised = run(system.request(1.5 * system.limit, 4000, {overload.advice}));
  EXPECT_TRUE(advised.overloads.empty()) << overload.advice;
  return !headroom.is_unsure;
}

TEST(PlantedLimit, OfConnectionsShardsOrBatchesIsNamedWithItsSizeAndEndedByTheAdvice) {
  Campaign campaign({.least = 2 * kPlantedCallKinds, .most = 100});
  for (int seed = kFirstCallSeed; campaign.takes_another(); ++seed) {
    const PlantedSystem system(seed);
    SCOPED_TRACE(fmt::format("seed {}\n{}", seed, system.text()));
    // A limit without a queue refuses over 5% before it is full (Erlang B). napkin is then unsure.
    EXPECT_TRUE(makes_true_statements(system, campaign) ||
                system.planted.resource == "connections");
  }
}

TEST(PlantedLimit, IsNamedWithItsSizeAndEndedByTheAdvice) {
  std::vector<int> unsure;
  Campaign campaign({.least = 40, .most = 1000});
  for (int seed = 0; campaign.takes_another(); ++seed) {
    const PlantedSystem system(seed);
    SCOPED_TRACE(fmt::format("seed {}\n{}", seed, system.text()));
    if (!makes_true_statements(system, campaign)) {
      unsure.push_back(seed);
    }
  }
  fmt::print("napkin is unsure about {} of {} systems\n", unsure.size(), campaign.systems());
  EXPECT_THAT(unsure, testing::SizeIs(testing::Le(campaign.systems() / 50)));
}

TEST(PlantedLimit, OfAContainerIsNamedWithItsSizeAndEndedByTheAdvice) {
  Campaign campaign({.least = 2 * kPlantedContainerKinds, .most = 200});
  for (int seed = kFirstContainerSeed; campaign.takes_another(); ++seed) {
    const PlantedSystem system(seed);
    SCOPED_TRACE(fmt::format("seed {}\n{}", seed, system.text()));
    EXPECT_TRUE(makes_true_statements(system, campaign));
  }
}

// Users that time out make no second call, so the arrivals fall to the capacity. The first system
// lacks CPU credits, and the second one pauses for its garbage collector.
TEST(PlantedLimit, ThatTimeoutsHideIsEndedByTheAdvice) {
  Campaign campaign({});
  for (const int seed : {kFirstContainerSeed + 118, kFirstContainerSeed + 194}) {
    EXPECT_TRUE(makes_true_statements(PlantedSystem(seed), campaign)) << seed;
  }
}

TEST(PlantedLimit, OfAGarbageCollectorHasItsSizeInAPlan) {
  const PlantedSystem system(kFirstContainerSeed + 4);
  Campaign campaign({});
  Trials trials(
      {.scenario = system.request(0.8 * system.limit, 800, {"expect=[error_rate(page) < 5%]"}),
       .runner = campaign.runner(),
       .study = {.standard = Standard::kPlan, .effort = 100'000}});
  const CapacityReport report = find_capacity(trials, "load");
  EXPECT_NEAR(report.answer.limits().at(0).full_at, system.limit, 0.05 * system.limit);
}

void expect_that_it_breaks_first(const PlantedSystem& system, Campaign& campaign) {
  SCOPED_TRACE(system.text());
  const auto run =
      [&campaign](const CompiledScenario& variant, const Study& study, const Steering& steering) {
        return campaign.counted(run_study(variant.plan,
                                          {.seed = variant.plan.keys.run.seed},
                                          study.with_effort(0, study.later_effort),
                                          steering));
      };
  Trials trials(
      {.scenario = system.request(0.8 * system.limit, 800, {"expect=[error_rate(page) < 5%]"}),
       .runner = {.run = run}});
  const CapacityReport report = find_capacity(trials, "load");
  if (!report.answer.capacity.load) {
    // Two slow calls in a row can outlast the default timeout of their callers at any load.
    const RunResult idle = system.run(system.request(0.05 * system.limit, 400));
    EXPECT_GT(idle.operations.at(0).tally.error_ratio(), 0.05);
    return;
  }
  ASSERT_NE(report.answer.first_missed(), nullptr);
  const CapacityTrial& missed = report.answer.first_missed()->second;
  if (missed.judged.has_run) {
    ASSERT_TRUE(missed.bottleneck);
    EXPECT_TRUE(is_planted(system, *missed.bottleneck));
  } else {  // arithmetic has ruled that load out, and the runs below it must agree
    EXPECT_EQ(missed.shortfall.full.value().name, system.planted.estimated);
    const PartLimit first = report.answer.limits().at(0);
    EXPECT_EQ(std::pair(first.component, first.resource),
              std::pair(system.planted.component, system.planted.resource));
  }
  EXPECT_LT(report.answer.capacity.load.value(), 1.05 * system.limit);
}

/// Tries each kind once, and further systems within the budget.
void expect_that_they_break_first(int first_seed, Campaign::Size size) {
  Campaign campaign(size);
  for (int seed = first_seed; campaign.takes_another(); ++seed) {
    SCOPED_TRACE(fmt::format("seed {}", seed));
    expect_that_it_breaks_first(PlantedSystem(seed), campaign);
  }
}

TEST(PlantedLimit, BreaksFirstInAPlan) {
  expect_that_they_break_first(0, {.least = kPlantedKinds, .most = 1000});
}

TEST(PlantedLimit, OfConnectionsShardsOrBatchesBreaksFirstInAPlan) {
  expect_that_they_break_first(kFirstCallSeed, {.least = kPlantedCallKinds, .most = 100});
}

TEST(PlantedLimit, OfAContainerBreaksFirstInAPlan) {
  expect_that_they_break_first(kFirstContainerSeed, {.least = kPlantedContainerKinds, .most = 200});
}

}  // namespace
}  // namespace napkin::planning
