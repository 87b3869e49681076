#include "sim/measure/run_states.h"

#include <chrono>

#include <gtest/gtest.h>

namespace napkin {
namespace {

using namespace std::chrono_literals;

/// A minute in which web[0] is down from 20 s on.
RunResult run_with_loss(std::chrono::seconds length) {
  RunResult run{.duration = 60s};
  run.timeline = {{.since = 20s,
                   .until = 20s + length,
                   .text = "kill web[0]",
                   .target = "web[0]",
                   .verb = {.harm = Harm::kStops}}};
  run.states = lasting_states(run);
  return run;
}

/// Cores that are 30% busy, and `in_loss` from 20 s to 40 s.
ResourceResult cores_with(float in_loss, float served_each_second) {
  ResourceResult cores{.name = "cores", .capacity = 1};

  cores.queue.finish(60s);
  const Windows& windows = cores.queue.windows();
  const float seconds = std::chrono::duration<float>(windows.width()).count();
  for (std::size_t index = 0; index < cores.queue.size(); ++index) {
    const bool is_in_loss = windows.begin_of(index) >= 20s && windows.begin_of(index) < 40s;
    cores.windows.push_back(
        {.use = is_in_loss ? in_loss : 0.3F, .served = served_each_second * seconds});
  }
  cores.utilisation = (2 * 0.3 + static_cast<double>(in_loss)) / 3;
  return cores;
}

TEST(RunStates, AFaultDividesARunAndLeavesOutTheReaction) {
  const std::vector<RunState> expected{{0s, 20s, ""}, {25s, 40s, "without web[0]"}, {45s, 60s, ""}};
  EXPECT_EQ(run_with_loss(20s).states, expected);
}

TEST(RunStates, AShortFaultIsNoState) {
  for (const RunState& state : run_with_loss(3s).states) {
    EXPECT_EQ(state.name, "");
  }
}

TEST(RunStates, AStateBeginsAfterTheFailover) {
  RunResult run = run_with_loss(20s);
  run.decisions.emplace_back().time = 28s;
  EXPECT_EQ(lasting_states(run).at(1).since, 28s);
}

TEST(RunStates, TheUseOfASurvivorIsNotAveraged) {
  const StateUse use = use_in_worst_state(run_with_loss(20s), cores_with(0.6F, 500));
  EXPECT_NEAR(use.busy, 0.6, 0.001);
  EXPECT_EQ(use.state, "without web[0]");
}

TEST(RunStates, ADifferenceWithinChanceNamesNoState) {
  // 75 requests vary by 16%, and 7,500 by 1.6%.
  EXPECT_EQ(use_in_worst_state(run_with_loss(20s), cores_with(0.36F, 5)).state, "");
  EXPECT_EQ(use_in_worst_state(run_with_loss(20s), cores_with(0.36F, 500)).state, "without web[0]");
}

}  // namespace
}  // namespace napkin
