#include <set>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/run/conclude.h"
#include "sim/run/replications.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

TEST(Validity, TheOrderOfReplicationsChangesNoVerdictAndNoNotice) {
  // Only some of the runs fall into a retry storm, or have a stale read.
  const auto cases = {std::pair(NoticeCode::kCollapsed, R"(
components:
  users: {kind: clients, arrivals: {poisson: 75/s}, timeout: 300ms,
          retry: {retries: 3}, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: {exponential: 10ms}}]}}
run: {duration: 60s}
expect: [p50(get) < 200ms, availability(web) > 10%, failed(users) == 0]
)"),
                      std::pair(NoticeCode::kWrongAnswers, R"(
components:
  writers: {kind: clients, users: 20, arrivals: {poisson: 2/s}, calls: db.put}
  readers: {kind: clients, users: 20, arrivals: {poisson: 20/s}, calls: copies.get}
  copies: {kind: cache, ttl: 200ms, behind: {call: db.get}}
  db: {kind: key_value, rows: 0, values: true}
  fresh: {kind: checker, promise: latest, writes: [writers.put], reads: [readers.get]}
run: {duration: 20s}
expect: [p99(get) < 100ms]
)")};
  for (const auto& [code, text] : cases) {
    Diagnostics diagnostics;
    const ScenarioPlan plan = plan_of(text, diagnostics);
    diagnostics.throw_if_any();
    Replications replications(plan, {.seed = 3});
    replications.run(10);
    std::vector<RunResult> runs = replications.results();
    EXPECT_EQ(conclude(plan, {runs.data(), 1}).notices.find(code), nullptr);
    std::set<std::pair<std::vector<Verdict>, std::vector<NoticeCode>>> answers;
    for (int turn = 0; turn < 10; ++turn) {
      std::swap(runs.front(), *(runs.begin() + turn));
      const RunResult result = conclude(plan, runs);
      EXPECT_NE(result.notices.find(code), nullptr);
      answers.emplace(collected(result.expectations, &ExpectationResult::verdict),
                      collected(result.notices.ranked(), &Notice::code));
    }
    EXPECT_EQ(answers.size(), 1U);
  }
}

}  // namespace
}  // namespace napkin::components
