// `lost` counts only changes whose acknowledgement reached the caller.
#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

struct Writes {
  std::string store;
  std::string call = "write";
  std::string timeline{};
  std::string timeout = "1s";
  std::string region = "east";  ///< of the users; the store is in the east
};

Outcome outcome_of(const Writes& writes) {
  return run(fmt::format(R"(
regions: {{east: {{}}, west: {{}}}}
components:
  users: {{kind: clients, region: {}, arrivals: {{constant: 20/s}}, calls: db.{}, timeout: {}}}
  db: {{region: east, {}}}
run: {{duration: 30s}}
timeline: [{}]
)",
                         writes.region,
                         writes.call,
                         writes.timeout,
                         writes.store,
                         writes.timeline));
}

const std::string kUnfenced = "kind: sql, like: redis_sentinel, fail_over_after: 3s";
const std::string kPrimaryHangs = R"({at: 10.01s, pause: "db.shard[0].primary", for: 10s},
                                     {at: 18s, set: users.rate_factor, to: 0})";

// Real Redis lost no write in this drill.
TEST(UnheardReplies, AreNoLostWritesAndNoSplitBrain) {
  for (const char* const region : {"east", "west"}) {
    const Outcome outcome =
        outcome_of({.store = kUnfenced, .timeline = kPrimaryHangs, .region = region});
    EXPECT_GT(outcome.failed("write"), 40) << region;
    EXPECT_EQ(outcome.value("lost(db)"), 0) << region;
    for (const InstanceResult& instance : outcome.component("db").instances) {
      EXPECT_THAT(instance.notes, Not(Contains(HasSubstr("split brain")))) << region;
    }
  }
}

TEST(UnheardReplies, LeaveThoseThatAPatientCallerHears) {
  // The primary gets the writes of 8 s. With a timeout of 9 s, those of the first second are no
  // longer awaited when it answers.
  const auto lost_with = [](const std::string& timeout, const std::string& region) {
    return outcome_of({.store = kUnfenced,
                       .timeline = kPrimaryHangs,
                       .timeout = timeout,
                       .region = region})
        .value("lost(db)");
  };
  for (const char* const region : {"east", "west"}) {
    EXPECT_NEAR(lost_with("20s", region), 20 * 8, 2) << region;
    EXPECT_NEAR(lost_with("9s", region), 20 * 7, 2) << region;
  }
}

TEST(UnheardReplies, IncludeThoseThatTheNetworkDrops) {
  // The primary has 20 writes in progress when it is cut off, and acknowledges them afterwards.
  for (const char* const region : {"east", "west"}) {
    const Outcome outcome =
        outcome_of({.store = kUnfenced + ", cores: 100, write: 1s",
                    .timeline = R"({at: 10.02s, isolate: "db.shard[0].primary", for: 10s})",
                    .timeout = "5s",
                    .region = region});
    EXPECT_EQ(outcome.value("lost(db)"), 0) << region;
  }
}

TEST(UnheardReplies, IncludeThoseThatComeTooLateFromAnotherRegion) {
  // Each write is acknowledged while its caller waits, but the way back takes too long.
  const auto lost_with = [](const std::string& timeout) {
    return outcome_of({.store = "kind: sql, replicas: 1",
                       .timeline = R"({at: 1s, slow_link: db, by: 2s},
                                      {at: 0s, pause: users, for: 1100ms},
                                      {at: 25s, kill: db, disk_lost: true})",
                       .timeout = timeout,
                       .region = "west"})
        .value("lost(db)");
  };
  EXPECT_EQ(lost_with("1s"), 0);
  EXPECT_GT(lost_with("10s"), 400);
}

TEST(UnheardReplies, AreNoLostMessagesOfAQueue) {
  const auto lost_with = [](const std::string& timeout) {
    return outcome_of({.store = "kind: queue, brokers: 3, replicas: 3, acknowledge: leader, "
                                "fail_over_after: 1s, publish: 0s",
                       .call = "publish",
                       .timeline = R"({at: 10.01s, slow_link: "db[0]", by: 3s, for: 5s})",
                       .timeout = timeout})
        .value("lost(db)");
  };
  EXPECT_EQ(lost_with("1s"), 0);
  EXPECT_GT(lost_with("10s"), 0);
}

}  // namespace
}  // namespace napkin::components
