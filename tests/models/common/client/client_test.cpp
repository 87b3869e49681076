// Callers of dead servers, with every way of sending.
#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// 100 requests per second for 20 s reach `api` in some way. `api[0]` has a fault from 2 s on.
Outcome run_with(const std::string& front, const std::string& keys, const std::string& fault) {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 100/s}}, calls: front.get}}
  front: {}
  api: {{kind: service, replicas: 4, on: {{get: [{{work: 1ms}}]}}{}}}
run: {{duration: 20s}}
timeline: [{{at: 2005ms, {}}}]
expect: ["failed(get, after 10s) == 0"]
)",
                         front,
                         keys.empty() ? "" : ", " + keys,
                         fault));
}

const char* const kCaller = "{kind: service, on: {get: [{call: api.get, timeout: 200ms}]}}";
const char* const kSender = "{kind: service, on: {get: [{publish: api.get}]}}";
const char* const kKill = "kill: 'api[0]'";

const std::vector<std::string> kCallers{
    kCaller,
    "{kind: service, on: {get: [{parallel: [{call: api.get, timeout: 200ms}]}]}}",
    "{kind: service, on: {get: [{call: api.get, timeout: 200ms, connections: {max: 4}}]}}",
    "{kind: service, on: {get: [{call: api.get, timeout: 200ms, limit: 100}]}}",
    "{kind: balancer, to: [api.get], timeout: 200ms}",
    "{kind: limiter, to: [api.get], limit: 1000, timeout: 200ms}",
    "{kind: cache, ttl: 1ms, behind: {call: api.get, timeout: 200ms}}"};

double first_objective(const Outcome& outcome) {
  return outcome.result.expectations.front().value.value_or(-1);
}

TEST(Client, ARefusedRequestGoesToTheNextServer) {
  for (const std::string& front : kCallers) {
    EXPECT_EQ(run_with(front, "", kKill).failed("get"), 0) << front;
  }
}

TEST(Client, ASilentServerStaysInTheListUnlessTimeoutsOrChecksCount) {
  for (const std::string fault :
       {"pause: 'api[0]'", "isolate: 'api[0]'", "kill: 'api[0]', power_fails: true"}) {
    EXPECT_NEAR(first_objective(run_with(kCaller, "", fault)), 250, 1) << fault;
    for (const std::string& front : kCallers) {
      for (const std::string keys : {"client: {timeouts: 2}", "client: {check: {every: 1s}}"}) {
        EXPECT_EQ(first_objective(run_with(front, keys, fault)), 0) << front << keys << fault;
      }
    }
  }
}

TEST(Client, AServerThatIsBackGetsItsShareAgain) {
  for (const std::string& front : joined(kCallers, std::vector<std::string>{kSender})) {
    for (const std::string fault : {"kill: 'api[0]', for: 2s", "isolate: 'api[0]', for: 2s"}) {
      // It has a quarter of the requests, apart from its 2 s and the next probes.
      const Outcome outcome = run_with(front, "client: {timeouts: 1}", fault);
      EXPECT_NEAR(static_cast<double>(outcome.arrived_at("api[0]", "get")), 425, 30)
          << front << fault;
    }
  }
}

TEST(Client, AScenarioCanAskForOneThatLearnsNothing) {
  const auto failures = [](const std::string& keys) {
    return first_objective(run_with(kCaller, "client: {next_server: false" + keys + "}", kKill));
  };
  EXPECT_NEAR(failures(", eject_for: 0s"), 250, 1);
  EXPECT_NEAR(failures(", probe: requests"), 10, 1);  // one after each ejection of 1 s
  EXPECT_EQ(failures(""), 0);
}

TEST(Client, TheKeysOfACallWinOverThoseOfTheCallee) {
  const Outcome outcome =
      run_with("{kind: service, on: {get: [{call: api.get, client: {next_server: true}}]}}",
               "client: {next_server: false, eject_for: 0s}",
               kKill);
  EXPECT_EQ(outcome.failed("get"), 0);
}

