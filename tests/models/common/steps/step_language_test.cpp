#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

/// A hundred requests to a service that runs `steps`. The called service has a `get` of 100 ms, a
/// `put` of 20 ms, and failures of several kinds. User 7 asks for key 40.
Outcome run_language(const std::string& steps) {
  return run(R"(
components:
  users:
    {kind: clients, arrivals: {constant: 10/s}, calls: api.send, timeout: 5s, users: 1, key: 40}
  slow: {kind: service, on: {get: [{wait: 100ms}], put: [{wait: 20ms}]}}
  busy: {kind: service, on: {put: [{fail: conflict}], get: [{fail: overloaded}]}}
  none: {kind: service, on: {get: [{fail: not_found}]}}
  rows: {kind: service, on: {read: [{return: ok, value: key * 2, bytes: 1KiB}]}}
  parts: {kind: service, replicas: 4, balance: url_hash, on: {get: [{wait: 1ms}]}}
  api: {kind: service, on: {send: )" +
             steps + R"(}}
run: {duration: 10.05s}
)");
}

std::string mistakes_in_steps(const std::string& steps) {
  return mistakes_in(
      "components:\n  rows: {kind: service, on: {read: [{wait: 1ms}]}}\n"
      "  api: {kind: service, on: {send: " +
      steps + "}}\n");
}

constexpr double kRoundTrip = 0.5;  // milliseconds there and back

TEST(StepLanguage, AWayOfABranchIsTakenByTheResultOfTheCallBeforeIt) {
  const std::string branch = R"(, ignore_failure: true},
      {branch: [{when: reply is conflict, steps: [{wait: 30ms}]},
                {when: reply is failure, steps: [{wait: 50ms}]},
                {steps: [{wait: 70ms}]}]}])";
  EXPECT_NEAR(run_language("[{call: busy.put" + branch).mean_ms("send"), 2 * kRoundTrip + 30, 0.1);
  EXPECT_NEAR(run_language("[{call: busy.get" + branch).mean_ms("send"), 2 * kRoundTrip + 50, 0.1);
  EXPECT_NEAR(run_language("[{call: rows.read" + branch).mean_ms("send"), 2 * kRoundTrip + 70, 0.1);
}

TEST(StepLanguage, RepliesHaveNamesThatLaterStepsMayAskAbout) {
  const Outcome outcome = run_language(R"([{call: rows.read, as: row}, {call: none.get, as: cached},
      {branch: [{when: cached is not_found and row.value == 80, steps: [{wait: 30ms}]}]},
      {branch: [{when: cached is not not_found or row.bytes < 1KiB, steps: [{wait: 500ms}]}]}])");
  EXPECT_NEAR(outcome.mean_ms("send"), 3 * kRoundTrip + 30, 0.1);
}

TEST(StepLanguage, VariablesTakeNumbersLawsAndFormulas) {
  const Outcome outcome = run_language(R"([
      {set: {one: 1, two: one + 1, coin: {uniform: {low: 1, high: 2}}}},
      {branch: [{when: two == 2 and coin >= 1 and coin <= 2, steps: [{wait: 30ms}]}]},
      {set: {two: two * two}},
      {repeat: two, steps: [{wait: 5ms}]}])");
  EXPECT_NEAR(outcome.mean_ms("send"), kRoundTrip + 30 + 20, 0.1);
}

TEST(StepLanguage, AFormulaNeedsNoNames) {
  const Outcome outcome = run_language(
      "[{wait: 2 * 15ms}, {call: rows.read, key: 300 * 20, as: row},"
      " {branch: [{when: row != 12k, steps: [{fail: conflict}]}]}]");
  EXPECT_NEAR(outcome.mean_ms("send"), 2 * kRoundTrip + 30, 0.1);
}

TEST(StepLanguage, WhatIsDividedByZeroIsZero) {
  EXPECT_NEAR(run_language("[{set: {none: 1 / (key - 40)}}, {repeat: none, steps: [{wait: 9ms}]}]")
                  .mean_ms("send"),
              kRoundTrip,
              0.01);
}

