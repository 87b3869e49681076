#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

TEST(Service, AnswersAfterTheWayThereTheWorkAndTheWayBack) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.send}
  api: {kind: service, on: {send: [{work: 1ms}]}}
run: {duration: 10s}
)");
  EXPECT_EQ(outcome.completed("send"), 99);  // at 0.1s, 0.2s ...; that of 10.0s is under way
  EXPECT_EQ(outcome.operation("send").tally.in_flight, 1);
  EXPECT_NEAR(outcome.min_ms("send"), 0.25 + 1 + 0.25, 0.002);
  EXPECT_NEAR(outcome.max_ms("send"), 0.25 + 1 + 0.25, 0.002);
}

TEST(Service, ReportsHowBusyItsCoresWere) {
  // 100 requests a second of 20 ms on 4 cores.
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: api.send}
  api: {kind: service, cores: 4, on: {send: [{work: 20ms}]}}
run: {duration: 10s}
)");
  EXPECT_NEAR(outcome.instance("api[0]").resources.at(0).utilisation, 0.5, 0.005);
  EXPECT_EQ(outcome.instance("api[0]").resources.at(0).capacity, 4);
}

TEST(Service, TurnsAwayWhatItsQueueHasNoRoomFor) {
  // Each second a request of 1 s is served, one waits, the others are turned away.
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.send, timeout: 5s}
  api: {kind: service, cores: 1, queue: 1, on: {send: [{work: 1s}]}}
run: {duration: 10s}
)");
  EXPECT_EQ(outcome.completed("send"), 9);  // ends at 1.1s, 2.1s ... 9.1s
  EXPECT_EQ(outcome.failed("send", "overloaded"), 99 - 9 - 2);
  EXPECT_EQ(outcome.instance("api[0]").resources.at(0).queue_maximum, 1);
}

// 10 requests a second: 50 before the change, 40 while it lasts, and 10 after it.
TEST(Service, ReadsItsSettingsForEachRequest) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, users: 1, arrivals: {constant: 10/s}, calls: web.get}
  web:
    kind: service
    settings: {open: 0%, limit: 5ms}
    on: {get: [{branch: [{when: user < open, steps: [{fail: unavailable}]}, {steps: []}]}]}
timeline: [{at: 4.95s, set: web.open, to: 100%, for: 4s}]
run: {duration: 10.05s}
)");
  EXPECT_EQ(outcome.failed("get", "unavailable"), 40);
  const auto mistakes = [](const std::string& setting) {
    return mistakes_in("components:\n  web: {kind: service, settings: {" + setting +
                       "}, on: {get: [{work: 1ms}]}}\n");
  };
  EXPECT_THAT(mistakes("key: 5%"), testing::HasSubstr("\"key\" is a name of the request"));
  EXPECT_THAT(mistakes("open: five"), testing::HasSubstr("expected a number or a quantity"));
}

// Of 10 requests a second, 20 begin while the service is closed. Each waits until it opens.
TEST(Service, ARequestSeesASettingChangeUntilItSetsThatName) {
  const auto failures = [](const std::string& first_step) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.get, timeout: 1min}
  web:
    kind: service
    settings: {closed: 0}
    on:
      get:
        - )" + first_step +
               R"(
        - {while: closed > 0, repeat: 30, steps: [{wait: 100ms}]}
        - branch: [{when: closed > 0, steps: [{fail: unavailable}]}, {steps: []}]
timeline: [{at: 0.95s, set: web.closed, to: 1, for: 2s}]
run: {duration: 7s}
)")
        .failed("get", "unavailable");
  };
  EXPECT_EQ(failures("wait: 1ms"), 0);
  EXPECT_EQ(failures("set: {closed: closed}"), 20);
}

TEST(Service, AdmitsNoMoreRequestsThanItsLimit) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: api.send, timeout: 5s}
  api: {kind: service, cores: 100, requests: 10, on: {send: [{wait: 1s}]}}
run: {duration: 2s}
)");
  EXPECT_EQ(outcome.completed("send"), 10);
  EXPECT_GT(outcome.failed("send", "overloaded"), 100);
}

TEST(Service, ACrashResetsWhatIsUnderWayAndRefusesTheRestUntilItIsBack) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.send, timeout: 5s}
  api: {kind: service, eject_for: 0s, on: {send: [{work: 50ms}]}}
