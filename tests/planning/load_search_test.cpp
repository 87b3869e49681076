#include "planning/load_search.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include <gtest/gtest.h>

namespace napkin {
namespace {

/// A system that meets its objectives up to 1,000/s; verdicts are open from 950 to 1,050.
LoadTrial system_with_noise(double load) {
  return {.verdict = load < 950    ? Verdict::kMet
                     : load > 1050 ? Verdict::kMissed
                                   : Verdict::kInconclusive,
          .holds = load <= 1000};
}

TEST(LoadSearch, FindsTheLoadAndTheLoadsThatNoiseLeavesOpen) {
  for (const double start : {3.0, 30.0, 940.0, 1000.0, 1060.0, 9000.0}) {
    const Capacity found = LoadSearch(system_with_noise, {.start = start}).find();
    ASSERT_TRUE(found.lowest && found.load && found.highest) << "from " << start;
    EXPECT_LE(*found.lowest, 950);
    EXPECT_GE(*found.lowest, 950 / 1.021);
    EXPECT_LE(*found.load, 1000);
    EXPECT_GE(*found.load, 1000 / 1.021);
    EXPECT_GE(*found.highest, 1050);
    EXPECT_LE(*found.highest, 1050 * 1.021);
  }
}

TEST(LoadSearch, PassesADoubtThatAHigherLoadDispels) {
  const auto run = [](double load) {
    return load == 700 ? LoadTrial{.verdict = Verdict::kInconclusive, .holds = true}
                       : system_with_noise(load);
  };
  const Capacity found = LoadSearch(run, {.start = 700}).find();
  EXPECT_GE(found.lowest.value(), 950 / 1.021);
}

TEST(LoadSearch, NeedsFewTrialsWithAGoodEstimate) {
  int trials = 0;
  const auto run = [&trials](double load) {
    ++trials;
    return LoadTrial{.verdict = load < 950 ? Verdict::kMet : Verdict::kMissed,
                     .holds = load < 950,
                     .full_at = 1000};
  };
  const Capacity found = LoadSearch(run, {.start = 100}).find();
  EXPECT_NEAR(*found.load, 950, 20);
  EXPECT_LE(trials, 9);
}

TEST(LoadSearch, ReportsASystemThatNeverMeetsItsObjectives) {
  const auto run = [](double) { return LoadTrial{.verdict = Verdict::kMissed}; };
  const Capacity found = LoadSearch(run, {.start = 100}).find();
  EXPECT_FALSE(found.load || found.lowest);
}

TEST(LoadSearch, ReportsASystemThatHasNoLimit) {
  const auto run = [](double) { return LoadTrial{.verdict = Verdict::kMet, .holds = true}; };
  const Capacity found = LoadSearch(run, {.start = 100}).find();
  EXPECT_GE(*found.load, 10000);
  EXPECT_FALSE(found.highest);
}

TEST(LoadSearch, TriesEachPossibleLoadOnce) {
  std::vector<double> loads;
  const auto run = [&loads](double load) {
    loads.push_back(load);
    return LoadTrial{.verdict = load <= 3 ? Verdict::kMet : Verdict::kMissed, .holds = load <= 3};
  };
  const auto whole = [](double load) { return std::max(1.0, std::round(load)); };
  const Capacity found = LoadSearch(run, {.start = 2, .round = whole}).find();
  EXPECT_EQ(found.load, 3);
  EXPECT_EQ(found.highest, 4);
  EXPECT_LE(loads.size(), 4U);
}

TEST(LoadSearch, LooksUpwardsFromAnIdleSystemThatMisses) {
  const auto run = [](double load) {
    const bool is_good = load > 300 && load < 950;
    return LoadTrial{.verdict = is_good ? Verdict::kMet : Verdict::kMissed,
                     .holds = is_good,
                     .full_at = 1000,
                     .is_idle = load < 400};
  };
  EXPECT_NEAR(LoadSearch(run, {.start = 50}).find().lowest.value(), 950, 20);
}

TEST(LoadSearch, StaysWithinTheBoundsOfTheParameter) {
  const auto run = [](double load) {
    return LoadTrial{.verdict = Verdict::kMet, .holds = true, .is_valid = load < 500};
  };
  const Capacity found = LoadSearch(run, {.start = 100}).find();
  EXPECT_EQ(found.lowest, 400);
  EXPECT_FALSE(found.highest);
}

TEST(Descent, FindsTheLargestLoadThatPasses) {
  const Descent descent{
      .start = 1000, .step = 0.03, .precision = 0.05, .tries = 12, .round = [](double load) {
        return std::round(load);
      }};
  for (const double limit : {1000.0, 980.0, 700.0, 200.0}) {
    const double found = descent.find([limit](double load) { return load <= limit; }).value();
    EXPECT_LE(found, limit);
    EXPECT_GE(found, limit / 1.05);
  }
  EXPECT_FALSE(descent.find([](double) { return false; }));
}

}  // namespace
}  // namespace napkin