TEST(StepLanguage, ALoopGoesOnWhileItsConditionHolds) {
  const Outcome outcome =
      run_language("[{set: {n: 0}}, {while: n < 3, steps: [{set: {n: n + 1}}, {wait: 10ms}]}]");
  EXPECT_NEAR(outcome.mean_ms("send"), kRoundTrip + 30, 0.1);
}

TEST(StepLanguage, ALoopEndsAtItsBound) {
  EXPECT_NEAR(run_language("[{while: key == 40, repeat: 5, steps: [{wait: 2ms}]}]").mean_ms("send"),
              kRoundTrip + 10,
              0.1);
}

TEST(StepLanguage, ForEachGoesThroughNumbersOneAfterTheOther) {
  const Outcome outcome = run_language("[{for_each: 4, steps: [{call: slow.put, key: item}]}]");
  EXPECT_NEAR(outcome.mean_ms("send"), kRoundTrip + 4 * (kRoundTrip + 20), 0.2);
  EXPECT_EQ(outcome.arrived_at("slow[0]", "put"), 399);  // one was under way when the run ended
}

TEST(StepLanguage, ForEachAtOnceTakesAsLongAsItsRounds) {
  const Outcome outcome =
      run_language("[{for_each: 6, at_once: 3, steps: [{call: slow.put, key: item}]}]");
  EXPECT_NEAR(outcome.mean_ms("send"), kRoundTrip + 2 * (kRoundTrip + 20), 0.2);
  EXPECT_EQ(outcome.arrived_at("slow[0]", "put"), 600);
}

TEST(StepLanguage, AReturnInAParallelLoopEndsTheRequest) {
  const Outcome outcome = run_language(
      "[{for_each: 6, at_once: 3, steps: [{call: slow.put}, {return: ok}]}, {call: slow.get}]");
  EXPECT_EQ(outcome.completed("send"), 100);
  EXPECT_EQ(outcome.arrived_at("slow[0]", "put"), 300);
  EXPECT_EQ(outcome.arrived_at("slow[0]", "get"), 0);
}

TEST(StepLanguage, ForEachOfTakesTheNumbersThatAreGiven) {
  // Each of the four keys goes to the replica that its hash selects, the same one every time.
  const Outcome outcome = run_language(
      "[{for_each_of: [1, key, key + 1], as: part, at_once: 3, steps: [{call: parts.get, key: "
      "part}]}]");
  std::int64_t arrived = 0;
  for (const char* const address : {"parts[0]", "parts[1]", "parts[2]", "parts[3]"}) {
    EXPECT_EQ(outcome.arrived_at(address, "get") % 100, 0);
    arrived += outcome.arrived_at(address, "get");
  }
  EXPECT_EQ(arrived, 300);
}

TEST(StepLanguage, ACallTakesItsKeyFromALaw) {
  const Outcome outcome = run_language(
      "[{repeat: 20, steps: [{call: parts.get, key: {uniform: {low: 0, high: 1000}}}]}]");
  for (const char* const address : {"parts[0]", "parts[1]", "parts[2]", "parts[3]"}) {
    EXPECT_GT(outcome.arrived_at(address, "get"), 300) << address;  // 500 expected for each
  }
}

TEST(StepLanguage, ACallTakesAValueOfItsOwn) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.send}
  api:
    kind: service
    on:
      send:
        - {call: numbers.double, value: 21, as: doubled}
        - branch: [{when: doubled == 42, steps: [{fail: overloaded}]}]
  numbers: {kind: service, on: {double: [{return: ok, value: value * 2}]}}
run: {duration: 10.05s}
)");
  EXPECT_EQ(outcome.failed("send", "overloaded"), 100);
}