run: {duration: 10s}
timeline: [{at: 5.02s, kill: "api[0]", for: 1s}]
)");
  EXPECT_EQ(outcome.failed("send", "reset"), 1);     // that of 5.0s
  EXPECT_EQ(outcome.failed("send", "refused"), 10);  // 5.1s to 6.0s
  EXPECT_EQ(outcome.completed("send"), 99 - 11);
}

TEST(Service, AnInstanceThatDiedIsPassedOver) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: api.send}
  api: {kind: service, replicas: 2, on: {send: [{work: 1ms}]}}
run: {duration: 10s}
timeline: [{at: 4.999s, kill: "api[1]"}]
)");
  EXPECT_EQ(outcome.failed("send"), 0);
  EXPECT_EQ(outcome.decisions(DecisionType::kEjected), 1);
}

TEST(Service, ADeadDatabaseDoesNotMakeItLookDead) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, requests: [
    {call: api.read, share: 50%}, {call: api.ping, share: 50%}]}
  api: {kind: service, on: {read: [{call: db.read}], ping: [{work: 1ms}]}}
  db: {kind: sql}
run: {duration: 10s}
timeline: [{at: 1s, kill: "db"}]
)");
  EXPECT_EQ(outcome.failed("ping"), 0);
  EXPECT_GT(outcome.failed("read", "unavailable"), 300);
}

std::string balanced_by(const std::string& policy, const std::string& key) {
  return R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: api.send, users: 100, key: )" +
         key + R"(}
  api: {kind: service, replicas: 4, balance: )" +
         policy + R"(, on: {send: [{work: 100us}]}}
run: {duration: 2s}
)";
}

TEST(Service, BalancesInTurn) {
  const Outcome outcome = run(balanced_by("round_robin", "1"));
  for (const char* const address : {"api[0]", "api[1]", "api[2]", "api[3]"}) {
    EXPECT_NEAR(static_cast<double>(outcome.arrived_at(address, "send")), 500, 1) << address;
  }
}

TEST(Service, BalancesByUserWhateverTheKey) {
  const Outcome outcome = run(balanced_by("ip_hash", "1"));
  for (const char* const address : {"api[0]", "api[1]", "api[2]", "api[3]"}) {
    EXPECT_GT(outcome.arrived_at(address, "send"), 100) << address;
  }
}

TEST(Service, BalancesByKeyWhoeverAsks) {
  const Outcome outcome = run(balanced_by("url_hash", "1"));
  int used = 0;
  for (const char* const address : {"api[0]", "api[1]", "api[2]", "api[3]"}) {
    used += outcome.arrived_at(address, "send") > 0 ? 1 : 0;
  }
  EXPECT_EQ(used, 1);
}

TEST(Service, LeavesTheChoiceToTheCaller) {
  const Outcome outcome = run(balanced_by("by_number", "6"));
  EXPECT_EQ(outcome.arrived_at("api[0]", "send"), 0);
  EXPECT_GT(outcome.arrived_at("api[2]", "send"), 1900);
}

TEST(Service, MessagesWithoutReplyDoNotCountAsConnections) {
  // Otherwise, least_connections would permanently avoid an instance that got a message.
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: front.send}
  front: {kind: service, on: {send: [{publish: api.note}, {publish: api.note}, {call: api.send}]}}
  api: {kind: service, replicas: 2, balance: least_connections,
        on: {send: [{work: 1ms}], note: [{work: 1ms}]}}
run: {duration: 10s}
)");
  EXPECT_GT(outcome.arrived_at("api[0]", "send"), 300);
  EXPECT_GT(outcome.arrived_at("api[1]", "send"), 300);
}

TEST(Balancer, FindsASilentServerOnlyByHealthChecks) {
  const auto failed = [](const std::string& check) {
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: front.send, timeout: 100ms}
  front: {kind: balancer, to: [api.send], )" +
                                check + R"(}
  api: {kind: service, replicas: 2, on: {send: [{work: 1ms}]}}
run: {duration: 40s}
timeline: [{at: 10s, kill: "api[1]", for: 20s, power_fails: true}]
)");
    return outcome.failed("send");
  };
  EXPECT_NEAR(static_cast<double>(failed("timeout: 10s")), 20 * 50, 2);
  // Two checks, a second apart and with a timeout of half a second: noticed after 1.5 to 2.5 s.
  const std::int64_t until_noticed = failed("check: {every: 1s, timeout: 500ms, failures: 2}");
  EXPECT_GE(until_noticed, 75);
  EXPECT_LE(until_noticed, 125);
}

