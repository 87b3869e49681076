// Faults of real servers, see docs/accuracy.md. A count agrees within 30% or 5 of the real mean.
#include <algorithm>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

void expect_failures(const std::string& scenario, const std::string& operation, double real) {
  constexpr std::uint64_t kSeeds = 5;
  double sum = 0;
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    sum += static_cast<double>(run(scenario, seed).failed(operation));
  }
  EXPECT_NEAR(sum / kSeeds, real, std::max(0.3 * real, 5.0)) << scenario;
}

std::string etcd(const std::string& timeout, const std::string& rest) {
  return "components:\n  users: {kind: clients, arrivals: {constant: 20/s}, calls: rows.write, " +
         timeout + "}\n  rows: {kind: sql, like: etcd, client: {entry: follower, timeouts: 1}}\n" +
         rest;
}

TEST(ClientDrills, TheLeaderOfEtcdHangs) {
  expect_failures(etcd("timeout: 3s", R"(
run: {duration: 57s}
timeline: [{at: 10s, pause: "rows.shard[0].primary", for: 6s, every: 12s}]
)"),
                  "write",
                  (117 + 115) / 2.0);
}

TEST(ClientDrills, TheLeaderOfFiveMembersHangs) {
  expect_failures(R"(
components:
  users: {kind: clients, arrivals: {constant: 15/s}, calls: rows.write, timeout: 5s}
  rows: {kind: sql, like: etcd, replicas: 5, client: {entry: follower, timeouts: 1}}
run: {duration: 55s}
timeline: [{at: 10s, pause: "rows.shard[0].primary", for: 9s, every: 15s}]
)",
                  "write",
                  (54 + 52) / 2.0);
}

TEST(ClientDrills, EtcdLosesItsQuorum) {
  expect_failures(etcd("timeout: 5s", R"(
run: {duration: 40s}
timeline:
  - {at: 10s, kill: "rows.shard[0].node[1]", for: 8s}
  - {at: 10s, kill: "rows.shard[0].node[2]", for: 8s}
)"),
                  "write",
                  (80 + 117 + 77) / 3.0);
}

TEST(ClientDrills, AServerOfMemcachedHangs) {
  expect_failures(R"(
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.page, users: 300, timeout: 2s}
  web:
    kind: service
    on:
      page:
        - call: objects.get
          timeout: 300ms
          not_found: [{call: rows.read}, {call: objects.put, timeout: 300ms}]
  rows: {kind: sql, read: 1ms}
  objects: {kind: cache, like: memcached, replicas: 3, eject_for: 60s, warm: {objects: 300}}
run: {duration: 45s}
timeline: [{at: 10s, pause: "objects[1]", for: 25s}]
)",
                  "page",
                  (6 + 4) / 2.0);
}

}  // namespace
}  // namespace napkin::components