TEST(StepLanguage, ReturnEndsTheRequestWhereverItStands) {
  const Outcome outcome = run_language(R"([
      {steps: [{repeat: 3, steps: [{wait: 5ms}, {return: rate_limited}]}],
       otherwise: [{wait: 90ms}]},
      {wait: 50ms}])");
  EXPECT_EQ(outcome.failed("send", "rate_limited"), 100);
  EXPECT_EQ(outcome.arrived("send"), 100);
}

TEST(StepLanguage, TheSizeOfAReplyTakesItsTimeOnTheLine) {
  // 25 MB at 10 Gbps: 20 ms.
  EXPECT_NEAR(run_language("[{return: ok, bytes: 25MB}]").mean_ms("send"), kRoundTrip + 20, 0.1);
  EXPECT_NEAR(run_language("[{respond: ok, bytes: {constant: 25MB}}]").mean_ms("send"),
              kRoundTrip + 20,
              0.1);
  EXPECT_NEAR(run_language("[{call: slow.put, bytes: 25MB}]").mean_ms("send"),
              2 * kRoundTrip + 20 + 20,
              0.1);
}

TEST(StepLanguage, ABlockIsTriedAgain) {
  const Outcome outcome = run_language(R"([
      {set: {tries: 0}},
      {retry: {backoff: fixed, base: 10ms, jitter: none, retries: 3},
       steps: [{set: {tries: tries + 1}},
               {branch: [{when: tries < 3, steps: [{call: busy.put}]}]}]}])");
  EXPECT_EQ(outcome.completed("send"), 100);
  EXPECT_NEAR(outcome.mean_ms("send"), kRoundTrip + 2 * (kRoundTrip + 10), 0.1);
}

TEST(StepLanguage, ABlockThatIsTriedInVainFails) {
  const Outcome outcome = run_language(
      "[{retry: {backoff: fixed, base: 10ms, jitter: none, retries: 3}, steps: [{call: "
      "busy.get}]}]");
  EXPECT_EQ(outcome.failed("send", "overloaded"), 100);
  EXPECT_EQ(outcome.arrived_at("busy[0]", "get"), 400);
}

TEST(StepLanguage, ABlockIsCutOffAtItsDeadline) {
  // Applies to every activity: work, a pause, a call, parts that run at the same time.
  for (const char* const inside : {"{work: 100ms}",
                                   "{wait: 100ms}",
                                   "{call: slow.get}",
                                   "{parallel: [{call: slow.get}, {work: 100ms}, {wait: 1ms}]}",
                                   "{for_each: 8, at_once: 4, steps: [{work: 50ms}]}"}) {
    const std::string steps = "[{deadline: 30ms, steps: [" + std::string(inside) + "]";
    const Outcome failed = run_language(steps + "}]");
    EXPECT_EQ(failed.failed("send", "time_out"), 100) << inside;
    const Outcome saved = run_language(steps + ", otherwise: [{wait: 5ms}]}]");
    EXPECT_EQ(saved.completed("send"), 100) << inside;
    EXPECT_NEAR(saved.mean_ms("send"), kRoundTrip + 35, 0.1) << inside;
  }
}

TEST(StepLanguage, WhatABlockWasWorkingOnIsFreeAgainAfterItsDeadline) {
  // 10/s, each 30 ms of a core for a block that would take 1 s: 30% of one core.
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.send}
  api: {kind: service, cores: 1, on: {send: [{deadline: 30ms, steps: [{work: 1s}]}]}}
run: {duration: 10.05s}
)");
  EXPECT_EQ(outcome.failed("send", "time_out"), 100);
  EXPECT_NEAR(outcome.instance("api[0]").resources.front().utilisation, 0.3, 0.01);
}

TEST(StepLanguage, AnEmptyFallbackIsAMistake) {
  EXPECT_THAT(mistakes_in_steps("[{call: rows.read, otherwise: []}]"), HasSubstr("at least 1"));
}

