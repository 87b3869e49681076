// No host without a place, and no fixed timeout, decides a result.
#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;

Outcome without_zone(int zone, int zones, const std::string& call, const std::string& keys) {
  return run(fmt::format(R"(
regions: {{eu: {{zones: {}}}}}
components:
  users: {{kind: clients, arrivals: {{constant: 10/s}}, calls: it.{}}}
  it: {{fail_over_after: 2s, {}}}
run: {{duration: 40s}}
timeline: [{{at: 5s, kill: "eu.zone[{}]", power_fails: false}}]
)",
                         zones,
                         call,
                         keys,
                         zone));
}

auto late_failures(const Outcome& outcome) {
  return outcome.result.operations.front().failures.total(30s, 40s);
}

TEST(Voters, NeedAThirdZoneOrAProvider) {
  const std::string store = "kind: sql, replicas: 2";
  EXPECT_EQ(late_failures(without_zone(0, 2, "write", store)), 100);
  EXPECT_EQ(late_failures(without_zone(0, 3, "write", store)), 0);
  const Outcome managed = without_zone(0, 2, "write", store + ", control: provider");
  EXPECT_EQ(late_failures(managed), 0);
  EXPECT_THAT(managed.result.warnings(), Contains(HasSubstr("control plane of its provider")));
}

TEST(Voters, OfAQueueOutliveThePartitionOfEachRegion) {
  for (const char* const cut : {"east", "south"}) {
    const Outcome outcome = run(fmt::format(R"(
regions: {{east: {{}}, west: {{}}, south: {{}}}}
components:
  users: {{kind: clients, region: west, arrivals: {{constant: 20/s}}, calls: jobs.publish}}
  jobs: {{kind: queue, regions: {{east: 1, west: 1, south: 1}}, partitions: 6, replicas: 3,
         in_sync_min: 2, fail_over_after: 2s, lag_max: 2s}}
run: {{duration: 40s}}
timeline: [{{at: 10s, partition: [{}, west]}}, {{at: 10s, partition: [east, south]}}]
)",
                                            cut));
    EXPECT_EQ(late_failures(outcome), 0) << cut;
  }
}

TEST(QueueCopies, AreInDifferentZones) {
  for (int zone = 0; zone < 3; ++zone) {
    const char* const keys = "kind: queue, brokers: 4, partitions: 12, replicas: 3, in_sync_min: 2";
    EXPECT_EQ(late_failures(without_zone(zone, 3, "publish", keys)), 0) << zone;
  }
}

Outcome with_fourth_shard(const std::string& read,
                          const std::string& row_work,
                          const std::string& fault = "") {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, users: 10k, arrivals: {{poisson: 50/s}}, calls: db.read, timeout: 60s}}
  db: {{kind: sql, shards: 3, shard_by: jump, cores: 1, rows: 10k, read: {}}}
run: {{duration: 5min}}
timeline: [{{at: 60s, do: db.reshard, with: {{shards: 4, row_work: {}}}}}, {}]
)",
                         read,
                         row_work,
                         fault));
}

TEST(SlowResharding, CopiesAQuarterOfTheRows) {
  EXPECT_NEAR(with_fourth_shard("1ms", "5ms").value("copied(db)"), 2500, 10);
  EXPECT_NEAR(with_fourth_shard("66ms", "5us").value("copied(db)"), 2500, 10);  // at 110% load
}

TEST(SlowResharding, SaysWhyItIsStuck) {
  const Outcome outcome = with_fourth_shard("1ms", "5ms", R"({at: 61s, pause: "db.shard[1]"})");
  EXPECT_THAT(outcome.result.warnings(),
              Contains(testing::ContainsRegex("stuck: .* from shard 1 .* no primary answers")));
}

TEST(Voters, OfAClusterAreItsPrimaries) {
  const auto without = [](const char* second) {
    return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 20/s}}, calls: rows.write, timeout: 1s}}
  rows: {{kind: sql, shards: 3, replicas: 2, control: primaries, fail_over_after: 3s}}
run: {{duration: 40s}}
timeline: [{{at: 10s, kill: "rows.shard[1].primary"}}, {}]
)",
                           second));
  };
  EXPECT_EQ(late_failures(without("")), 0);
  EXPECT_EQ(without("{at: 10s, kill: 'rows.shard[2].primary'}").decisions(DecisionType::kPromoted),
            0);
}

TEST(Redirections, OfAHealthyReshardingFailNoRequest) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, users: 10k, arrivals: {poisson: 500/s}, calls: app.get}
  app: {kind: service, replicas: 50, on: {get: [{call: redis.read}]}}
  redis: {kind: sql, like: redis_cluster, rows: 10k}
run: {duration: 60s}
timeline: [{at: 10s, do: redis.reshard, with: {shards: 4}}]
)");
  EXPECT_GE(outcome.decisions(DecisionType::kPhaseBegun), 3);
  EXPECT_EQ(outcome.failed("get"), 0);
}

TEST(Brakes, ResumeIfTheyAskTo) {
  const auto written = [](bool resumes) {
    return run(fmt::format(R"(
components:
  copier: {{kind: clients, arrivals: {{constant: 140/s}}, calls: db.write}}
  db: {{kind: sql, replicas: 2, cores: 16, write: 10ms, apply: 10ms, like: mysql}}
  brake:
    {{kind: controller, every: 1s, watch: lag(db), below: 1500ms, change: copier.rate, from: 0/s,
     to: 140/s, add: 140/s, otherwise: 0/s, resumes: {}}}
run: {{duration: 60s}}
)",
                           resumes))
        .operation("write")
        .completions.total(30s, 60s);
  };
  EXPECT_EQ(written(false), 0);
  EXPECT_NEAR(static_cast<double>(written(true)), 3000, 400);  // the replica applies 100 a second
}

TEST(Redirections, ReachACallerThroughAFollower) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, users: 100, arrivals: {poisson: 20/s}, calls: rows.read}
  rows: {kind: sql, like: etcd, rows: 100}
run: {duration: 40s}
timeline: [{at: 5s, do: rows.reshard, with: {shards: 3, step: 300ms}}]
)");
  EXPECT_GE(outcome.decisions(DecisionType::kPhaseBegun), 3);
  EXPECT_EQ(late_failures(outcome), 0);
}

}  // namespace
}  // namespace napkin::components
