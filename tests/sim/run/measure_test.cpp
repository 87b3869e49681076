#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

/// The value that an expectation measures in a run with ten requests a second on two instances,
/// thirty from 4 s to 6 s, and a few connections.
ExpectationResult measured(const std::string& measure, const std::string& warm_up = "0s") {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api: {kind: service, replicas: 2, balance: round_robin, on: {get: [{work: 1ms}]}}
  push: {kind: push_service, replicas: 4, users: 100, connected: 40, deliver: users.deliver}
run: {duration: 10s, warm_up: )" +
                              warm_up + R"(}
timeline:
  - {at: 4.001s, set: users.rate_factor, to: 3}
  - {at: 6.001s, set: users.rate_factor, to: 1}
expect: [")" + measure + R"("]
)");
  return outcome.result.expectations.at(0);
}

TEST(Measure, TheHighestThroughputIsThatOfTheBestSecond) {
  EXPECT_EQ(measured("max_throughput(get) == 0/s").value, 30);
  EXPECT_EQ(measured("max_throughput(get, before 4s) == 0/s").value, 10);
  EXPECT_EQ(measured("max_throughput(get) == 0/s", "7s").value,
            10);  // the time before is the warm-up
  EXPECT_EQ(measured("max_throughput(get) == 0/s", "9.5s").verdict, Verdict::kInconclusive);
}

TEST(Measure, TheHighestThroughputOfInstancesIsThatOfAllTogether) {
  EXPECT_EQ(measured("max_throughput(api) == 0/s").value, 30);
  EXPECT_EQ(measured("max_throughput(api[0]) == 0/s").value, 15);
  EXPECT_EQ(measured("max_throughput(api[0], after 7s) == 0/s").value, 5);
  EXPECT_EQ(measured("max_throughput(api) == 0/s", "7s").value, 10);
  EXPECT_EQ(measured("max_throughput(users) == 0/s").value, 30);  // the requests that they send
}

TEST(Measure, AValueIsWhatInstancesReportAddedUp) {
  EXPECT_EQ(measured("value(push.connections) == 0").value, 40);
  EXPECT_EQ(measured("value(push[1].connections) == 0").value, 10);
  EXPECT_EQ(measured("value(push[*].connections) == 0").value, 40);
  EXPECT_EQ(measured("value(push.connectoins) == 0").verdict, Verdict::kInconclusive);
  EXPECT_EQ(measured("value(push) == 0").verdict, Verdict::kInconclusive);
}

double value_of(const std::string& measure, const std::string& warm_up = "0s") {
  return measured(measure, warm_up).value.value_or(-1);
}

TEST(Measure, OfAPartInAWindowIsWhatItDidThen) {
  EXPECT_EQ(value_of("rate(api, 2s..4s) == 0/s"), 10);
  EXPECT_EQ(value_of("rate(api, 4s..6s) == 0/s"), 30);
  EXPECT_EQ(value_of("rate(api[1].get, 4s..6s) == 0/s"), 15);
  EXPECT_EQ(value_of("completed(api, after 6s) == 0"), 40);
  EXPECT_NEAR(value_of("arrival_rate(api, 4s..6s) == 0/s"), 30, 0.5);
  EXPECT_EQ(value_of("error_rate(api, 4s..6s) == 0%"), 0);
  EXPECT_NEAR(value_of("p99(api, 4s..6s) == 0s"), 1e6, 2e4);
  EXPECT_NEAR(value_of("mean(api, before 4s) == 0s"), 1e6, 2e4);
  // 1 ms of work 5 or 15 times a second at each of two hosts.
  const double calm = value_of("utilisation(api, 2s..4s) == 0%");
  EXPECT_NEAR(value_of("utilisation(api, 4s..6s) == 0%"), 3 * calm, 0.01 * calm);
  EXPECT_NEAR(value_of("utilisation(api, after 6s) == 0%"), calm, 0.01 * calm);
}

TEST(Measure, WindowsOfPartsBeginWithTheMeasuredRun) {
  EXPECT_EQ(value_of("rate(api, 2s..4s) == 0/s", "3s"), 10);
  EXPECT_EQ(value_of("completed(api, 2s..4s) == 0", "3s"), 10);
  EXPECT_EQ(value_of("completed(api, 4s..6s) == 0", "3s"), 60);
  EXPECT_EQ(measured("rate(api, 2s..4s) == 0/s", "5s").verdict, Verdict::kInconclusive);
}

TEST(Measure, EveryMeasureTakesAWindow) {
  // From 4 s to 6 s requests arrive three times as often, in pairs of which one waits.
  EXPECT_EQ(value_of("queue_max(api, 1s..3s) == 0"), value_of("queue_max(api, 7s..9s) == 0"));
  EXPECT_EQ(value_of("value(push.connections, 2s..4s) == 0"), 40);
  EXPECT_EQ(value_of("connections(push[1], 2s..4s) == 0"), 10);
  EXPECT_GT(value_of("bandwidth(users, 4s..6s) == 0bps"),
            2.9 * value_of("bandwidth(users, 2s..4s) == 0bps"));
}