TEST(Client, EachHostPaysForItsOwnView) {
  const std::string keys = "client: {next_server: false}";
  const auto callers = [](int replicas) {
    return fmt::format(
        "{{kind: service, replicas: {}, balance: random, on: {{get: [{{call: api.get}}]}}}}",
        replicas);
  };
  EXPECT_EQ(run_with(callers(1), keys, kKill).failed("get"), 1);
  EXPECT_EQ(run_with(callers(8), keys, kKill).failed("get"), 8);
  EXPECT_EQ(run_with(callers(1), "client: {next_server: false, views: 5}", kKill).failed("get"), 5);
}

TEST(Client, AnUnreachableHostCostsOnlyTheTimeoutOfConnecting) {
  const Outcome outcome =
      run_with(kCaller, "client: {connect_timeout: 50ms}", "kill: 'api[0]', power_fails: true");
  EXPECT_EQ(outcome.failed("get"), 0);
  EXPECT_NEAR(outcome.max_ms("get"), 50 + 1 + 3 * kHop, 0.01);  // one hop opens the next connection
}

TEST(Client, ItsTimeoutAndRetryApplyToCallsWithoutTheirOwn) {
  const char* const plain = "{kind: service, on: {get: [{call: api.get}]}}";
  const Outcome outcome =
      run_with(plain, "client: {timeout: 50ms, retry: {backoff: immediate}}", "pause: 'api[0]'");
  EXPECT_EQ(outcome.failed("get"), 0);
  EXPECT_NEAR(outcome.max_ms("get"), 50 + 1 + 2 * kHop, kHop);
}

TEST(Client, LearnsOfANewServerByItsRule) {
  const auto share_of_new = [](const std::string& keys) {
    const Outcome outcome = run_with(kCaller, keys, "add: {to: api, replicas: 1}");
    return static_cast<double>(outcome.arrived_at("api[4]", "get"));
  };
  EXPECT_NEAR(share_of_new(""), 18 * 20, 2);
  EXPECT_NEAR(share_of_new("client: {learns_after: 8s}"), 10 * 20, 2);
  EXPECT_THAT(share_of_new("client: {learns: period, learns_after: 8s}"),
              testing::AllOf(testing::Gt(10 * 20), testing::Lt(18 * 20)));
  EXPECT_EQ(share_of_new("client: {learns: failure}"), 0);
}

TEST(Client, CancelsItsCallWhenItsOwnCallerHasLeft) {
  const auto in_progress = [](const std::string& keys) {
    return first_objective(run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.get, timeout: 100ms}
  web: {kind: service, on: {get: [{call: api.get, timeout: 1min)" +
                               keys + R"(}]}}
  api: {kind: service, on: {get: [{wait: 2s}]}}
run: {duration: 10s}
expect: ["in_progress(web, after 5s) > 0"]
)"));
  };
  EXPECT_NEAR(in_progress(""), 10 * 2, 0.1);
  EXPECT_NEAR(in_progress(", client: {cancels: true}"), 10 * 0.1, 0.1);
}

// With a counter of its own, each of 30 callers looks random to a server: M/M/1 at 80% load has a
// mean of 500 ms. One shared counter would give about 300 ms.
TEST(Client, CallersShareNoCounter) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 80/s}, calls: web.page, timeout: 60s}
  web: {kind: service, replicas: 30, balance: random, on: {page: [{call: back.get, timeout: 60s}]}}
  back: {kind: service, replicas: 10, cores: 1, on: {get: [{work: {exponential: 100ms}}]}}
run: {duration: 20min, warm_up: 1min, trace: false}
)");
  EXPECT_THAT(outcome.mean_ms("page"), testing::AllOf(testing::Gt(360), testing::Lt(500)));
}

TEST(Client, EveryKindOfStoreHidesADeadServer) {
  for (const std::string store : {"{kind: cache, replicas: 3, copies: 2, warm: {objects: 100}}",
                                  "{kind: key_value}",
                                  "{kind: key_value, like: cassandra, r: 2, w: 2}"}) {
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 50/s}, calls: store.get, users: 100}
  store: )" + store + R"(
run: {duration: 60s}
timeline: [{at: 2010ms, kill: "store[1]"}]
)");
    EXPECT_EQ(outcome.failed("get"), 0) << store;
  }
}

