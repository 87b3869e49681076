#include "sim/spec/fault.h"

#include <memory>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/base/ranges.h"
#include "sim/compile/load_request.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

LoadRequest request_with_timeline() {
  return {.source = std::make_shared<Source>(Source{.name = "faults.yaml", .text = R"(
napkin: 1
name: faults
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.page}
  web: {kind: service, eject_for: 0s, on: {page: [{work: 10ms}]}}
timeline:
  - {at: 1s, set: web.cores, to: 8}
  - {at: 2s, pause: web, for: 1ms}
run: {duration: 10s}
)"})};
}

std::vector<std::string> verbs_with(const Experiment& experiment) {
  LoadRequest request = request_with_timeline();
  request.experiment = experiment;
  return collected(compile_scenario(request).plan.keys.timeline,
                   [](const TimelineEntry& entry) { return entry.kind->name(); });
}

Outcome run_with(const Fault& fault) {
  LoadRequest request = request_with_timeline();
  request.settings = {Experiment{{fault}}.as_change().text()};
  return run(compile_scenario(request).plan, 1);
}

TEST(Experiment, ReplacesTheFaultsOfAScenarioAndKeepsItsPlannedChanges) {
  const Fault fault{"web[0]", HostFault::kCrash, 3s};
  EXPECT_THAT(verbs_with({}), testing::ElementsAre("set"));
  EXPECT_THAT(verbs_with({{fault}}), testing::ElementsAre("set", "kill"));
  EXPECT_THAT(verbs_with({.faults = {fault}, .keeps_own_faults = true}),
              testing::ElementsAre("set", "pause", "kill"));
}

TEST(Fault, ActsInItsMannerForItsLength) {
  const auto with = [](HostFault manner) {
    return run_with({"web[0]", manner, 3050ms, 2s, "users", "20%"});
  };
  EXPECT_EQ(with(HostFault::kCrash).failed("page", "refused"), 20);
  EXPECT_EQ(with(HostFault::kLostDisk).failed("page", "refused"), 20);
  EXPECT_EQ(with(HostFault::kPowerFailure).failed("page", "time_out"), 20);
  EXPECT_EQ(with(HostFault::kPartition).failed("page", "time_out"), 20);
  EXPECT_NEAR(with(HostFault::kSlowness).max_ms("page"), 50 + kHop, 0.1);
  // The requests arrive, but their replies do not.
  const Outcome unheard = with(HostFault::kOneWayPartition);
  EXPECT_EQ(unheard.failed("page", "time_out"), 20);
  EXPECT_EQ(unheard.arrived_at("web[0]", "page"),
            with(HostFault::kPartition).arrived_at("web[0]", "page") + 20);
}

}  // namespace
}  // namespace napkin::components