TEST(Measure, AWindowMayBeginAndEndAtAnyTime) {
  EXPECT_EQ(value_of("completed(get, 2050ms..2550ms) == 0"), 5);
  EXPECT_EQ(value_of("completed(api, 2050ms..2550ms) == 0"), 5);
}

TEST(Measure, LatencyOfAPartHasThreeDigits) {
  // Also where an instance joins later.
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.get}
  api: {kind: service, on: {get: [{work: 1ms}]}}
run: {duration: 10s}
timeline: [{at: 3s, add: {to: api, replicas: 1}}]
expect: ["p99(api, 1s..9s) < 1s", "p50(api[1].get, 4s..9s) < 1s"]
)");
  EXPECT_NEAR(outcome.result.expectations.at(0).value.value(), 1e6, 1e3);
  EXPECT_NEAR(outcome.result.expectations.at(1).value.value(), 1e6, 1e3);
}

TEST(Measure, OfWorkInTheBackgroundCountsFromTheRequestThatCausedIt) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: mail.publish}
  mail: {kind: queue, consumers: [{call: worker.send}]}
  worker: {kind: service, on: {send: [{wait: 50ms}]}}
run: {duration: 50s}
expect: [p99(send) < 100ms, mean(send) > 50ms, attempts(users) == 1]
)");
  for (const ExpectationResult& one : outcome.result.expectations) {
    EXPECT_EQ(one.verdict, Verdict::kMet) << one.text << ": " << one.reason;
  }
}

/// The value that an expectation measures in two regions: `west` answers 100 reads a second in 2 ms
/// each, and refuses the 50 writes.
std::optional<double> measured_of_parts(const std::string& measure) {
  const Outcome outcome = run(R"(
regions: {east: {}, west: {}}
components:
  readers: {kind: clients, region: east, arrivals: {constant: 100/s}, calls: api.read}
  writers: {kind: clients, region: east, arrivals: {constant: 50/s}, calls: api.write}
  api:
    kind: service
    region: west
    replicas: 2
    balance: round_robin
    on: {read: [{work: 2ms}], write: [{fail: unavailable}]}
  idle: {kind: service, region: east, on: {read: [{work: 1ms}]}}
run: {duration: 10.2s}
expect: [")" + measure + R"("]
)");
  return outcome.result.expectations.at(0).value;
}

TEST(Measure, LatencyOfAPartIsWhatItsCallersWaitForAtIt) {
  EXPECT_NEAR(measured_of_parts("mean(api.read) == 0s").value(), 2e6, 4e4);
  EXPECT_NEAR(measured_of_parts("p99(api[0].read) == 0s").value(), 2e6, 4e4);
  EXPECT_NEAR(measured_of_parts("max(api) == 0s").value(), 2e6, 4e4);
  // The users of the operation are a region away.
  EXPECT_GT(measured_of_parts("mean(read) == 0s").value(), 50e6);
  EXPECT_EQ(measured_of_parts("mean(idle.read) == 0s"), std::nullopt);
}

TEST(Measure, CountsOfPartsAreThoseOfAllTogether) {
  EXPECT_NEAR(measured_of_parts("error_rate(api) == 0%").value(), 1.0 / 3, 0.01);
  EXPECT_EQ(measured_of_parts("error_rate(api.read) == 0%"), 0);
  EXPECT_EQ(measured_of_parts("availability(api.write) == 0%"), 0);
  EXPECT_NEAR(measured_of_parts("rate(api.read) == 0/s").value(), 100, 2);
  EXPECT_NEAR(measured_of_parts("rate(api[1].read) == 0/s").value(), 50, 2);
  EXPECT_NEAR(measured_of_parts("arrival_rate(api) == 0/s").value(), 150, 3);
}

TEST(Measure, ARegionIsAllThatStandsThereButItsUsers) {
  EXPECT_NEAR(measured_of_parts("rate(west) == 0/s").value(), 100, 2);
  EXPECT_NEAR(measured_of_parts("error_rate(west) == 0%").value(), 1.0 / 3, 0.01);
  EXPECT_NEAR(measured_of_parts("p50(west) == 0s").value(), 2e6, 4e4);
  EXPECT_EQ(measured_of_parts("rate(east) == 0/s"), 0);
  EXPECT_EQ(measured_of_parts("error_rate(east) == 0%"), std::nullopt);
}

/// Evaluates objectives on 100 requests a second to a service with these steps.
std::vector<ExpectationResult> judged(const std::string& service, const std::string& objectives) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: api.get, timeout: 1h}
  api: {kind: service, cores: 10, on: {get: [)" +
             service + R"(]}}
run: {duration: 20s}
expect: [)" + objectives +
             "]\n")
      .result.expectations;
}

