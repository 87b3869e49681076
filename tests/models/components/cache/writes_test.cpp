// Puts that reach the store, sizes in bytes, and servers that are added.
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// A writer who changes one key ten times a second, and a reader of it.
Outcome with_writer(const std::string& behind,
                    const std::string& timeline = "[]",
                    const std::string& put = "put") {
  return run(R"(
components:
  writer: {kind: clients, arrivals: {constant: 10/s}, calls: cache.)" +
             put + R"(, users: 1}
  cache: {kind: cache, warm: empty, behind: {call: db.read, write: db.write, )" +
             behind + R"(}}
  db: {kind: sql, read: 5ms, write: 20ms}
run: {duration: 10.05s}
timeline: )" +
             timeline + "\n");
}

std::int64_t writes(const Outcome& outcome) {
  return outcome.arrived_at("db.shard[0].node[0]", "write");
}

TEST(CacheWrites, WriteThroughWaitsForTheStore) {
  const Outcome outcome = with_writer("timeout: 1s");
  EXPECT_EQ(writes(outcome), outcome.completed("put"));
  EXPECT_GT(outcome.min_ms("put"), 20);
  EXPECT_EQ(outcome.value("cache[0]", "objects"), 1);
}

TEST(CacheWrites, AValueThatTheStoreDoesNotHaveIsNotKept) {
  const Outcome outcome = with_writer("timeout: 1s", "[{at: 5s, kill: db}]");
  EXPECT_EQ(outcome.failed("put", "unavailable"), outcome.failed("put"));
  EXPECT_GT(outcome.failed("put"), 0);
  EXPECT_EQ(outcome.value("cache[0]", "objects"), 0);
}

TEST(CacheWrites, WriteBackRepliesAtOnceAndJoinsWrites) {
  const Outcome outcome = with_writer("write_back: 1s");
  EXPECT_LT(outcome.max_ms("put"), 1);
  EXPECT_NEAR(static_cast<double>(writes(outcome)), 9, 1) << "one a second";
  EXPECT_FALSE(outcome.has_value("lost(cache)"));
}

TEST(CacheWrites, ACrashLosesWhatIsNotWrittenBack) {
  const Outcome outcome =
      with_writer("write_back: 1s", "[{at: 5.5s, kill: \"cache[0]\", for: 100ms}]");
  EXPECT_EQ(outcome.value("lost(cache)"), 1);
}

TEST(CacheWrites, AStoreThatWasDownGetsTheNewestValueLater) {
  const Outcome outcome = run(R"(
components:
  writer: {kind: clients, arrivals: {constant: 10/s}, calls: cache.put, users: 10}
  cache: {kind: cache, warm: empty, behind: {call: db.read, write: db.write, write_back: 500ms}}
  db: {kind: sql, write: 1ms}
run: {duration: 20s}
timeline: [{at: 5s, kill: db, for: 5s}]
expect: ["rate(db.write, 12s..20s) > 5/s"]
)");
  EXPECT_EQ(outcome.failed("put"), 0);
  EXPECT_EQ(outcome.result.expectations.at(0).verdict, Verdict::kMet);
}

TEST(CacheWrites, MemoryInBytesHoldsAsManyObjectsAsFit) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: cdn.get, users: 100}
  cdn: {kind: cache, warm: empty, memory: 100MB, transfer_price: $0.02, behind: {call: origin.get, timeout: 9s}}
  origin: {kind: service, bandwidth: 1Tbps, on: {get: [{return: ok, bytes: 10MB}]}}
run: {duration: 10s}
)");
  EXPECT_EQ(outcome.value("cdn[0]", "objects"), 10);
  // Each of the replies has 0.01 GB.
  EXPECT_NEAR(outcome.value("cost(cdn)"), 1000 * 0.01 * 0.02, 0.01);
}

TEST(CacheWrites, ANewServerTakesOnlyItsShareOfTheKeysOnARing) {
  const auto moved = [](const std::string& method) {
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10k/s}, calls: cache.get, users: 1000}
  cache: {kind: cache, warm: empty, replicas: 5, behind: {call: db.read}, shard_by: )" +
                                method + R"(}
  db: {kind: sql, cores: 100, read: 1ms}
run: {duration: 10s}
timeline: [{at: 5s, add: {to: cache, replicas: 1}}]
expect: ["completed(db.read, 5s..10s) < 1"]
)");
    return *outcome.result.expectations.at(0).value;
  };
  EXPECT_NEAR(moved("ring"), 1000.0 / 6, 50);
  EXPECT_NEAR(moved("modulo"), 1000 * 5.0 / 6, 50);
}

/// A hundred objects on four servers, one of which dies and comes back without its memory.
std::int64_t reads_with_copies(int copies) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: cache.get, users: 100}
  cache: {kind: cache, warm: empty, replicas: 4, behind: {call: db.read}, copies: )" +
             std::to_string(copies) + R"(}
  db: {kind: sql, read: 1ms}
run: {duration: 20s}
timeline: [{at: 10s, kill: "cache[1]", for: 2s}]
)")
      .arrived_at("db.shard[0].node[0]", "read");
}

TEST(CacheCopies, OutliveTheServer) {
  EXPECT_GT(reads_with_copies(1), 120) << "its keys are read again: at once, and when it is back";
  EXPECT_EQ(reads_with_copies(2), 100);
}

TEST(CacheCopies, ShareTheReadsOfAPopularObject) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: cache.get, users: 1}
  cache: {kind: cache, warm: empty, replicas: 4, copies: 4, behind: {call: db.read}}
  db: {kind: sql}
run: {duration: 10s}
)");
  for (const char* const server : {"cache[0]", "cache[1]", "cache[2]", "cache[3]"}) {
    EXPECT_NEAR(static_cast<double>(outcome.arrived_at(server, "get")), 2500, 150) << server;
  }
  EXPECT_GT(outcome.value("hit_ratio(cache)"), 0.999);
}

TEST(CacheCopies, HaveWhatWasPutLast) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.go}
  api:
    kind: service
    on:
      go:
        - {call: cache.put, value: user}
        - {wait: 2ms}
        - {call: cache.get, as: found}
        - branch: [{when: found != user, steps: [{fail: unavailable}]}, {steps: []}]
        - {call: cache.delete}
        - {wait: 2ms}
        - {call: cache.get, on: {ok: [{fail: unavailable}]}}
  cache: {kind: cache, warm: empty, replicas: 3, copies: 3}
run: {duration: 20s}
)");
  EXPECT_EQ(outcome.failed("go"), 0);
}

TEST(Cache, IsWarmFromTheStart) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: cache.get, users: 100}
  cache: {kind: cache, replicas: 2, ttl: 100s, warm: {objects: 100}, behind: {call: db.read}}
  db: {kind: sql}
run: {duration: 10s}
)");
  // A tenth of the objects are 90 s old or more.
  EXPECT_NEAR(static_cast<double>(outcome.arrived_at("db.shard[0].node[0]", "read")), 10, 7);
}

}  // namespace
}  // namespace napkin::components