TEST(Client, AFollowerHoldsRequestsDuringAnElection) {
  const auto failures = [](const std::string& entry) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: rows.write, timeout: 3s}
  rows: {kind: sql, like: etcd, client: {entry: )" +
               entry + R"(}}
run: {duration: 20s}
timeline: [{at: 5s, pause: "rows.shard[0].primary", for: 8s}]
)")
        .failed("write");
  };
  // The follower forwards to the hung leader until the election timeout of 1 to 2 s.
  EXPECT_THAT(failures("follower"), testing::AllOf(testing::Ge(18), testing::Le(42)));
  // A caller of the leader notices nothing until its own timeout.
  EXPECT_GE(failures("primary"), 60);
}

TEST(Client, AKeyWithoutAnEffectIsAMistake) {
  EXPECT_THAT(mistakes_in("components: {db: {kind: sql, client: {balance: random}}}\n"),
              testing::HasSubstr("balance has no effect on the callers of this component"));
}

TEST(OneWayMessages, ARefusedOneGoesToTheNextServer) {
  const Outcome outcome = run_with(kSender, "", kKill);
  EXPECT_EQ(outcome.component("api").one_way.completed, outcome.completed("get"));
  EXPECT_EQ(outcome.component("api").one_way.failed_total(), 0);
}

TEST(OneWayMessages, EachIsHandledOrWaitsOrIsDroppedForAReason) {
  struct Case {
    const char* keys;
    const char* fault;
    const char* reason;
    double dropped;
  };

  for (const Case& one :
       {Case{"", "kill: api, for: 5s", "refused", 500},
        Case{"", "isolate: 'api[0]'", "unreachable", 450},
        Case{"client: {timeouts: 1}", "isolate: 'api[0]'", "unreachable", 25},  // for 1 s
        Case{"client: {next_server: false, eject_for: 0s}", kKill, "refused", 450}}) {
    const Outcome outcome = run_with(kSender, one.keys, one.fault);
    const Tally& messages = outcome.component("api").one_way;
    EXPECT_EQ(messages.arrived, outcome.completed("get")) << one.fault;
    EXPECT_NEAR(static_cast<double>(messages.failed.at(one.reason)), one.dropped, 2) << one.fault;
    EXPECT_NEAR(static_cast<double>(messages.arrived - messages.completed), one.dropped, 2);
  }
}

TEST(OneWayMessages, FindTheNewLeaderOfAPartition) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: web.order}
  web: {kind: service, on: {order: [{publish: log.publish}]}}
  log: {kind: queue, brokers: 3, partitions: 3, replicas: 3, fail_over_after: 500ms,
        consumers: [{call: worker.handle}]}
  worker: {kind: service, on: {handle: [{work: 1ms}]}}
run: {duration: 30s}
timeline: [{at: 2s, kill: "log[0]", for: 3s}]
expect: ["dropped(log, after 3s) == 0"]
)");
  EXPECT_EQ(first_objective(outcome), 0);
  // A third of the messages has no leader for 500 ms.
  EXPECT_NEAR(static_cast<double>(outcome.component("log").one_way.failed_total()), 17, 10);
}

TEST(Zones, AProviderIsOutsideAllOfThem) {
  const auto failures = [](const std::string& keys) {
    return run(R"(
regions: {us: {zones: 3}}
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: api.pay}
  api: {kind: service, replicas: 3, on: {pay: [{call: bank.charge}]}}
  bank: {kind: service, on: {charge: [{work: 1ms}]})" +
               keys + R"(}
run: {duration: 10s}
timeline: [{at: 5020ms, kill: "us.zone[0]", power_fails: false}]
)")
        .failed("pay");
  };
  EXPECT_NEAR(static_cast<double>(failures("")), 100, 1);
  EXPECT_EQ(failures(", belongs_to: provider"), 0);
}

TEST(Client, RenewsAnEmptyList) {
  const Outcome outcome =
      run_with(kCaller, "start_up: 1s, client: {learns: failure}", "crash: api");
  EXPECT_EQ(first_objective(outcome), 0);
}

