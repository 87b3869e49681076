#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;

/// 10 writes a second. The rows have 1 GB, which a hard disk writes in about 11 s.
Outcome run_with(const std::string& keys, const std::string& timeline) {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 10/s}}, users: 10M, timeout: 1s, calls: db.write}}
  db: {{kind: sql, rows: 10M, row_bytes: 100B, disk: hard_disk, write: 1ms, apply: 1ms, {}}}
run: {{duration: 100s}}
timeline: [{}]
)",
                         keys,
                         timeline));
}

TEST(Backup, RestoringLosesTheWritesSinceTheLastOne) {
  const Outcome outcome = run_with("backup: {every: 30s}", "{at: 80.005s, do: db.restore}");
  // The second backup begins at 60 s, and its last part is sent 20 s later.
  const double lost = outcome.value("lost(db)");
  EXPECT_GT(lost, 10 * 20 - 15);
  EXPECT_LT(lost, 10 * 50 + 5);
  EXPECT_NEAR(outcome.value("restore_time(db)"), 11e9, 1e9);
  EXPECT_NEAR(static_cast<double>(outcome.failed("write")), 110, 12);
}

TEST(Backup, TheFirstOneHasTheRowsOfTheStart) {
  const Outcome outcome = run_with("backup: {every: 1h}", "{at: 50.005s, do: db.restore}");
  EXPECT_NEAR(outcome.value("lost(db)"), 500, 3);
}

TEST(Backup, BringsBackTheRowsAfterTheLossOfTheDisk) {
  const std::string backup = "backup: {every: 30s}";
  const std::string loss = "{at: 60.005s, kill: db, disk_lost: true, for: 1s}";
  EXPECT_NEAR(
      run_with(backup, loss).value("lost(db)"), 10e6 + 600, 3);  // with the rows of the start
  const Outcome restored = run_with(backup, loss + ", {at: 61.01s, do: db.restore}");
  EXPECT_LT(restored.value("lost(db)"), 310);
  EXPECT_GT(restored.value("lost(db)"), 50);
}

TEST(Backup, ReplicasGetTheSameRows) {
  const Outcome outcome = run_with("replicas: 3, replication: semi_sync, backup: {every: 30s}",
                                   "{at: 70.005s, do: db.restore}");
  EXPECT_GT(outcome.value("lost(db)"), 100);
  EXPECT_NEAR(outcome.value("restore_time(db)"), 12e9, 2e9);
  EXPECT_EQ(outcome.operation("write").failures.total(85s, 100s), 0);
  EXPECT_LT(outcome.value("lag(db)"), 1e9);
}

// The price of an article is 7. It is changed after the backup.
TEST(Backup, ReadersSeeTheOldRows) {
  const Outcome outcome = run(R"(
components:
  clerks: {kind: clients, arrivals: {constant: 1/s}, calls: shop.change}
  users: {kind: clients, arrivals: {constant: 10/s}, calls: shop.read_price}
  shop:
    kind: service
    on:
      change: [{call: prices.write, key: 1, value: 9}]
      read_price:
        - {call: prices.read, key: 1, as: price}
        - branch:
            - {when: price == 7, steps: [{return: ok}]}
            - {steps: [{fail: unavailable}]}
  prices: {kind: sql, tables: {prices: {rows: 10, start: 7}}, replicas: 2, backup: {every: 1h}}
run: {duration: 30s}
timeline:
  - {at: 10s, set: clerks.rate_factor, to: 0}
  - {at: 20.005s, do: prices.restore}
)");
  EXPECT_NEAR(static_cast<double>(outcome.failed("read_price")), 190, 5);
}

// The new primary has no commands from before the backup, and writes come before its replicas have
// reported their positions.
TEST(Backup, IsFollowedByWritesAtOnce) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 5k/s}, users: 1k, timeout: 100ms, calls: db.write}
  db: {kind: sql, rows: 1k, replicas: 3, cores: 8, fail_over_after: 200ms, write: 100us,
       apply: 10us, backup: {every: 1s}}
run: {duration: 3s}
timeline: [{at: 2.005s, do: db.restore}]
)");
  EXPECT_EQ(outcome.operation("write").failures.total(2500ms, 3s), 0);
  EXPECT_LT(outcome.value("lag(db)"), 10e6);
}

TEST(Backup, IsRestoredAlthoughAServerIsCutOffOrCrashesMeanwhile) {
  for (const char* const fault :
       {"isolate: \"db.shard[0].node[1]\"", "kill: \"db.shard[0].node[0]\""}) {
    const Outcome outcome =
        run_with("replicas: 3, fail_over_after: 1s, backup: {every: 30s}",
                 fmt::format("{{at: 60.005s, do: db.restore}}, {{at: 64s, {}, for: 2s}}", fault));
    EXPECT_EQ(outcome.operation("write").failures.total(85s, 100s), 0) << fault;
    EXPECT_GT(outcome.value("lost(db)"), 50) << fault;
    EXPECT_LT(outcome.value("lag(db)"), 1e9) << fault;
  }
}

TEST(Backup, SaysThatThereIsNone) {
  EXPECT_THAT(run_with("cores: 4", "{at: 70s, do: db.restore}").result.warnings(),
              Contains(HasSubstr("add backup: {every: 1d} to db")));
}

}  // namespace
}  // namespace napkin::components
