// A timeout ends only the wait of its caller. A deadline travels with the request.
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// Ten requests. Each waits 200 ms in `web`, and then calls `api`.
Outcome run_behind(const std::string& components) {
  return run("components:\n" + components + R"(
  web: {kind: service, on: {get: [{wait: 200ms}, {call: api.get}]}}
  api: {kind: service, on: {get: [{work: 1ms}]}}
run: {duration: 10.9s}
)");
}

std::string users_of(const std::string& call, const std::string& policy) {
  return "  users: {kind: clients, arrivals: {constant: 1/s}, calls: " + call + ", " + policy +
         "}\n";
}

TEST(Timeout, OfUsersLeavesTheFurtherCallsOfTheRequest) {
  for (const std::string policy : {"timeout: 100ms",
                                   "timeout: 100ms, deadline: 1s",
                                   "timeout: 100ms, limit: 10",
                                   "timeout: 100ms, hedge_after: 1s",
                                   "timeout: 100ms, hedge_after: 1s, tied: true",
                                   "timeout: 100ms, tcp: {writes: 2}"}) {
    const Outcome outcome = run_behind(users_of("web.get", policy));
    EXPECT_EQ(outcome.failed("get", "time_out"), 10) << policy;
    EXPECT_EQ(outcome.arrived_at("api[0]", "get"), 10) << policy;
    EXPECT_EQ(outcome.value("abandoned(web)"), 1) << policy;
    EXPECT_FALSE(outcome.has_value("abandoned(api)")) << policy;
  }
}

TEST(Timeout, OfAnyOtherCallerLeavesTheFurtherCallsOfTheRequest) {
  for (const std::string front :
       {"{kind: balancer, to: [web.get], timeout: 100ms}",
        "{kind: limiter, to: [web.get], limit: 100, timeout: 100ms}",
        "{kind: cache, warm: empty, behind: {call: web.get, timeout: 100ms}}",
        "{kind: service, on: {get: [{call: web.get, timeout: 100ms}]}}",
        "{kind: service, on: {get: [{parallel: [{call: web.get, timeout: 100ms}]}]}}"}) {
    const Outcome outcome = run_behind(users_of("front.get", "timeout: 1s") + "  front: " + front);
    EXPECT_EQ(outcome.failed("get", "time_out"), 10) << front;
    EXPECT_EQ(outcome.arrived_at("api[0]", "get"), 10) << front;
  }
}

TEST(Timeout, OfAConsumerLeavesTheFurtherCallsOfTheMessage) {
  for (const std::string group : {"", ", group: {session_timeout: 3s}"}) {
    const Outcome outcome =
        run_behind(users_of("jobs.publish", "timeout: 1s") +
                   "  jobs: {kind: queue, consumers: [{call: web.get, timeout: 100ms, attempts: 1" +
                   group + "}]}");
    EXPECT_EQ(outcome.arrived_at("api[0]", "get"), 10) << group;
  }
}

TEST(Timeout, ADeadlineEndsTheFurtherCallsAlsoBehindABalancer) {
  const Outcome outcome = run_behind(users_of("front.get", "deadline: 100ms") +
                                     "  front: {kind: balancer, to: [web.get]}");
  EXPECT_EQ(outcome.failed("get", "time_out"), 10);
  EXPECT_EQ(outcome.arrived_at("api[0]", "get"), 0);
}

// The pool serves 25/s. The spike leaves 150 requests, which the spare 5/s work off in 30 s. A
// request fails if more than 20 wait before it, so until 46 s.
TEST(Timeout, AbandonedRequestsKeepTheirPlaceInAPool) {
  const auto late_failures = [](const std::string& limit, const std::string& window) {
    return *run(R"(
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.page, )" +
                limit + R"(}
  web:
    kind: service
    on: {page: [{call: rows.read, timeout: 1000s, connections: {max: 5, timeout: 1000s}}]}
  rows: {kind: sql, cores: 16, read: 200ms}
run: {duration: 60s}
timeline: [{at: 10s, set: users.rate_factor, to: 2, for: 10s}]
expect: ["failed(page, )" +
                window + ") == 0\"]")
                .result.expectations.front()
                .value;
  };
  EXPECT_NEAR(late_failures("timeout: 1s", "30s..45s"), 15 * 20, 1);
  EXPECT_EQ(late_failures("timeout: 1s", "50s..60s"), 0);
  EXPECT_EQ(late_failures("deadline: 1s", "30s..45s"), 0);
}

TEST(Timeout, TheTraceShowsWhatTheServerWasWaitingFor) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: front.get, timeout: 100ms}
  front: {kind: balancer, to: [web.get]}
  web: {kind: service, on: {get: [{call: api.get}]}}
  api: {kind: service, on: {get: [{wait: 500ms}]}}
run: {duration: 10s}
)");
  const TimePart& most = outcome.operation("get").time_spent.back().parts.front();
  EXPECT_EQ(most.component, "api");
  EXPECT_EQ(most.cause, TimeCause::kTimeout);
  EXPECT_NEAR(most.nanoseconds, 100e6, 1e3);
}

}  // namespace
}  // namespace napkin::components
