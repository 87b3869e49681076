#include "sim/model/busiest_member.h"

#include <algorithm>
#include <string>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/model/steady_loads.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

const std::string kThreeZones = "regions: {eu: {zones: 3}}\n";

/// 20,000 requests to the component `store`. `clients` has the keys that say which ones.
ScenarioPlan store_plan(const std::string& store,
                        const std::string& clients = "calls: store.get",
                        const std::string& rest = "") {
  Diagnostics diagnostics;
  ScenarioPlan plan =
      plan_of(rest + "run: {duration: 4s}\ncomponents:\n  store: {" + store +
                  "}\n  users: {kind: clients, arrivals: {constant: 5k/s}, " + clients + "}\n",
              diagnostics);
  diagnostics.throw_if_any();
  return plan;
}

ResourceForecast busiest_of_store(const Traffic& traffic) {
  return find_named(steady_loads(traffic).known, "the busiest of store", &ResourceForecast::name);
}

/// Compares the forecast with a run, and returns its bound. The busiest member gets at least 2,500
/// requests, so their standard deviation is at most 2%.
Leeway compare_with_run(const ScenarioPlan& plan) {
  const Outcome outcome = run(plan, 1);
  double busiest = 0;
  for (const InstanceResult& instance : outcome.component("store").instances) {
    const auto* const cores = find_in(instance.resources, "cores", &ResourceResult::name);
    busiest = std::max(busiest, cores == nullptr ? 0 : cores->utilisation);
  }
  const ResourceForecast forecast = busiest_of_store(Traffic(plan));
  EXPECT_NEAR(forecast.load, busiest, 0.05 * busiest);
  return forecast.bound;
}

TEST(BusiestMember, OfARingWithCopiesInThreeZonesIsThatOfARun) {
  const std::string store = "kind: key_value, nodes: 12, cores: 1, read: 400us";
  EXPECT_TRUE(compare_with_run(store_plan(store, "calls: store.get", kThreeZones)).is_exact());
}

TEST(BusiestMember, IsAloneInItsZoneEvenWithAnEvenPlacement) {
  const ScenarioPlan plan =
      store_plan("kind: key_value, nodes: 4, shard_by: jump, cores: 1, read: 100us",
                 "calls: store.get",
                 kThreeZones);
  EXPECT_TRUE(compare_with_run(plan).is_exact());
  EXPECT_NEAR(busiest_of_store(Traffic(plan)).load, 0.5, 1e-9);  // it has a copy of each key
}

TEST(BusiestMember, FollowsTheRingOfEachRegion) {
  compare_with_run(store_plan(
      "kind: key_value, regions: {east: 5, west: 5}, copies: {east: 2, west: 2}, r: local, "
      "virtual_nodes: 2, cores: 1, read: 100us",
      "region: west, calls: store.get",
      "regions: {east: {}, west: {}}\nlinks: [{between: [east, west], latency: 1ms}]\n"));
}

TEST(BusiestMember, OfACacheOrOfShardsIsThatOfARun) {
  for (const std::string keys : {"virtual_nodes: 1",
                                 "virtual_nodes: 4, copies: 2, hit_ratio: 100%",
                                 "shard_by: slot_ring"}) {
    SCOPED_TRACE(keys);
    const std::string cache = "kind: cache, replicas: 7, cores: 1, get: 100us, " + keys;
    EXPECT_TRUE(compare_with_run(store_plan(cache)).is_exact());
  }
  compare_with_run(
      store_plan("kind: sql, shards: 6, shard_by: ring, virtual_nodes: 2, cores: 1, read: 100us",
                 "calls: store.read"));
}

TEST(BusiestMember, HasThePopularKeysThatTheRingGivesIt) {
  const ScenarioPlan plan =
      store_plan("kind: cache, replicas: 7, virtual_nodes: 2, cores: 1, get: 100us",
                 "calls: store.get, key: {zipf: {n: 100k, s: 1.1}}");
  EXPECT_FALSE(compare_with_run(plan).is_exact());
}

TEST(BusiestMember, IsRoughAfterAChangeOfTheSize) {
  const auto cache = [](const std::string& replicas) {
    return store_plan("kind: cache, virtual_nodes: 2, get: 100us, replicas: " + replicas);
  };
  const ScenarioPlan before = cache("5");
  const ScenarioPlan after = cache("7");
  const ResourceForecast grown =
      busiest_of_store(Traffic(before).with_sizes({{"store", {.instances = 7}}}));
  EXPECT_DOUBLE_EQ(grown.load, busiest_of_store(Traffic(after)).load);
  EXPECT_FALSE(grown.bound.is_exact());
}

TEST(BusiestMember, OfAVeryLargeRingIsTheExpectedOne) {
  const ScenarioPlan plan = store_plan(
      "kind: key_value, nodes: 999, cores: 1, read: 1ms", "calls: store.get", kThreeZones);
  const ResourceForecast busiest = busiest_of_store(Traffic(plan));
  // The shares deviate by 1 / sqrt(128), and the largest of 999 is about 3.5 deviations above 1.
  EXPECT_NEAR(busiest.load / (5000 * 3 * 0.001 / 999), 1.31, 0.03);
  EXPECT_FALSE(busiest.bound.is_exact());
}

}  // namespace
}  // namespace napkin::components