TEST(Balancer, PassesRequestsOnAndRepliesBack) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: front.send}
  front: {kind: balancer, to: [api.send], cost: 100us}
  api: {kind: service, replicas: 3, on: {send: [{work: 1ms}]}}
run: {duration: 10s}
)");
  EXPECT_EQ(outcome.completed("send"), 99);
  EXPECT_NEAR(outcome.mean_ms("send"), 0.1 + 1 + 4 * 0.25, 0.003);
  EXPECT_EQ(outcome.arrived_at("api[0]", "send"), 33);
}

TEST(Balancer, SaysUnavailableForADeadInstanceAndPassesItOver) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: front.send}
  front: {kind: balancer, to: [api.send], eject_for: 20s, next_server: false}
  api: {kind: service, replicas: 3, on: {send: [{work: 1ms}]}}
run: {duration: 10s}
timeline: [{at: 5s, kill: "api[1]"}]
)");
  EXPECT_EQ(outcome.failed("send", "unavailable"), outcome.failed("send"));
  EXPECT_LE(outcome.failed("send"), 2);
  EXPECT_GE(outcome.failed("send"), 1);
}

// With any balancing policy of the machine, a row is on one shard, and only its primary takes
// writes.
TEST(Balancer, LeavesTheChoiceToWhoPlacesRequestsByKey) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: front.write, users: 1}
  front: {kind: balancer, to: [db.write], balance: random}
  db: {kind: sql, shards: 4, replicas: 2, write: 1ms}
run: {duration: 5.005s}
)");
  EXPECT_EQ(outcome.completed("write"), 500);
  int written_to = 0;
  for (const InstanceResult& instance : outcome.component("db").instances) {
    written_to += outcome.arrived_at(instance.address, "write") > 0 ? 1 : 0;
  }
  EXPECT_EQ(written_to, 1);
}

TEST(Balancer, FindsWhatACacheHoldsWhereItWasPut) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: api.get, users: 100}
  api: {kind: service, on: {get: [{call: front.put},
                                  {call: front.get, not_found: [{fail: overloaded}]}]}}
  front: {kind: balancer, to: [cache.get, cache.put], replicas: 2}
  cache: {kind: cache, replicas: 5, capacity: 1k}
run: {duration: 5.005s}
)");
  EXPECT_EQ(outcome.completed("get"), 500);
}

TEST(Balancer, StandsBeforeOneComponent) {
  const std::string mistakes = mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: front.send}
  front: {kind: balancer, to: [api.send, other.get]}
  api: {kind: service, on: {send: [{work: 1ms}]}}
  other: {kind: service, on: {get: [{work: 1ms}]}}
)");
  EXPECT_THAT(mistakes,
              HasSubstr("test.yaml:6:31: error: expected operations of a single component"));
}

TEST(Service, TellsAllMistakesWithTheirPlaces) {
  const std::string mistakes = mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.sent}
  api: {kind: service, coores: 4, on: {send: [{work: 1ms}]}}
  web: {kind: service, weights: [1], replicas: 2, on: {send: [{work: 1ms, wait: 1ms}]}}
  app: {kind: service}
)");
  EXPECT_THAT(mistakes, HasSubstr("test.yaml:6:24: error: unknown key \"coores\""));
  EXPECT_THAT(mistakes, HasSubstr("did you mean \"cores\"?"));
  EXPECT_THAT(mistakes, HasSubstr("expected exactly one action in a step"));
  EXPECT_THAT(mistakes, HasSubstr("\"on\""));
}

TEST(Service, KnowsItsOperations) {
  EXPECT_THAT(mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.sent}
  api: {kind: service, on: {send: [{work: 1ms}]}}
)"),
              HasSubstr("test.yaml:5:61: error: \"api\" (service) has no operation \"sent\""));
}

}  // namespace
}  // namespace napkin::components
