#include "sim/compile/region_spread.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

/// One store over two regions, 30 ms apart.
Outcome in_two_regions(const std::string& keys, const std::string& timeline = "[]") {
  return run(R"(
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 30ms}]
components:
  west_users:
    kind: clients
    region: west
    arrivals: {constant: 200/s}
    requests: [{call: kv.put, as: put_west, share: 50%}, {call: kv.get, as: get_west, share: 50%}]
  east_users:
    kind: clients
    region: east
    arrivals: {constant: 100/s}
    retry: {retries: 2, backoff: immediate, jitter: none}
    requests: [{call: kv.get, as: get_east}]
  kv: {kind: key_value, read: 1ms, write: 1ms, )" +
             keys + R"(}
run: {duration: 20s}
timeline: )" +
             timeline + "\n");
}

const std::string kTwoCopiesInEach = "regions: [east, west], nodes: 8, n: 4, r: 1, w: 2";

TEST(KeyValueRegions, NodesGoToTheRegionsInTurn) {
  EXPECT_THAT(spread_over({{0, 3}, {1, 1}, {2, 2}}), ElementsAre(0, 1, 2, 0, 2, 0));
  const Outcome outcome = in_two_regions(kTwoCopiesInEach);
  EXPECT_EQ(outcome.component("kv").instances.size(), 8);
  for (int node = 0; node < 8; ++node) {
    const std::string address = "kv[" + std::to_string(node) + "]";
    EXPECT_EQ(outcome.arrived_at(address, "put") > 0, node % 2 == 1) << address;
  }
}

TEST(KeyValueRegions, EachRegionHasItsShareOfTheCopies) {
  // A write waits for two copies. Only if both are near, it never waits for the other region.
  const Outcome near = in_two_regions(kTwoCopiesInEach);
  EXPECT_LT(near.max_ms("put_west"), 5);
  EXPECT_LT(near.max_ms("get_west"), 5);
  const Outcome far = in_two_regions("regions: [east, west], nodes: 8, n: 4, r: 1, w: 3");
  EXPECT_GT(far.min_ms("put_west"), 60);
}

TEST(KeyValueRegions, OneRegionAnswersAloneWhenTheOtherIsLost) {
  for (const char* const fault : {"kill: east, power_fails: false",
                                  "kill: east",
                                  "isolate: east",
                                  "partition: [east, west]"}) {
    SCOPED_TRACE(fault);
    const Outcome outcome =
        in_two_regions(kTwoCopiesInEach, "[{at: 5s, " + std::string(fault) + "}]");
    for (const char* const operation : {"put_west", "get_west"}) {
      EXPECT_EQ(outcome.operation(operation).failures.total(7s, 20s), 0) << operation;
      EXPECT_GT(outcome.operation(operation).completions.total(7s, 19s), 1100) << operation;
    }
  }
}

TEST(KeyValueRegions, CallersWithoutANodeInTheirRegionCallAnotherOne) {
  const Outcome outcome =
      in_two_regions(kTwoCopiesInEach, "[{at: 5s, kill: east, power_fails: false}]");
  EXPECT_EQ(outcome.operation("get_east").failures.total(7s, 20s), 0);
  EXPECT_GT(outcome.max_ms("get_east"), 60);
  const Outcome west_only = in_two_regions("region: west");
  EXPECT_EQ(west_only.failed("get_east"), 0);
  EXPECT_GT(west_only.min_ms("get_east"), 60);
}

TEST(KeyValueRegions, ARegionThatIsBackGetsWhatItMissed) {
  const Outcome outcome = in_two_regions(
      kTwoCopiesInEach + ", hint_rate: 1k/s",
      "[{at: 5s, kill: east, for: 3s}, {at: 15s, set: west_users.rate_factor, to: 0}]");
  EXPECT_EQ(outcome.value("at_risk(kv)"), 0);
  EXPECT_EQ(outcome.value("lost(kv)"), 0);
}

TEST(KeyValueRegions, TheNumberOfNodesInEachRegionCanBeWritten) {
  const Outcome outcome = in_two_regions("regions: {east: 3, west: 1}, n: 2, r: 1, w: 1",
                                         "[{at: 0s, kill: west, power_fails: false}]");
  EXPECT_EQ(outcome.component("kv").instances.size(), 4);
  EXPECT_GT(outcome.min_ms("get_west"), 60);
  const auto mistakes = [](const std::string& regions) {
    return mistakes_in(
        "regions: {east: {}, west: {}}\ncomponents:\n  kv: {kind: key_value, regions: " + regions +
        "}\n");
  };
  EXPECT_THAT(mistakes("{east: many}"), HasSubstr("expected a number of instances"));
  EXPECT_THAT(mistakes("{east: 1001}"), HasSubstr("expected a number of instances"));
  EXPECT_THAT(mistakes("{east: 1, west: 1}"), HasSubstr("n is more than nodes"));
  EXPECT_THAT(mistakes("[east, wets]"), HasSubstr("unknown region \"wets\""));
}