TEST(Client, FindsTheNewPrimaryAlsoWithRareRequests) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 0.1/s}, calls: db.write}
  db: {kind: sql, replicas: 3, fail_over_after: 1s}
run: {duration: 200s}
timeline: [{at: 12s, pause: "db.shard[0].primary"}]
)");
  EXPECT_EQ(outcome.failed("write"), 1);
}

TEST(Client, ReturnsToAPrimaryThatWasOnlySlow) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 0.1/s}, calls: db.write}
  db: {kind: sql, replicas: 2, replication: semi_sync, acknowledge_timeout: 5s, fail_over_after: 1s}
run: {duration: 200s}
timeline: [{at: 12s, pause: "db.shard[0].node[1]"}]
)");
  EXPECT_EQ(outcome.failed("write"), 2);  // one waits for the replica, and one tries it
}

TEST(Client, ABalancerPassesTheArgumentsOfAStepToAQueue) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.get}
  web: {kind: service, on: {get: [{call: front.publish, first: 1}]}}
  front: {kind: balancer, to: [log.publish]}
  log: {kind: queue}
run: {duration: 1.05s}
)");
  EXPECT_EQ(outcome.completed("get"), 10);
}

TEST(Client, ANameWithoutAnAddressFailsEachCall) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: outer.get}
  outer: {kind: dns, to: [inner.get]}
  inner: {kind: dns, to: [outer.get]}
run: {duration: 1.05s}
)");
  EXPECT_EQ(outcome.failed("get", "unavailable"), 10);
  EXPECT_THAT(outcome.result.warnings(),
              testing::Contains(testing::HasSubstr("lead to each other")));
}

TEST(Client, FindsTheNewPrimaryAlsoIfEachCallOpensAConnection) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 2/s}, calls: db.write, connections: {max_age: 100ms}}
  db: {kind: sql, replicas: 3, fail_over_after: 1s}
run: {duration: 60s}
timeline: [{at: 2s, pause: "db.shard[0].primary"}]
expect: ["failed(write, after 10s) == 0"]
)");
  EXPECT_EQ(first_objective(outcome), 0);
}

TEST(Client, AServerOfACacheLeavesOutASilentCopy) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: hot.get}
  hot: {kind: cache, replicas: 3, copies: 2, client: {timeouts: 1}}
run: {duration: 60s}
timeline: [{at: 2s, pause: "hot[0]"}]
expect: ["failed(get, after 20s) == 0"]
)");
  EXPECT_EQ(first_objective(outcome), 0);
}

TEST(Client, AWriteOfSeveralKeysWaitsOnlyForTheirQuorums) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: web.put}
  web: {kind: service, on: {put: [{call: db.put, keys: [key, key + 1]}]}}
  db: {kind: key_value, client: {check: {every: 100ms, timeout: 100ms}}}
run: {duration: 30s}
timeline: [{at: 1500ms, pause: "db[0]"}]
)");
  EXPECT_EQ(outcome.failed("put"), 0);
  EXPECT_LT(outcome.max_ms("put"), 10);
}

// The server answers after a pause of 2 s, and dies before its data has a second place.
TEST(Client, AWriteWhoseCallerHasLeftIsNotLost) {
  const auto lost = [](const std::string& call, const std::string& timeout) {
    return first_objective(run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.put, timeout: 1min}
  web: {kind: service, on: {put: [{)" +
                               call + ", timeout: " + timeout + R"(}]}}
  db: {kind: cache, behind: {call: rows.read, write: rows.write, write_back: 1min}}
  rows: {kind: sql}
run: {duration: 3s}
timeline:
  - {at: 0s, pause: db, for: 2050ms}
  - {at: 2060ms, kill: db}
expect: [lost(db) == 0]
)"));
  };
  EXPECT_EQ(lost("call: db.put", "5s"), 20);
  EXPECT_EQ(lost("call: db.put", "10ms"), 0);
  EXPECT_EQ(lost("call: db.put, keys: [key, key + 1]", "5s"), 40);
  EXPECT_EQ(lost("call: db.put, keys: [key, key + 1]", "10ms"), 0);
}

}  // namespace
}  // namespace napkin::components
