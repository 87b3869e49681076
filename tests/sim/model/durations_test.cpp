// With constant times and without queues, the arithmetic must give the latency of a run.
#include "sim/model/durations.h"

#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "sim/model/steady_loads.h"
#include "sim/model/topology.h"
#include "sim/random/random.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

ScenarioPlan plan_with_steps(const std::string& steps) {
  Diagnostics diagnostics;
  ScenarioPlan plan = plan_of(R"(
components:
  users: {kind: clients, arrivals: {constant: 0.1/s}, calls: web.page, timeout: 9s}
  web: {kind: service, cores: 500, requests: 10, on: {page: )" +
                                  steps + R"(}}
  a: {kind: service, cores: 500, on: {get: [{work: 20ms}]}}
  b: {kind: service, cores: 500, on: {get: [{work: 3ms}, {call: a.get}]}}
  c: {kind: service, cores: 500, on: {get: [{work: 2ms}, {respond: ok}, {call: a.get}]}}
  empty: {kind: cache, get: 1ms}
run: {duration: 30s}
)",
                              diagnostics);
  diagnostics.throw_if_any();
  return plan;
}

std::string random_steps(RandomStream& random, int depth) {
  std::vector<std::string> steps(1 + random.below(3));
  for (std::string& step : steps) {
    switch (random.below(depth == 0 ? 4 : 9)) {
      case 0:
        step = fmt::format("{{work: {}ms}}", 1 + random.below(9));
        break;
      case 1:
        step = fmt::format("{{wait: {}ms}}", 1 + random.below(30));
        break;
      case 2:
        step = fmt::format("{{call: {}.get}}", "abc"[random.below(3)]);
        break;
      case 3:
        step = "{publish: b.get}";
        break;
      case 4:
        step = fmt::format("{{parallel: {}}}", random_steps(random, depth - 1));
        break;
      case 5:
        step = fmt::format("{{repeat: 3, steps: {}}}", random_steps(random, depth - 1));
        break;
      case 6:
        step =
            fmt::format("{{for_each: 5, at_once: 2, steps: {}}}", random_steps(random, depth - 1));
        break;
      case 7:
        step = fmt::format("{{call: empty.get, not_found: {}}}", random_steps(random, 0));
        break;
      default:
        step = fmt::format("{{steps: {}, otherwise: [{{wait: 1s}}]}}",
                           random_steps(random, depth - 1));
    }
  }
  return fmt::format("[{}]", fmt::join(steps, ", "));
}

TEST(Durations, OfRandomStepsAreThoseOfARun) {
  for (std::uint64_t seed = 0; seed < 150; ++seed) {
    RandomStream random(seed, "test", "steps");
    const std::string steps = random_steps(random, 2);
    const ScenarioPlan plan = plan_with_steps(steps);
    const Topology topology = topology_of(Traffic(plan));
    const double measured = run(plan, 1).mean_ms("page");
    EXPECT_NEAR(topology.critical_ns / 1e6, measured, 0.002 * measured + 0.01) << steps;
    double sum = 0;
    for (const Topology::Hop& hop : topology.critical_path) {
      sum += hop.work_ns + hop.network_ns;
    }
    EXPECT_NEAR(sum, topology.critical_ns, 1) << steps;
  }
}

TEST(Durations, AreTheSameForTheEstimateAndTheCriticalPath) {
  const ScenarioPlan plan =
      plan_with_steps("[{work: 1ms}, {call: a.get}, {call: a.get}, {call: b.get}]");
  const Traffic traffic(plan);
  const double at_web = 1 + 2 * (20 + kHop) + (3 + 20 + 2 * kHop);
  const std::vector<ResourceForecast> known = steady_loads(traffic).known;
  EXPECT_DOUBLE_EQ(find_named(known, "web.requests", &ResourceForecast::name).hold_ns,
                   1e6 * at_web);
  EXPECT_DOUBLE_EQ(topology_of(traffic).critical_ns, 1e6 * (at_web + kHop));
}

}  // namespace
}  // namespace napkin::components
