// Slices of a system: the same load for each instance, with fewer instances and users.
#include "sim/compile/slice.h"

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;

std::vector<std::string> settings_for(const std::string& text, std::int64_t parts) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(text, diagnostics);
  std::vector<std::string> settings;
  for (const Setting& setting : slice_settings(plan, parts)) {
    settings.push_back(setting.path + "=" + setting.value);
  }
  diagnostics.throw_if_any();
  return settings;
}

constexpr const char* kShards = R"(
components:
  users:
    kind: clients
    users: 8k
    arrivals: {poisson: 100/s}
    key: {zipf: {n: 2k, s: 1}}
    calls: rows.read
  rows: {kind: sql, shards: 16, replicas: 2}
)";

TEST(Slice, DividesInstancesUsersAndKeys) {
  const std::vector<std::string> settings = settings_for(kShards, 4);
  for (const char* const expected : {"components.rows.shards=4",
                                     "components.users.users=2000",
                                     "components.users.arrivals.times=0.25",
                                     "components.users.key.zipf.n=500"}) {
    EXPECT_THAT(settings, Contains(expected));
  }
  EXPECT_THAT(settings, testing::Not(Contains(HasSubstr("replicas"))));  // copies of each shard
}

TEST(Slice, RoundsLargeFleetsToTheirZonesAndKeepsSmallOnesWhole) {
  EXPECT_THAT(settings_for(kShards, 3), Contains("components.rows.shards=6"));
  EXPECT_THAT(settings_for(R"(
regions: {us: {zones: 3}}
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
  web: {kind: service, replicas: 47, on: {page: [{call: small.look}, {call: ring.get}]}}
  small: {kind: service, replicas: 2, on: {look: [{work: 1ms}]}}
  ring: {kind: key_value, nodes: 10, n: 5}
  scaler: {kind: controller, watch: utilisation(web), keep: 50%, change: web.replicas, from: 40, to: 100}
)",
                           10),
              testing::UnorderedElementsAre("components.users.arrivals.times=0.1",
                                            "components.web.replicas=6",
                                            "components.small.replicas=2",
                                            "components.ring.nodes=6",
                                            "components.scaler.from=6",
                                            "components.scaler.to=12"));
}

TEST(Slice, DividesTheNodesOfEachRegion) {
  EXPECT_THAT(
      settings_for(R"(
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 30ms}]
components:
  users: {kind: clients, region: west, arrivals: {poisson: 100/s}, calls: ring.get}
  ring: {kind: key_value, regions: {east: 40, west: 9}, copies: {east: 2, west: 1}}
)",
                   4),
      testing::IsSupersetOf({"components.ring.regions.east=10", "components.ring.regions.west=3"}));
}

TEST(Slice, ReadsOnlyParts) {
  EXPECT_EQ(read_slice("1/4"), 4);
  for (const char* const text : {"", "4", "1/", "1/1", "2/4", "1/4x"}) {
    EXPECT_FALSE(read_slice(text)) << text;
  }
}

TEST(Slice, LeavesOutWhatIsAboutOtherInstances) {
  Diagnostics mistakes;
  const ScenarioPlan slice = plan_of(std::string(kShards) + R"(
timeline: [{at: 1s, kill: "rows.shard[3].primary"}, {at: 2s, kill: "rows.shard[16].primary"}]
)",
                                     mistakes);
  std::vector<std::string> left_out;
  const std::vector<Setting> settings = settings_without(slice, mistakes, left_out);
  ASSERT_EQ(settings.size(), 1U);
  EXPECT_THAT(settings.front().value, HasSubstr("shard[3]"));
  EXPECT_THAT(settings.front().value, testing::Not(HasSubstr("shard[16]")));
  EXPECT_THAT(left_out, testing::ElementsAre(HasSubstr("shard[16]")));
}

TEST(Slice, KeepsCopiesAndLimitsOfSingleKeysInEveryKind) {
  EXPECT_THAT(settings_for(R"(
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: jobs.publish, limit: 40}
  jobs: {kind: queue, brokers: 6, partitions: 12, replicas: 3,
         consumers: [{call: stock.add, workers: 8}]}
  stock: {kind: counters, shards: 4, replicas: 2}
  quota: {kind: limits, shards: 2, limit: 10}
)",
                           2),
              testing::UnorderedElementsAre("components.users.arrivals.times=0.5",
                                            "components.users.limit=20",
                                            "components.jobs.brokers=3",
                                            "components.jobs.partitions=6",
                                            "components.jobs.consumers[0].workers=4",
                                            "components.stock.shards=2",
                                            "components.quota.shards=1"));
}

TEST(Slice, NamesAKeyThatIsTooPopularToDivide) {
  Diagnostics diagnostics;
  // The 2,000th harmonic number is 8.178.
  EXPECT_THAT(popular_keys(plan_of(kShards, diagnostics)).at(0).message, HasSubstr("12.2%"));
}

}  // namespace
}  // namespace napkin::components
