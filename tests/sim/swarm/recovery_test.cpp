// Checks that the trials of recovery can fail, and which faults they draw.
#include "sim/swarm/recovery.h"

#include <set>

#include "models/components/sql/sql.h"
#include "tests/sim/swarm/swarm_support.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

const char* const kStore = R"(
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: db.write}
  db: {kind: sql, rows: 100, replicas: 3, fail_over_after: 300ms}
run: {duration: 10s}
)";

std::string fleet(const std::string& keys) {
  return R"(
regions: {us: {zones: 3}}
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: web.get}
  web: {kind: service, on: {get: [{work: 1ms}]}, )" +
         keys + "}\nrun: {duration: 10s}\n";
}

/// The names of the faults in 100 trials, all of which must hold.
std::set<std::string> faults_outlived(const std::string& scenario) {
  const ScenarioTree tree = tree_of(scenario);
  const RecoveryTrials trials(tree);
  std::set<std::string> names;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    const RecoveryTrials::Finding finding = trials.run(seed);
    EXPECT_THAT(finding.outcome.broken, testing::IsEmpty()) << scenario << seed;
    for (const TrialEvent& event : finding.trial.events) {
      names.insert(event.name);
    }
  }
  return names;
}

TEST(Recovery, OnlyARedundantSystemLosesHostsForGood) {
  EXPECT_THAT(faults_outlived(fleet("replicas: 1")), Not(Contains(HasSubstr("for good"))));
  const std::set<std::string> faults = faults_outlived(fleet("replicas: 3"));
  EXPECT_THAT(faults, Contains("dead host for good"));
  EXPECT_THAT(faults, Contains("dead zone for good"));
  EXPECT_THAT(faults, Not(Contains(HasSubstr("silent"))));
}

TEST(Recovery, CountedTimeoutsMakeItRedundantAgainstSilence) {
  EXPECT_THAT(faults_outlived(fleet("replicas: 3, client: {timeouts: 1}")),
              Contains("silent zone for good"));
  EXPECT_THAT(faults_outlived(kStore), Contains("silent host for good"));
}

TEST(Recovery, FindsCallersThatNeverLookForTheNewPrimary) {
  const ScenarioTree tree = tree_of(kStore);
  const RecoveryTrials trials(tree, plant<Sql>(StoreFlaw::kNeverRenewsView));
  std::uint64_t seed = 1;
  RecoveryTrials::Finding finding = trials.run(seed);
  while (finding.outcome.broken.empty() && seed < 50) {
    finding = trials.run(++seed);
  }
  ASSERT_THAT(finding.outcome.broken, Contains(HasSubstr("failed(write, after")));
  EXPECT_THAT(finding.outcome.explanation, Not(HasSubstr("Reason")));
  const Trial smallest = trials.shrink(finding, [] { return true; });
  EXPECT_EQ(smallest.events.size(), 1);
}

// Each request has 4 attempts, so a backlog makes four times the load, which is too much.
TEST(Recovery, NamesARetryStormAsTheReason) {
  const ScenarioTree tree = tree_of(R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 20/s}
    calls: web.get
    timeout: 500ms
    retry: {backoff: immediate, retries: 3}
  web: {kind: service, cores: 1, queue: 200, on: {get: [{work: 25ms}]}}
run: {duration: 10s}
)");
  const RecoveryTrials trials(tree);
  std::string explanation;
  for (std::uint64_t seed = 1; seed <= 50 && explanation.empty(); ++seed) {
    explanation = trials.run(seed).outcome.explanation;
  }
  EXPECT_THAT(explanation, HasSubstr("Reason: web[0] stays overloaded"));
}

}  // namespace
}  // namespace napkin::components