TEST(KeyValueRegions, ALocalQuorumWaitsForMostCopiesOfTheRegion) {
  const std::string six = "regions: [east, west], nodes: 8, copies: {east: 3, west: 3}, ";
  const Outcome near =
      in_two_regions(six + "r: local, w: local", "[{at: 19s, set: west_users.rate_factor, to: 0}]");
  EXPECT_LT(near.max_ms("put_west"), 5);
  EXPECT_LT(near.max_ms("get_west"), 5);
  EXPECT_EQ(near.value("at_risk(kv)"), 0);  // the other region gets all writes, too
  const Outcome all = in_two_regions(six + "r: 4, w: 4");
  EXPECT_GT(all.min_ms("put_west"), 60);
  // If two of the three copies in the region are down, the other copies do not help.
  const std::string kill = R"([{at: 5s, kill: "kv[1]"}, {at: 5s, kill: "kv[3]"}])";
  const std::string few = "regions: {east: 3, west: 3}, copies: {east: 3, west: 3}, ";
  EXPECT_EQ(in_two_regions(few + "r: local, w: local", kill)
                .operation("put_west")
                .completions.total(7s, 19s),
            0);
  EXPECT_GT(
      in_two_regions(few + "r: 4, w: 4", kill).operation("put_west").completions.total(7s, 19s),
      1000);
}

TEST(KeyValueRegions, ARegionWithoutCopiesCoordinates) {
  const Outcome outcome =
      in_two_regions("regions: {east: 3, west: 1}, copies: {east: 3}, r: 1, w: 1");
  EXPECT_GT(outcome.arrived_at("kv[1]", "put"), 1800);
  EXPECT_EQ(outcome.arrived_at("kv[1]", "fetch"), 0);
  EXPECT_GT(outcome.min_ms("get_west"), 60);
}

TEST(KeyValueRegions, AChangeDoesNotGoOnWithoutTheOnlyNodeOfARegion) {
  const Outcome outcome =
      in_two_regions("regions: {east: 3, west: 1}, copies: {east: 2, west: 1}, dead_after: 2s",
                     R"([{at: 5s, kill: "kv[1]"}, {at: 6s, add: {to: kv, nodes: 1}}])");
  EXPECT_THAT(outcome.result.warnings(), ElementsAre(HasSubstr("to kv\" has not ended")));
}

TEST(KeyValueRegions, AnEventForOneNodeHappensInItsRegionOnly) {
  const Outcome outcome = in_two_regions(kTwoCopiesInEach, R"([{at: 5s, kill: "kv[1]"}])");
  EXPECT_THAT(outcome.result.expectations, testing::IsEmpty());  // no event was missed
}

TEST(KeyValueRegions, CopiesOfARegionNeedNodesThere) {
  const auto mistakes = [](const std::string& keys) {
    return mistakes_in("regions: {east: {}, west: {}}\ncomponents:\n  kv: {kind: key_value, " +
                       keys + "}\n");
  };
  EXPECT_THAT(mistakes("regions: [east, west], copies: {wset: 3}"),
              HasSubstr("unknown region \"wset\""));
  EXPECT_THAT(mistakes("regions: [east], copies: {west: 3}"),
              HasSubstr("there are no instances in west"));
  EXPECT_THAT(mistakes("regions: {east: 2, west: 3}, copies: {east: 3}"),
              HasSubstr("more copies than instances in east"));
  EXPECT_THAT(mistakes("regions: [east, west], nodes: 3, copies: {west: 2}"),
              HasSubstr("more copies than instances in west"));
  EXPECT_THAT(mistakes("regions: [east, west], copies: {west: 2}"),
              HasSubstr("more copies than instances in west"));
  EXPECT_THAT(mistakes("copies: {east: 3}"), HasSubstr("copies needs regions"));
  EXPECT_THAT(mistakes("regions: [east, west], nodes: 6, n: 2, copies: {east: 3}"),
              HasSubstr("copies replaces n"));
}

// Each node coordinates half of the 1,000 reads, and fetches as many copies.
TEST(KeyValueRegions, MeasuresOfARegionCoverItsNodes) {
  const Outcome outcome = run(R"(
regions: {east: {}, west: {}}
components:
  users: {kind: clients, region: west, arrivals: {constant: 100/s}, calls: kv.get}
  kv: {kind: key_value, regions: [east, west], nodes: 2, n: 1, r: 1, w: 1, cores: 1, read: 5ms}
run: {duration: 10s}
expect:
  - completed(east) > 0
  - completed(west) > 0
)");
  EXPECT_EQ(outcome.result.expectations.size(), 2U);
  for (const auto& expectation : outcome.result.expectations) {
    EXPECT_GT(expectation.value.value_or(0), 700) << expectation.text;
    EXPECT_LT(expectation.value.value_or(0), 1300) << expectation.text;
  }
}

}  // namespace
}  // namespace napkin::components
