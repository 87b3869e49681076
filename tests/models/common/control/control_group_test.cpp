// The control group of a database: three hosts that agree on the primaries, and survive the loss of
// one of them.
#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// 100 writes a second, and a heartbeat each 50 ms.
Outcome write_to(const std::string& timeline) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: db.write, timeout: 200ms}
  db:
    kind: sql
    replicas: 3
    replication: semi_sync
    acknowledge_timeout: 100s
    write: 1ms
    apply: 1ms
    fail_over_after: 1s
run: {duration: 20s}
timeline: [)" +
             timeline + "]\n");
}

std::int64_t failed_requests(const Outcome& outcome, Duration from, Duration to) {
  return outcome.operation("write").failures.total(from, to);
}

TEST(ControlGroup, TheLossOfOneHostIsNotNoticed) {
  for (const char* const fault : {"kill: {}",
                                  "kill: {}, power_fails: true",
                                  "kill: {}, disk_lost: true",
                                  "pause: {}",
                                  "isolate: {}"}) {
    for (const char* const host : {"db.control.leader", "\"db.control[0]\"", "\"db.control[1]\""}) {
      const std::string event = fmt::format(fmt::runtime(fault), host);
      const Outcome outcome = write_to("{at: 5.005s, for: 5s, " + event + "}");
      EXPECT_EQ(outcome.failed("write"), 0) << event;
      EXPECT_THAT(outcome.instance("db.shard[0].node[0]").notes, IsEmpty()) << event;
    }
  }
}

TEST(ControlGroup, ReplacesAPrimaryWithTwoOfItsHosts) {
  for (const char* const fault : {"kill", "pause", "isolate"}) {
    const Outcome outcome =
        write_to("{at: 2s, " + std::string(fault) +
                 ": db.control.leader}, {at: 5.005s, kill: \"db.shard[0].primary\"}");
    // Writes resume after the lease, and at most 1.1 * fail_over_after + 0.2 s after the fault.
    EXPECT_GE(outcome.failed("write"), 95) << fault;
    EXPECT_LE(outcome.failed("write"), 130) << fault;
    EXPECT_EQ(outcome.value("lost(db)"), 0) << fault;
  }
}

TEST(ControlGroup, AHostThatLostItsDiskBecomesAMemberAgain) {
  // If one of the first two did not return, the third loss would end the group.
  const Outcome outcome = write_to(R"({at: 2s, kill: "db.control[0]", disk_lost: true, for: 1s},
      {at: 4s, kill: "db.control[1]", disk_lost: true, for: 1s},
      {at: 6s, kill: "db.control[2]", disk_lost: true, for: 1s},
      {at: 8s, kill: "db.control[0]", disk_lost: true, for: 1s},
      {at: 10.005s, kill: "db.shard[0].primary"})");
  EXPECT_EQ(failed_requests(outcome, 0s, 10s), 0);
  EXPECT_LE(outcome.failed("write"), 130);
  EXPECT_EQ(outcome.value("lost(db)"), 0);
}

TEST(ControlGroup, WithoutAMajorityThePrimariesStopWhenTheirLeasesEnd) {
  const Outcome outcome = write_to(R"({at: 5.005s, kill: "db.control[0]", for: 5s},
                  {at: 5.005s, kill: "db.control[1]", for: 5s})");
  EXPECT_LE(failed_requests(outcome, 0s, 6s), 5);
  EXPECT_EQ(failed_requests(outcome, 6s, 10s), 400);
  EXPECT_EQ(failed_requests(outcome, 11s, 20s), 0);
  EXPECT_THAT(outcome.instance("db.shard[0].node[0]").notes, IsEmpty());
}

// Members would not follow a group that counts its terms from the start again.
TEST(ControlGroup, KnowsItsDecisionsAfterAPowerFailure) {
  const Outcome outcome = write_to(R"({at: 3.005s, kill: "db.shard[0].primary", for: 1s},
                  {at: 8s, kill: db.control, power_fails: true, for: 100ms},
                  {at: 12.005s, kill: "db.shard[0].primary"})");
  EXPECT_EQ(failed_requests(outcome, 14s, 20s), 0);
  EXPECT_EQ(outcome.value("lost(db)"), 0);
  EXPECT_THAT(outcome.result.warnings(), IsEmpty());
}

TEST(ControlGroup, SaysThatItHasLostItsLog) {
  const Outcome outcome = write_to("{at: 5s, kill: db.control, disk_lost: true, for: 1s}");
  EXPECT_THAT(outcome.result.warnings(), testing::Contains(HasSubstr("only 0 of the 3 hosts")));
}

}  // namespace
}  // namespace napkin::components