TEST(Verdict, AFailedRequestIsSlowerThanAnyLimit) {
  const auto failing = judged("{fail: unavailable}", "p99(get) < 1h, 'p99(get, ok) < 1h'");
  EXPECT_EQ(failing[0].verdict, Verdict::kMissed);
  EXPECT_TRUE(failing[0].failed);
  EXPECT_EQ(failing[0].value, std::nullopt);
  EXPECT_THAT(failing[0].reason, HasSubstr("100% of get failed"));
  EXPECT_EQ(failing[1].verdict, Verdict::kInconclusive);
  EXPECT_THAT(failing[1].reason, HasSubstr("no samples"));
}

/// The result of an objective about `mail`, which gets ten requests a second from `from` on.
ExpectationResult about_mail(const std::string& objective, const std::string& from = "1h") {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.order}
  web:
    kind: service
    on: {order: [{branch: [{when: now > )" +
             from + R"(, steps: [{call: mail.send}]}, {steps: []}]}]}
  mail: {kind: service, on: {send: [{work: 1ms}]}}
  db: {kind: sql}
run: {duration: 10s}
timeline: [{at: 9950ms, add: {to: mail, replicas: 1}}]
expect: [")" +
             objective + "\"]\n")
      .result.expectations.at(0);
}

TEST(Verdict, CountsAndRatesOfNoRequestsAreZero) {
  for (const std::string target :
       {"(mail)", "(mail.send)", "(mail.send, 2s..5s)", "(mail[1], before 5s)", "(db.read)"}) {
    for (const std::string measure :
         {"completed", "failed", "rate", "throughput", "max_throughput", "arrival_rate"}) {
      const std::string unit = measure.ends_with("ed") ? "" : "/s";
      EXPECT_EQ(about_mail(measure + target + " == 0" + unit).verdict, Verdict::kMet) << target;
      EXPECT_EQ(about_mail(measure + target + " >= 1" + unit).verdict, Verdict::kMissed) << target;
    }
  }
}

TEST(Verdict, LatenciesAndSharesOfNoRequestsAreUndecided) {
  for (const char* const objective : {"p99(mail.send) < 1s",
                                      "mean(mail.send) < 1s",
                                      "max(mail.send) < 1s",
                                      "error_rate(mail.send) == 0%",
                                      "availability(mail.send) == 100%"}) {
    EXPECT_EQ(about_mail(objective).reason, "no samples") << objective;
  }
}

TEST(Verdict, ARateIncludesTheTimeBeforeTheFirstRequest) {
  EXPECT_EQ(about_mail("completed(mail.send, before 8s) == 20", "6s").value, 20);
  EXPECT_NEAR(about_mail("rate(mail.send, before 8s) > 1/s", "6s").value.value(), 20.0 / 8, 1e-6);
}

TEST(Verdict, AnAnswerIsNoFailure) {
  EXPECT_EQ(judged("{respond: not_found}", "p99(get) < 100ms")[0].verdict, Verdict::kMet);
}

TEST(Verdict, AnOpenRequestIsSlowOnceItHasWaitedLongerThanTheLimit) {
  const auto hanging = judged("{wait: 1h}", "p99(get) < 1s, p1(get) < 30s");
  EXPECT_EQ(hanging[0].verdict, Verdict::kMissed);
  EXPECT_EQ(hanging[1].verdict, Verdict::kInconclusive);  // nothing has waited that long
}

TEST(Verdict, AMeanShowsTheShareThatFailedBesideIt) {
  const auto limited = judged("{wait: 1ms}, {fail: unavailable}", "error_rate(get) < 1%");
  EXPECT_EQ(limited[0].verdict, Verdict::kMissed);
  EXPECT_EQ(limited[0].reason, "");
}

TEST(Verdict, CoversAllRequestsWithOneName) {
  const Outcome outcome = run(R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 100/s}
    requests: [{call: shop.get, share: 80%}, {call: search.get, share: 20%}]
  shop: {kind: service, on: {get: [{wait: 2ms}]}}
  search: {kind: service, on: {get: [{wait: 6ms}]}}
run: {duration: 100s}
expect: [p50(get) < 3ms, p90(get) > 6ms, rate(get) > 90/s]
)");
  const std::vector<ExpectationResult>& judged = outcome.result.expectations;
  EXPECT_NEAR(judged[0].value.value() / 1e6, 2 + kHop, 0.1);
  EXPECT_NEAR(judged[1].value.value() / 1e6, 6 + kHop, 0.1);
  EXPECT_NEAR(judged[2].value.value(), static_cast<double>(outcome.completed("get")) / 100, 1e-9);
}

}  // namespace
}  // namespace napkin::components