TEST(StepLanguage, ABlockThatFailedHasAFallback) {
  const Outcome outcome = run_language(
      "[{steps: [{wait: 1ms}, {fail: unavailable}], otherwise: [{call: slow.put}]}, {wait: 2ms}]");
  EXPECT_EQ(outcome.completed("send"), 100);
  EXPECT_NEAR(outcome.mean_ms("send"), 2 * kRoundTrip + 23, 0.1);
}

TEST(StepLanguage, EachResultMayHaveStepsOfItsOwn) {
  const std::string on =
      ", on: {ok: [{wait: 10ms}], conflict: [{wait: 30ms}], not_found: [{fail: "
      "rate_limited}]}}]";
  EXPECT_NEAR(run_language("[{call: rows.read" + on).mean_ms("send"), 2 * kRoundTrip + 10, 0.1);
  EXPECT_NEAR(run_language("[{call: busy.put" + on).mean_ms("send"), 2 * kRoundTrip + 30, 0.1);
  EXPECT_EQ(run_language("[{call: none.get" + on).failed("send", "rate_limited"), 100);
  EXPECT_EQ(run_language("[{call: busy.get" + on).failed("send", "overloaded"), 100);
}

TEST(StepLanguage, PartsAndBlocksDieWithTheirHost) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: api.send}
  api: {kind: service, on: {send: [{deadline: 30ms, retry: {retries: 2}, steps: [
    {parallel: [{wait: 10ms}, {for_each: 3, at_once: 2, steps: [{work: 5ms}]}]}]}]}}
run: {duration: 10.05s}
timeline: [{at: 2s, kill: api, for: 1s}, {at: 5s, pause: api, for: 1s}]
)");
  EXPECT_NEAR(
      static_cast<double>(outcome.completed("send")), 800, 10);  // of 1,000, minus two seconds
}

TEST(StepLanguage, TwoCallsOfOneOperationDrawDifferentNumbers) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.send, timeout: 10s}
  dead: {kind: service, on: {get: [{fail: unavailable}]}}
  api: {kind: service, on: {send: [{parallel: [
    {call: dead.get, retry: {retries: 1, base: 1s}, ignore_failure: true},
    {call: dead.get, retry: {retries: 1, base: 1s}, ignore_failure: true}]}]}}
run: {duration: 102s}
)");
  // Two waits, each uniform up to 1 s. The longer one has a mean of 2/3 s and a standard deviation
  // of 236 ms. For 1,010 samples, the standard error is 7.4 ms; the tolerance is four times that.
  // Equal waits would give 500 ms.
  EXPECT_NEAR(outcome.mean_ms("send"), 667 + 3 * kRoundTrip, 30);
}

