#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;

/// Measures from 70 s on. A request makes 21 calls, with 17 ms of work in all.
Outcome two_coasts(const std::string& keys, const std::string& event) {
  return run(fmt::format(R"(
regions: {{east: {{}}, west: {{}}, witness: {{}}}}
links: [{{between: [east, west], latency: 30ms}}]
components:
  users: {{kind: clients, region: east, arrivals: {{constant: 10/s}}, calls: web.push, timeout: 5s}}
  web:
    kind: service
    region: east
    on:
      push: [{{work: 5ms}}, {{repeat: 20, steps: [{{call: mysql.read}}]}}, {{call: mysql.write}}]
  mysql: {{kind: sql, regions: {{west: 2, east: 2}}, primary: east, read: 500us, write: 2ms, {}}}
run: {{duration: 75s, warm_up: 70s}}
timeline: [{{at: 10s, {}}}]
)",
                         keys,
                         event));
}

constexpr double kLocalRequestMs = 17 + 22 * kHop;
constexpr double kRemoteRequestMs = 17 + kHop + 21 * 60;
const char* const kCoastsPartition = "partition: [east, west], for: 43s";

TEST(SqlInRegions, MovesItsPrimaryToTheMajorityOfTheControlGroup) {
  const Outcome outcome =
      two_coasts("control: {east: 1, west: 2}, fail_over_after: 10s", kCoastsPartition);
  EXPECT_NEAR(outcome.mean_ms("push"), kRemoteRequestMs, 1);
  // The old primary serves 10/s until its lease of 10 s ends.
  EXPECT_NEAR(outcome.value("lost(mysql)"), 100, 10);
  EXPECT_THAT(outcome.result.warnings(), Contains(HasSubstr("has moved from east to west")));
}

TEST(SqlInRegions, KeepsItsPrimaryInItsRegionIfTheRuleSaysSo) {
  const Outcome outcome =
      two_coasts("control: {east: 1, west: 2}, promote: same_region", kCoastsPartition);
  EXPECT_NEAR(outcome.mean_ms("push"), kLocalRequestMs, 0.1);
  EXPECT_EQ(outcome.value("lost(mysql)"), 0);
  EXPECT_EQ(outcome.decisions(DecisionType::kNotPromoted), 1);
}

TEST(SqlInRegions, PromotesAReplicaOfTheSameRegion) {
  const Outcome outcome = two_coasts("promote: same_region", "kill: mysql.primary");
  EXPECT_EQ(outcome.decisions(DecisionType::kPromoted), 1);
  EXPECT_NEAR(outcome.mean_ms("push"), kLocalRequestMs, 0.1);
}

TEST(SqlInRegions, IgnoresAPartitionIfTheMajorityIsWithThePrimary) {
  const Outcome outcome = two_coasts("control: {east: 3, west: 2}", kCoastsPartition);
  EXPECT_EQ(outcome.decisions(DecisionType::kPromoted), 0);
  EXPECT_NEAR(outcome.mean_ms("push"), kLocalRequestMs, 0.1);
}

TEST(SqlInRegions, LosesTheControlHostsOfALostRegion) {
  EXPECT_EQ(two_coasts("control: {east: 1, west: 2}", "kill: west").completed("push"), 0);
  EXPECT_EQ(two_coasts("control: {east: 1, west: 1, witness: 1}", "kill: west").failed("push"), 0);
}

TEST(SqlInRegions, ReadsFromTheReplicaInTheRegionOfTheCaller) {
  const Outcome outcome = run(R"(
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 30ms}]
components:
  readers: {kind: clients, region: west, arrivals: {constant: 10/s}, calls: rows.read}
  writers: {kind: clients, region: west, arrivals: {constant: 10/s}, calls: rows.write}
  rows: {kind: sql, regions: {east: 2, west: 1}, read_from: replicas, read: 1ms, write: 1ms}
run: {duration: 5s}
)");
  EXPECT_NEAR(outcome.mean_ms("read"), kHop + 1, 0.1);
  EXPECT_NEAR(outcome.mean_ms("write"), 60 + 1, 0.1);
}

std::string database_with(const std::string& keys) {
  return "regions: {east: {}, west: {}}\ncomponents:\n  rows: {kind: sql, " + keys + "}\n";
}

TEST(SqlInRegions, SaysThatAListMakesIndependentDatabases) {
  EXPECT_THAT(warnings_about(database_with("regions: [east, west]")),
              HasSubstr("2 independent databases"));
  EXPECT_EQ(warnings_about(database_with("regions: {east: 1, west: 1}")), "");
  EXPECT_THAT(warnings_about(database_with("regions: {east: 2, west: 2}, replicas: 2")),
              HasSubstr("replicas has no effect"));
}

TEST(SqlInRegions, ReportsRolesThatCannotExist) {
  const std::pair<const char*, const char*> cases[] = {
      {"regions: [east, west], primary: east", "needs one database in several regions"},
      {"replicas: 2, promote: same_region", "needs one database in several regions"},
      {"regions: {east: 2, west: 0}, primary: west", "has no server in \"west\""},
      {"regions: {east: 2}, control: {north: 3}", "unknown region \"north\""},
      {"regions: {east: 2}, control: {east: 0}", "expected 1 to 9 hosts"},
      {"regions: {east: 3}, replication: raft, promote: same_region", "with raft"},
      {"regions: {east: 1}, promote: same_region", "no replica is promoted"}};
  for (const auto& [keys, message] : cases) {
    EXPECT_THAT(mistakes_in(database_with(keys)), HasSubstr(message)) << keys;
  }
}

}  // namespace
}  // namespace napkin::components
