// The search for remedies, with a formula in the place of the simulator.

#include "planning/remedies/adviser.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

using testing::ElementsAre;
using Keys = std::map<std::string, double>;

Candidate more_of(const std::string& key, double weight, KeyClass key_class = KeyClass::kSetting) {
  return {.path = key,
          .values = {"2", "3", "4", "6", "8"},
          .relieves = "",
          .weight = weight,
          .key_class = key_class,
          .key = key,
          .present = "1"};
}

/// Each key is 1 at first. A run has 1,000 events, and a capacity costs $100 for each further unit.
struct FormulaBench {
  std::vector<Candidate> suspects;
  std::function<double(Keys&)> excess;
  std::function<NamedValue(Keys&)> measure = [](Keys&) { return NamedValue{}; };
  double of_other_seed = 1;
  std::uint64_t events = 0;
  std::vector<std::string> announced{};
  Advice advice{};

  Observation observe(const std::vector<std::string>& settings, double factor) {
    Keys keys;
    for (const Candidate& one : suspects) {
      keys[one.key] = 1;
    }
    for (const std::string& one : settings) {
      keys[one.substr(0, one.find('='))] = std::stod(one.substr(one.find('=') + 1));
    }
    events += 1000;
    RunResult run;
    run.duration = 10s;
    run.values = {measure(keys)};
    return {{factor * excess(keys)}, std::make_shared<RunResult>(run)};
  }

  std::vector<std::vector<std::string>> search(Patience patience = {}) {
    const auto price = [](const Remedy& one) {
      const Remedy::Change& change = one.changes.front();
      return change.candidate.key_class == KeyClass::kCapacity ? 100 * (std::stod(change.value) - 1)
                                                               : 0;
    };
    Adviser(
        {.screen = [this](const auto& settings) { return observe(settings, 1); },
         .confirm = [this](const auto& settings) { return observe(settings, of_other_seed); },
         .suspects = [this](const auto&, const auto&) { return suspects; },
         .events = [this] { return events; },
         .price = price,
         .announce = [this](const Remedy& one) { announced.push_back(one.settings().front()); }},
        observe({}, 1),
        {0},
        patience,
        advice)
        .search(suspects);
    return collected(advice.remedies, &Remedy::settings);
  }
};

TEST(Experiments, KeepARemedyThatOtherSeedsConfirmForOnlyOneOfTwoObjectives) {
  const auto run = std::make_shared<RunResult>();
  Experiments experiments({.screen = [&run](const auto&) { return Observation{{0.5, 0.5}, run}; },
                           .confirm = [&run](const auto&) { return Observation{{0.5, 2}, run}; },
                           .suspects = {},
                           .events = [] { return std::uint64_t{0}; }},
                          {{2, 2}, run},
                          {0, 1});
  const Remedy remedy = experiments.try_alone(more_of("pool", 6)).value();
  EXPECT_THAT(remedy.settings(), ElementsAre("pool=2"));
  EXPECT_THAT(remedy.turned, ElementsAre(0));
}

TEST(Adviser, LeavesAMarginAndRanksTheFreeRemedyFirst) {
  FormulaBench bench{{more_of("cores", 6, KeyClass::kCapacity),
                      more_of("pool", 4),
                      more_of("load", 4, KeyClass::kGiven)},
                     [](Keys& keys) { return 2.9 / keys["cores"] / keys["pool"] / keys["load"]; }};
  EXPECT_THAT(bench.search(), ElementsAre(ElementsAre("pool=4"), ElementsAre("cores=4")));
  EXPECT_THAT(bench.announced, ElementsAre("cores=4", "pool=4"));
  EXPECT_LT(bench.advice.events_to_first, bench.events);
}

TEST(Adviser, ReadsHarmFromTheDirectionOfAMeasure) {
  for (const bool falls : {true, false}) {
    FormulaBench bench{{more_of("cheat", 6), more_of("cores", 4, KeyClass::kCapacity)},
                       [](Keys& keys) { return 1.5 / keys["cores"] / keys["cheat"]; },
                       [falls](Keys& keys) {
                         return NamedValue{"hit_ratio(cache)",
                                           (keys["cheat"] > 1) == falls ? 0.4 : 0.9,
                                           "ratio",
                                           Pooling::kRatio,
                                           1,
                                           Direction::kHigherIsBetter};
                       }};
    EXPECT_THAT(bench.search().front(), ElementsAre(falls ? "cores=2" : "cheat=2"));
    EXPECT_EQ(bench.advice.remedies.back().effects.size(), falls ? 1U : 0U);
  }
}

TEST(Adviser, ChangesEqualKeysTogetherIfNoneHelpsAlone) {
  FormulaBench bench{{more_of("a.limit", 4), more_of("b.limit", 4)},
                     [](Keys& keys) { return 2 / std::min(keys["a.limit"], keys["b.limit"]); }};
  EXPECT_THAT(bench.search(), ElementsAre(ElementsAre("a.limit=3", "b.limit=3")));
}

TEST(Adviser, TakesTheNextValueIfAnotherSeedDisagrees) {
  FormulaBench bench{.suspects = {more_of("pool", 4)},
                     .excess = [](Keys& keys) { return 1.5 / keys["pool"]; },
                     .of_other_seed = 1.5};
  EXPECT_THAT(bench.search(), ElementsAre(ElementsAre("pool=3")));
  bench.advice = {};
  bench.of_other_seed = 10;
  EXPECT_THAT(bench.search(), ElementsAre());
  EXPECT_THAT(bench.advice.unconfirmed, ElementsAre(0));
}

TEST(Adviser, ConfirmsTheAdviceOfTheRunFirstAndKeepsToItsPatience) {
  FormulaBench bench{{more_of("pool", 6), more_of("queue", 4)},
                     [](Keys& keys) { return 1.5 / keys["pool"] / keys["queue"]; }};
  bench.suspects.front().advised = "5";
  EXPECT_THAT(bench.search({.events_for_better = 0}), ElementsAre(ElementsAre("pool=5")));
  EXPECT_EQ(bench.events, 3000U);
  EXPECT_EQ(bench.advice.untried, 1U);
}

}  // namespace

}  // namespace napkin::planning
