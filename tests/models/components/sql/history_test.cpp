// The guarantees of each setting of a relational database for reads and writes of one row.
#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// Ten rows are read and written all the time.
Outcome use_ten_rows(const std::string& keys, const std::string& timeline = "[]") {
  return run(fmt::format(R"(
components:
  users:
    kind: clients
    arrivals: {{poisson: 200/s}}
    requests: [{{call: db.read, share: 60%}}, {{call: db.write, share: 40%}}]
    users: 10
    timeout: 200ms
  db: {{kind: sql, read: 1ms, write: 1ms, apply: 1ms, fail_over_after: 1s, {}}}
run: {{duration: 8s}}
expect: [violations(db) == 0]
timeline: {}
)",
                         keys,
                         timeline));
}

/// Rows that break a promise of the database.
double broken_rows(const std::string& keys, const std::string& timeline = "[]") {
  return use_ten_rows(keys, timeline).value("violations(db)");
}

const char* const kFailOver = R"([{at: 3.001s, kill: "db.shard[0].primary", for: 3s}])";

TEST(SqlHistory, APrimaryIsLinearizable) {
  EXPECT_EQ(broken_rows("replicas: 1"), 0);
  EXPECT_EQ(broken_rows("replicas: 3, shards: 2"), 0);
  EXPECT_EQ(broken_rows("replicas: 1", R"([{at: 3s, kill: "db.shard[0].node[0]", for: 1s}])"), 0);
}

TEST(SqlHistory, OnlyReplicationBeforeTheReplyKeepsThePromiseInAFailOver) {
  EXPECT_EQ(broken_rows("replicas: 2, replication: semi_sync", kFailOver), 0);
  // The primary acknowledges writes for a second that the replica never gets.
  EXPECT_GT(broken_rows("replicas: 2, replication: async", R"([
    {at: 2s, partition: ["db.shard[0].node[0]", "db.shard[0].node[1]"], for: 4s},
    {at: 3.001s, kill: "db.shard[0].node[0]", for: 3s}])"),
            0);
}

// Clients reach the old primary, but its replica and the control group do not. Its writes are never
// confirmed.
TEST(SqlHistory, AReadReturnsNoWriteThatTheReplicasDoNotHave) {
  for (const char* const mode : {"semi_sync", "sync"}) {
    EXPECT_EQ(
        broken_rows(fmt::format("replicas: 2, acknowledge_timeout: 100s, replication: {}", mode),
                    R"([
    {at: 2s, partition: ["db.shard[0].node[0]", "db.shard[0].node[1]"], for: 4s},
    {at: 2s, partition: ["db.shard[0].node[0]", db.control], for: 4s}])"),
        0)
        << mode;
  }
}

TEST(SqlHistory, ReplicasPromiseNothing) {
  const Outcome outcome = use_ten_rows("replicas: 2, read_from: replicas");
  EXPECT_FALSE(outcome.has_value("violations(db)"));
  EXPECT_EQ(outcome.result.expectations.at(0).verdict, Verdict::kInconclusive);
  EXPECT_TRUE(outcome.result.expectations.at(0).reason.contains("write read_from: primary"));
}

}  // namespace
}  // namespace napkin::components
