// Protection of the store behind a cache: leases, early renewal, jitter, cached nulls.
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

std::int64_t reads(const Outcome& outcome) {
  return outcome.arrived_at("db.shard[0].node[0]", "read");
}

/// A thousand readers a second of one page, which expires each second. The store needs 100 ms.
Outcome front_page(const std::string& keys) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: cache.get, users: 1}
  cache: {kind: cache, warm: empty, ttl: 1s, behind: {call: db.read}, )" +
             keys + R"(}
  db: {kind: sql, cores: 1k, read: 100ms}
run: {duration: 10s}
)");
}

TEST(CacheProtection, WithoutALeaseEveryReaderWhoMissesReadsTheStore) {
  // The page expires nine times in ten seconds, and 100 readers follow the first until it is back.
  EXPECT_EQ(reads(front_page("")), 9 * (1 + 100));
}

TEST(CacheProtection, WithALeaseOneReaderDoes) {
  const Outcome outcome = front_page("lease: 5s");
  EXPECT_EQ(reads(outcome), 10);
  EXPECT_EQ(outcome.failed("get"), 0);
  EXPECT_NEAR(outcome.max_ms("get"), 101, 0.5) << "no reader waits longer than the store takes";
}

TEST(CacheProtection, AnEarlyRenewalLetsNobodyWait) {
  const Outcome outcome = front_page("lease: 5s, renew_early: true");
  EXPECT_NEAR(static_cast<double>(reads(outcome)), 15, 5) << "each renewal is some 0.4 s early";
  const Histogram& latency = outcome.operation("get").latency;
  EXPECT_EQ(latency.count() - latency.count_at_or_below(1'000'000), 101) << "only at the start";
}

TEST(CacheProtection, AnExpiredLeaseGoesToAReaderWhoStillWaits) {
  // The first load fails. The reads give up after 1s, long before its lease ends at about 5s.
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {every: 100ms}, key: 1, calls: web.view}
  web:
    kind: service
    on:
      view:
        - call: cache.get
          not_found: [{branch: [{when: now < 1s, steps: [{fail: unavailable}]}, {steps: [{call: cache.put}]}]}]
  cache: {kind: cache, warm: empty, lease: 5s}
run: {duration: 20s}
)");
  EXPECT_GE(outcome.completed("view"), 150);  // all from then on
}

TEST(CacheProtection, TheNextReaderGetsTheLeaseOfOneWhoIsGone) {
  // No reader puts a value, so each reader blocks the others until its lease ends.
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: cache.get, users: 1, timeout: 100s}
  cache: {kind: cache, warm: empty, lease: 500ms}
run: {duration: 10s}
)");
  EXPECT_EQ(outcome.completed("get"), 20);
}

TEST(CacheProtection, ALeaseKeepsOutAValueThatWasReadBeforeItChanged) {
  // The store has the value 0. While it is on its way to the cache, it becomes 1.
  const auto outdated = [](const std::string& keys) {
    return run(R"(
components:
  user: {kind: clients, arrivals: {every: 10s}, calls: api.go, users: 1}
  api:
    kind: service
    on:
      go:
        - parallel:
            - {call: cache.get}
            - steps: [{wait: 50ms}, {call: db.add, value: 1}, {call: cache.delete}]
        - {call: cache.get, as: found}
        - branch: [{when: found < 1, steps: [{fail: unavailable}]}, {steps: []}]
      read: [{call: db.read, as: found}, {wait: 100ms}, {return: ok, value: found}]
  cache: {kind: cache, warm: empty, behind: {call: api.read}, )" +
               keys + R"(}
  db: {kind: counters, by: value}
run: {duration: 12s}
)")
        .failed("go");
  };
  EXPECT_EQ(outdated(""), 1);
  EXPECT_EQ(outdated("lease: 1s"), 0);
}

TEST(CacheProtection, CachedNullsAnswerForTheStore) {
  const auto questions = [](const std::string& keys) {
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: cache.get, users: 1}
  cache: {kind: cache, warm: empty, ttl: 1h, behind: {call: names.contains}, )" +
                                keys + R"(}
  names: {kind: members}
run: {duration: 10s}
expect: ["rate(names.contains) < 1/s"]
)");
    return *outcome.result.expectations.at(0).value;
  };
  EXPECT_NEAR(questions(""), 100, 0.2);
  EXPECT_NEAR(questions("missing_ttl: 2s"), 0.5, 0.01);
}

TEST(CacheProtection, JitterSpreadsTheExpiryOfWhatWasStoredTogether) {
  // All 1,000 objects are read in the first second, then each is asked for 10 times a second.
  const auto largest_second = [](const std::string& keys) {
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10k/s}, calls: cache.get, users: 1000}
  cache: {kind: cache, warm: empty, ttl: 10s, behind: {call: db.read}, )" +
                                keys + R"(}
  db: {kind: sql, cores: 100, read: 1ms}
run: {duration: 25s}
expect: ["max_throughput(db.read, 5s..25s) < 1/s"]
)");
    return *outcome.result.expectations.at(0).value;
  };
  EXPECT_GT(largest_second(""), 950);
  EXPECT_LT(largest_second("ttl_jitter: 50%"), 200);
}

TEST(CacheProtection, AStaleObjectIsBetterThanWaitingOrAFailure) {
  const Outcome outcome = front_page("lease: 5s, stale_for: 1h");
  EXPECT_EQ(reads(outcome), 10);
  const Histogram& latency = outcome.operation("get").latency;
  EXPECT_EQ(latency.count() - latency.count_at_or_below(1'000'000), 100 + 9)
      << "all readers wait at the start, and later only the one who reads the store";
  const auto failures = [](const std::string& keys) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: cache.get, users: 1}
  cache: {kind: cache, warm: empty, ttl: 1s, behind: {call: db.read}, )" +
               keys + R"(}
  db: {kind: sql}
run: {duration: 10s}
timeline: [{at: 5s, kill: db}]
)")
        .failed("get");
  };
  EXPECT_GT(failures("copies: 1"), 300);
  EXPECT_EQ(failures("stale_for: 1h"), 0);
}

TEST(CacheProtection, KeysThatNeedEachOtherAreToldSo) {
  const auto mistakes = [](const std::string& keys) {
    return mistakes_in("components:\n  db: {kind: sql}\n  cache: {kind: cache, " + keys + "}\n");
  };
  EXPECT_THAT(mistakes("missing_ttl: 5s"), HasSubstr("add behind"));
  EXPECT_THAT(mistakes("renew_early: true"), HasSubstr("add behind: {call: rows.read}"));
  EXPECT_THAT(mistakes("renew_early: true, behind: {call: db.read}"), HasSubstr("add ttl"));
  EXPECT_THAT(mistakes("stale_for: 10s"), HasSubstr("add a lease"));
  EXPECT_THAT(mistakes("ttl_jitter: 10%"), HasSubstr("add ttl"));
  EXPECT_THAT(mistakes("capacity: 10, memory: 1GB"), HasSubstr("remove capacity or memory"));
  EXPECT_THAT(mistakes("behind: {call: db.read, write_back: 1s}"), HasSubstr("add write"));
}

}  // namespace
}  // namespace napkin::components
