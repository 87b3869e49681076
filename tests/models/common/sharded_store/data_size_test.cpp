// The size of the data decides the bytes of reads, replication and rebuilds, and their time.
#include <string>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;

struct SizedStore {
  std::string keys;  // `size` is the parameter with the size of a value
  std::string write;
  std::string read;    // empty: consumers read, or a reply has no value
  std::string victim;  // empty: it rebuilds nothing
};

std::vector<SizedStore> sized_stores() {
  const std::string node = "it.shard[0].node[1]";
  std::vector<SizedStore> all{
      {"kind: key_value, nodes: 3, rows: 0, compare_every: 1min", "put", "get", "it[1]"},
      {"kind: key_value, nodes: 3, rows: 0, read_from: quorum", "put", "get", ""},
      {"kind: queue, brokers: 3, replicas: 3, partitions: 1, consumers: [{call: sink.take}]",
       "publish",
       "",
       "it[1]"},
      {"kind: queue, brokers: 3, replicas: 3, partitions: 1, replication: raft, consumers: [{call: "
       "sink.take}]",
       "publish",
       "",
       "it[1]"},
      {"kind: cache, replicas: 3, copies: 3, memory: 1GB", "put", "get", ""},
      {"kind: object_store, regions: [home, far]", "put", "get", ""}};
  for (const std::string mode : {"async", "semi_sync", "sync", "raft"}) {
    const std::string keys = "replicas: 3, replication: " + mode;
    all.push_back({"kind: sql, rows: 200, row_bytes: '{size}', " + keys, "write", "read", node});
    all.push_back({"kind: sql, " + keys, "write", "", node});
    all.push_back({"kind: lists, " + keys, "add", "", node});
  }
  return all;
}

/// Values are written for 4 s, and the one consumer of a queue takes none of them.
Transfers sent_by(const SizedStore& store, const std::string& size, bool is_rebuilt) {
  const std::string users = "kind: clients, region: home, arrivals: {constant: 50/s}, users: 200";
  return run(fmt::format(R"(
params: {{size: {}}}
regions: {{home: {{zones: 3}}, far: {{}}}}
links: [{{between: [home, far], latency: 5ms}}]
components:
  writers: {{{}, bytes: '{{size}}', calls: it.{}}}
  {}
  sink: {{kind: service, on: {{take: [{{work: 1ms}}]}}}}
  it: {{{}}}
run: {{duration: {}}}
timeline: [{{at: 0s, kill: sink}}{}]
)",
                         size,
                         users,
                         store.write,
                         store.read.empty() || is_rebuilt
                             ? ""
                             : fmt::format("readers: {{{}, calls: it.{}}}", users, store.read),
                         store.keys,
                         is_rebuilt ? "15s, warm_up: 5s" : "4s, warm_up: 0s",
                         is_rebuilt ? fmt::format(", {{at: 4s, kill: writers}}, {{at: 6s, kill: "
                                                  "'{}', disk_lost: true, for: 1s}}",
                                                  store.victim)
                                    : ""))
      .component("it")
      .transfers;
}

TEST(DataSize, ValuesOfAHundredTimesTheSizeSendAHundredTimesThePayload) {
  const auto expect_hundredfold = [](std::uint64_t small, std::uint64_t large, const char* what) {
    EXPECT_GT(small, 1'000'000U) << what;
    EXPECT_NEAR(static_cast<double>(large) / static_cast<double>(small), 100, 10) << what;
  };
  for (const SizedStore& store : sized_stores()) {
    SCOPED_TRACE(store.keys);
    const Transfers small = sent_by(store, "20kB", false);
    const Transfers large = sent_by(store, "2MB", false);
    expect_hundredfold(
        small.to_zones + small.to_regions, large.to_zones + large.to_regions, "replication");
    if (!store.read.empty()) {
      expect_hundredfold(small.to_users, large.to_users, "reads");
    }
    if (!store.victim.empty()) {
      expect_hundredfold(
          sent_by(store, "20kB", true).to_zones, sent_by(store, "2MB", true).to_zones, "rebuild");
    }
  }
}

TEST(DataSize, AConsumerGetsTheBytesOfItsMessage) {
  for (const char* const keys : {"workers: 1", "group: {}"}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 10/s}}, bytes: 1MB, calls: jobs.publish}}
  jobs: {{kind: queue, bandwidth: 100MB/s, consumers: [{{call: sink.take, {}}}]}}
  sink: {{kind: service, on: {{take: [{{work: 1ms}}]}}}}
run: {{duration: 20s, warm_up: 0s}}
)",
                                            keys));
    EXPECT_NEAR(outcome.busy_ms(outcome.instance("jobs[0]"), "network"), 200 * 10, 100) << keys;
  }
}

