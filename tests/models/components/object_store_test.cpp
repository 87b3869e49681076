// The object store, and the CDN in front of it.
#include <string>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

TEST(ObjectStore, TakesItsLatencyAndTheTimeOfTheBytes) {
  const Outcome outcome = run(R"(components:
  users: {kind: clients, users: 10, arrivals: {constant: 1k/s}, calls: files.get}
  files: {kind: object_store, objects: 10, bytes: 1MB, latency: 20ms, bandwidth: 80Mbps}
run: {duration: 1s}
)");
  EXPECT_NEAR(outcome.max_ms("get"), 20 + 100 + kHop, 0.1);  // none waits for another one
  EXPECT_EQ(outcome.sum("files", "stored"), 1e7);
}

/// Writers in the east put files, and readers in the west get them.
Outcome two_regions(const std::string& timeline) {
  return run(R"(regions: {east: {zones: 2}, west: {zones: 2}}
links: [{between: [east, west], latency: 40ms}]
components:
  writers: {kind: clients, region: east, users: 1G, arrivals: {constant: 20/s}, calls: files.put,
            bytes: 1kB, timeout: 3s, retry: {retries: 3}}
  readers: {kind: clients, region: west, arrivals: {constant: 50/s}, calls: files.get, timeout: 20s}
  files: {kind: object_store, regions: [east, west], latency: 10ms}
  fresh: {kind: checker, promise: latest, pick: written, writes: [writers.put],
          reads: [readers.get]}
run: {duration: 50s}
timeline: [{at: 30s, set: writers.rate, to: 0/s})" +
             timeline + "]\n");
}

TEST(ObjectStore, ShowsEachAcknowledgedFileInAllRegionsWhateverFails) {
  for (const std::string fault : {"",
                                  ", {at: 5s, kill: \"east.zone[0]\", power_fails: false}",
                                  ", {at: 5s, kill: east, power_fails: false, for: 10s}",
                                  ", {at: 5s, kill: west, for: 10s}",
                                  ", {at: 5s, partition: [east, west], for: 10s}"}) {
    const Outcome outcome = two_regions(fault);
    EXPECT_EQ(outcome.failed("put"), 0) << fault;
    EXPECT_GT(outcome.value("checked_answers(fresh)"), 1500) << fault;
    EXPECT_EQ(outcome.value("wrong_answers(fresh)"), 0) << fault;
    const auto files = static_cast<double>(outcome.completed("put"));
    EXPECT_EQ(outcome.value("files[0]", "objects"), files) << fault;
    EXPECT_EQ(outcome.value("files[2]", "objects"), files) << fault;
  }
}

TEST(ObjectStore, ForgetsADeletedFileInAllRegions) {
  const Outcome outcome = run(R"(regions: {east: {}, west: {}}
components:
  users: {kind: clients, users: 10, arrivals: {each_user: 1s}, calls: files.delete}
  files: {kind: object_store, regions: [east, west], objects: 15, bytes: 1kB}
run: {duration: 3s}
)");
  EXPECT_EQ(outcome.sum("files", "objects"), 2 * 5);
  EXPECT_EQ(outcome.sum("files", "stored"), 2 * 5000);
}

TEST(ObjectStore, HasNoNumberOfServers) {
  EXPECT_THAT(
      mistakes_in(
          "regions: {east: {}}\ncomponents: {files: {kind: object_store, regions: {east: 3}}}"),
      testing::HasSubstr("write a list of regions"));
}

TEST(Cdn, AsksTheOriginOnceForEachPlaceAndOutlivesIt) {
  const Outcome outcome = run(R"(regions: {east: {}}
places: {boston: {latency: {east: 10ms}}, paris: {latency: {east: 45ms}}}
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: edge.get,
          key: {uniform: {low: 0, high: 20}}}
  edge: {kind: cdn, warm: empty, origin: files.get}
  files: {kind: object_store, objects: 20, bytes: 100kB}
run: {duration: 10s}
timeline: [{at: 3s, kill: east}]
)");
  EXPECT_EQ(outcome.failed("get"), 0);
  EXPECT_EQ(outcome.arrived_at("files[0]", "get"), 2 * 20);
  EXPECT_NEAR(outcome.min_ms("get"), kHop, 0.01);
  const auto sent = static_cast<double>(outcome.component("edge.boston").transfers.to_users +
                                        outcome.component("edge.paris").transfers.to_users);
  EXPECT_NEAR(sent, 1e9, 2e6);
  EXPECT_NEAR(outcome.value("cost(edge.boston)") + outcome.value("cost(edge.paris)"), 0.085, 2e-4);
  EXPECT_EQ(outcome.component("files").transfers, Transfers());  // the way to the edges is free
}

}  // namespace
}  // namespace napkin::components
