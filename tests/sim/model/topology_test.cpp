#include "sim/model/topology.h"

#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;

ScenarioPlan planned(const std::string& text) {
  Diagnostics diagnostics;
  ScenarioPlan plan = plan_of(text, diagnostics);
  diagnostics.throw_if_any();
  return plan;
}

constexpr const char* kShop = R"(
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: front.page}
  front: {kind: balancer, to: [web.page]}
  web:
    kind: service
    replicas: 3
    on: {page: [{work: 3ms}, {call: cache.get}, {call: rows.read}, {call: rows.read}]}
  cache: {kind: cache, get: 1ms}
  rows: {kind: sql, shards: 2, read: 4ms}
run: {duration: 10s}
)";

TEST(Topology, KnowsTheCallsBetweenComponents) {
  const ScenarioPlan plan = planned(kShop);
  EXPECT_THAT(topology_of(Traffic(plan)).calls,
              ElementsAre(Pair(0, 1), Pair(1, 2), Pair(2, 3), Pair(2, 4)));
}

TEST(Topology, HasEachCallOfASequenceInTheCriticalPath) {
  const ScenarioPlan plan = planned(kShop);
  const Topology topology = topology_of(Traffic(plan));
  const std::vector<Topology::Hop>& path = topology.critical_path;
  ASSERT_EQ(path.size(), 5U);
  EXPECT_EQ(path[0].part, 0U);
  EXPECT_DOUBLE_EQ(path[2].work_ns, 3e6);
  EXPECT_DOUBLE_EQ(path[3].work_ns, 1e6);
  EXPECT_EQ(path[4].part, 4U);
  EXPECT_DOUBLE_EQ(path[4].work_ns, 8e6);  // two reads, one after the other
  EXPECT_GT(path[4].network_ns, 0);
  EXPECT_EQ(topology.critical_calls, topology.calls);
}

TEST(Topology, FindsInstancesThatNoOtherOneReplaces) {
  const ScenarioPlan plan = planned(kShop);
  const std::vector<Topology::Instances> instances = topology_of(Traffic(plan)).instances;
  EXPECT_THAT(instances[0].all, IsEmpty());
  EXPECT_THAT(instances[1].lone, ElementsAre("front[0]"));
  EXPECT_THAT(instances[2].all, ElementsAre("web[0]", "web[1]", "web[2]"));
  EXPECT_THAT(instances[2].lone, IsEmpty());
  EXPECT_THAT(instances[4].lone, ElementsAre("rows.shard[0].node[0]", "rows.shard[1].node[0]"));
}

TEST(Topology, FindsComponentsThatCallEachOther) {
  const ScenarioPlan plan = planned(R"(
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: one.ask}
  one: {kind: service, on: {ask: [{work: 1ms}, {call: two.ask}], tell: [{work: 9ms}]}}
  two: {kind: service, on: {ask: [{work: 2ms}, {call: one.tell}]}}
run: {duration: 10s}
)");
  const Topology topology = topology_of(Traffic(plan));
  EXPECT_THAT(topology.cycles, ElementsAre(ElementsAre(1, 2)));
  EXPECT_EQ(topology.critical_path.size(), 4U);
}

TEST(Topology, CountsDelaysButNoConsumersInTheCriticalPath) {
  const ScenarioPlan plan = planned(R"(
components:
  users: {kind: clients, arrivals: {poisson: 5/s}, calls: api.order}
  api: {kind: service, on: {order: [{work: 1ms}, {wait: 20ms}, {call: jobs.publish}]}}
  jobs: {kind: queue, consumers: [{call: worker.ship}]}
  worker: {kind: service, on: {ship: [{work: 100ms}]}}
run: {duration: 10s}
)");
  const std::vector<Topology::Hop> path = topology_of(Traffic(plan)).critical_path;
  ASSERT_EQ(path.size(), 3U);
  EXPECT_DOUBLE_EQ(path[1].work_ns, 21e6);
}

}  // namespace
}  // namespace napkin::components