TEST(StepLanguage, MistakesNameTheWordAndWhatWasMeant) {
  EXPECT_THAT(mistakes_in_steps("[{call: rows.read, key: usr + 1}]"),
              HasSubstr("test.yaml:5:59: error: unknown name \"usr\""));
  EXPECT_THAT(mistakes_in_steps("[{call: rows.read, key: usr + 1}]"), HasSubstr("\"user\""));
  EXPECT_THAT(mistakes_in_steps("[{call: rows.read, bytes: value}]"),
              HasSubstr("\"value\" is a number"));
  EXPECT_THAT(mistakes_in_steps("[{call: rows.read, bytes: 5}]"), HasSubstr("5B"));
  EXPECT_THAT(mistakes_in_steps("[{set: {n: 1}}, {set: {n: bytes}}]"),
              HasSubstr("is already in use"));
  EXPECT_THAT(mistakes_in_steps("[{branch: [{when: value > 1KiB, steps: [{wait: 1s}]}]}]"),
              HasSubstr("a number is compared with a size"));
  EXPECT_EQ(mistakes_in_steps("[{branch: [{when: reply is timeout, steps: []}]}]"), "");
  EXPECT_THAT(mistakes_in_steps("[{branch: [{when: reply is timed_out, steps: []}]}]"),
              HasSubstr("did you mean \"time_out\"?"));
  EXPECT_THAT(mistakes_in_steps("[{branch: [{when: row is ok, steps: []}]}]"),
              HasSubstr("there is no reply \"row\""));
  EXPECT_THAT(mistakes_in_steps("[{branch: [{when: value, steps: []}]}]"),
              HasSubstr("\"value\" is not a condition"));
  EXPECT_THAT(mistakes_in_steps("[{branch: [{when: value > 1, share: 50%, steps: []}]}]"),
              HasSubstr("expected either shares or conditions"));
  EXPECT_THAT(mistakes_in_steps("[{branch: [{steps: []}, {when: value > 1, steps: []}]}]"),
              HasSubstr("each way needs share or when"));
  EXPECT_THAT(mistakes_in_steps("[{call: rows.read, on: {conflct: []}}]"),
              HasSubstr("did you mean \"conflict\"?"));
  EXPECT_THAT(mistakes_in_steps("[{timeout: 1s, steps: [{wait: 1s}]}]"),
              HasSubstr("write deadline"));
  EXPECT_THAT(mistakes_in_steps("[{wait: 1s, key: 3}]"),
              HasSubstr("key is only allowed with call"));
  EXPECT_THAT(mistakes_in_steps("[{work: 1s, retry: {retries: 3}}]"),
              HasSubstr("retry is only allowed with"));
  EXPECT_THAT(mistakes_in_steps("[{for_each: 3}]"), HasSubstr("a loop has no steps"));
  EXPECT_THAT(mistakes_in_steps("[{repeat: -1, steps: [{wait: 1s}]}]"), HasSubstr("too low"));
}

TEST(StepLanguage, TimesMayBeFormulas) {
  EXPECT_NEAR(run_language("[{set: {delay: 5ms}}, {wait: 2 * delay}]").mean_ms("send"),
              kRoundTrip + 10,
              0.01);
  EXPECT_NEAR(
      run_language("[{work: bytes / 16kbps}]").mean_ms("send"), kRoundTrip + 100, 0.01);  // 200 B
  const Outcome late =
      run_language("[{call: slow.get, timeout: key * 1ms, on: {time_out: [{return: conflict}]}}]");
  EXPECT_EQ(late.operation("send").tally.completed, 100);
  EXPECT_NEAR(late.mean_ms("send"), kRoundTrip + 40, 0.01);
}

TEST(StepLanguage, ATimeMustBeADuration) {
  EXPECT_THAT(mistakes_in_steps("[{work: bytes}]"),
              HasSubstr("expected a duration, such as bytes / 800Mbps"));
  EXPECT_THAT(mistakes_in_steps("[{wait: key * 2}]"), HasSubstr("expected a duration"));
  EXPECT_THAT(mistakes_in_steps("[{wait: bytes + 5ms}]"),
              HasSubstr("cannot add quantities of different kinds"));
  EXPECT_THAT(mistakes_in_steps("[{call: rows.read, timeout: 2 * bites}]"),
              HasSubstr("did you mean \"bytes\"?"));
  EXPECT_THAT(mistakes_in_steps("[{work: 5}]"), HasSubstr("write 5s or 5ms"));
  EXPECT_EQ(mistakes_in_steps("[{work: 5 ms}]"), "");
  EXPECT_THAT(mistakes_in_steps("[{work: exponential(5ms)}]"), HasSubstr("{exponential: 5ms}"));
  EXPECT_THAT(mistakes_in_steps("[{work: -5ms}]"), HasSubstr("at least 0s"));
}

TEST(StepLanguage, ACallMayBelongToAnotherUser) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, users: 1, arrivals: {constant: 10/s}, calls: api.send}
  api: {kind: service, on: {send: [{call: inbox.add, user: user + 7}]}}
  inbox: {kind: service, on: {add: [{call: sum.add, value: user}]}}
  sum: {kind: counters, by: value}
run: {duration: 10.05s}
)");
  EXPECT_EQ(outcome.value("added(sum)"), 700);
}

}  // namespace
}  // namespace napkin::components