/// 1 kB for each row and each write, at 1 Gbps between zones.
Outcome large_database(const std::string& keys,
                       const std::string& timeline,
                       const std::string& duration) {
  return run(fmt::format(R"(
regions: {{home: {{zones: 3}}}}
components:
  users: {{kind: clients, arrivals: {{constant: 125/s}}, calls: rows.write}}
  rows: {{kind: sql, row_bytes: 1kB, bandwidth: 1Gbps, write: 1ms, apply: 1ms, {}}}
run: {{duration: {}, warm_up: 0s}}
timeline: {}
)",
                         keys,
                         duration,
                         timeline));
}

double megabytes_between_zones(const Outcome& outcome) {
  return static_cast<double>(outcome.component("rows").transfers.to_zones) / 1e6;
}

double lag_seconds(const Outcome& outcome) {
  return find_named(outcome.result.values, "lag(rows)", &NamedValue::name).value / 1e9;
}

TEST(DataSize, ARestartOfTenMinutesNeedsOnlyTheLog) {
  const std::string restart = "[{at: 1s, kill: 'rows.shard[0].node[1]', for: 10min}]";
  const Outcome later = large_database("rows: 1G, replicas: 2", restart, "700s");
  EXPECT_NEAR(megabytes_between_zones(later), 700 * 0.125, 15);
  EXPECT_LT(lag_seconds(later), 0.1);
  // In 40 s, it has applied 40,000 records, which are those of 320 s.
  EXPECT_NEAR(lag_seconds(large_database("rows: 1G, replicas: 2", restart, "642s")), 320, 10);
  const Outcome raft = large_database("rows: 1G, replicas: 3, replication: raft", restart, "610s");
  EXPECT_LT(megabytes_between_zones(raft), 250);
  EXPECT_LT(lag_seconds(raft), 0.1);
}

TEST(DataSize, AnOldPrimaryRewinds) {
  const Outcome outcome = large_database("rows: 1G, replicas: 2",
                                         "[{at: 1s, isolate: 'rows.shard[0].node[1]', for: 2s}, "
                                         "{at: 2s, kill: 'rows.shard[0].node[0]', for: 20s}]",
                                         "30s");
  EXPECT_NEAR(find_named(outcome.result.values, "lost(rows)", &NamedValue::name).value, 125, 3);
  EXPECT_LT(megabytes_between_zones(outcome), 5);
  EXPECT_LT(lag_seconds(outcome), 0.1);
  EXPECT_THAT(outcome.result.warnings(), IsEmpty());
}

TEST(DataSize, AStatedLogThatIsTooShortLeadsToAFullCopy) {
  for (const std::string mode : {"async", "raft"}) {
    const Outcome outcome =
        large_database("rows: 2M, replicas: 3, log_length: 100, replication: " + mode,
                       "[{at: 1s, kill: 'rows.shard[0].node[1]', for: 40s}]",
                       "70s");
    EXPECT_NEAR(megabytes_between_zones(outcome), 2000, 50) << mode;
    EXPECT_LT(lag_seconds(outcome), 0.1) << mode;
  }
}

TEST(DataSize, ANewCopyTakesOverOnlyWhenItHasAllData) {
  for (const std::string keys : {"replicas: 2", "replicas: 3, replication: raft"}) {
    const auto failed_if_primary_dies_at = [&keys](int seconds) {  // 2.5 GB take 20 s
      return large_database(
                 "rows: 2.5M, " + keys,
                 fmt::format("[{{at: 1s, kill: 'rows.shard[0].node[1]', disk_lost: true, for: "
                             "1s}}, {{at: {}s, kill: 'rows.shard[0].node[0]'}}]",
                             seconds),
                 "60s")
          .failed("write");
    };
    EXPECT_GT(failed_if_primary_dies_at(21), 125 * 37) << keys;
    EXPECT_LT(failed_if_primary_dies_at(29), 125 * 8) << keys;
  }
}

TEST(DataSize, AnUnfinishedCopyTellsItsTimeAndHardlyDelaysUsers) {
  const Outcome outcome =
      large_database("rows: 1G, replicas: 2",
                     "[{at: 1s, kill: 'rows.shard[0].node[1]', disk_lost: true, for: 1s}]",
                     "20s");
  EXPECT_THAT(outcome.result.warnings(), Contains(HasSubstr("new copy of 1TB")));
  EXPECT_NEAR(
      outcome.result.components.back().moves.at(0).streams.at(0).copy_seconds() / 3600, 2.3, 0.05);
  EXPECT_LT(outcome.max_ms("write"), 10);
}

TEST(DataSize, ALogThatOutrunsItsLineIsAnOverload) {
  const Outcome outcome = run(R"(
regions: {home: {}, far: {}}
links: [{between: [home, far], latency: 50ms, bandwidth: 10MB/s}]
components:
  users: {kind: clients, region: home, arrivals: {constant: 100/s}, bytes: 200kB, calls: rows.write}
  rows: {kind: sql, regions: {home: 1, far: 1}}
run: {duration: 60s}
)");
  EXPECT_NEAR(lag_seconds(outcome), 30, 4);
  EXPECT_FALSE(outcome.result.overloads.empty());
}

}  // namespace
}  // namespace napkin::components
