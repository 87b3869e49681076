#include "models/common/calls/call_keys.h"

#include "models/common/calls/caller_pool.h"

// In the namespace of the structs, which belong to the algorithms, so that the compiler finds them.
namespace napkin::algorithms {

void declare(Declaration<CircuitBreaker::Options>& keys) {
  keys.about("A circuit breaker: stops calls to a target that keeps failing");
  keys.count("failures", &CircuitBreaker::Options::failures_max)
      .otherwise("5")
      .help("consecutive failures that open the breaker; 0: no such limit")
      .setting()
      .less("fault", "one hiccup may take a server out")
      .more("failures", "a dead server is noticed later")
      .usual("", "100")
      .role(KeyRole::kFailuresInRow)
      .lumps(Lumping::kThreshold);
  keys.ratio("failure_ratio", &CircuitBreaker::Options::failure_ratio)
      .otherwise("0%")
      .help("failure rate in the window that opens the breaker; 0%: no such limit")
      .setting()
      .less("fault", "a few failures open the breaker")
      .more("failures", "a failing callee gets calls for longer")
      .role(KeyRole::kFailureShare)
      .lumps(Lumping::kThreshold);
  keys.count("calls_min", &CircuitBreaker::Options::calls_min)
      .at_least(1)
      .otherwise("20")
      .acts_unless("failure_ratio", {"0%"})
      .help("calls in the window before the failure rate counts")
      .setting()
      .role(KeyRole::kCallsToJudge)
      .lumps(Lumping::kThreshold);
  keys.duration("window", &CircuitBreaker::Options::window)
      .more_than("0s")
      .otherwise("10s")
      .acts_unless("failure_ratio", {"0%"})
      .help("time over which the failure rate is measured")
      .setting()
      .role(KeyRole::kFailureWindow);
  keys.duration("open_for", &CircuitBreaker::Options::open_for)
      .role(KeyRole::kAvoidance)
      .more_than("0s")
      .otherwise("30s")
      .help("how long an open breaker rejects all calls")
      .setting()
      .less("failures", "a failing callee is tried more often")
      .more("timeouts", "calls are rejected for longer")
      .usual("100ms", "10min");
  keys.count("probes", &CircuitBreaker::Options::probes_max)
      .at_least(1)
      .otherwise("1")
      .help("concurrent test calls after that time")
      .setting()
      .lumps(Lumping::kOfEvent);
  keys.count("successes_to_close", &CircuitBreaker::Options::successes_to_close)
      .role(KeyRole::kSuccessesInRow)
      .at_least(1)
      .otherwise("1")
      .help("successful test calls that close the breaker")
      .setting()
      .lumps(Lumping::kOfEvent);
  keys.check([](const CircuitBreaker::Options& options, const KeyPlaces& places) {
    if (options.failures_max == 0 && options.failure_ratio == 0) {
      places.error("failures", "this breaker never opens", "give failures or failure_ratio");
    }
  });
}

void declare(Declaration<AdaptiveThrottle::Options>& keys) {
  keys.about("A throttle in the caller: drops requests that an overloaded server would reject");
  keys.number("k", &AdaptiveThrottle::Options::k)
      .at_least(1)
      .otherwise("2")
      .help("requests sent for each accepted one; with 1, the load does not return after a fault")
      .setting()
      .more("failures", "an overloaded callee gets more calls")
      .less("timeouts", "calls are dropped sooner")
      .usual("1", "10");
  keys.duration("window", &AdaptiveThrottle::Options::window)
      .more_than("0s")
      .otherwise("120s")
      .help("time over which accepted requests are counted")
      .setting();
}

}  // namespace napkin::algorithms

namespace napkin::components {

namespace {

Value<CallLimit> limit_value() {
  const Value<std::int64_t> plain = values::count<std::int64_t>();
  return {plain.info, [plain](const Node& node, const ValueInfo& info, const ReadContext& context) {
            const std::optional<std::int64_t> calls = plain.read(node, info, context);
            return calls ? std::optional(CallLimit{*calls, node}) : std::nullopt;
          }};
}

Profile::Limit limit_of_pool(const ConnectionKeys& pool, std::string_view callee) {
  return {.name = pool_name(pool, callee),
          .size = static_cast<double>(pool.maximum),
          .is_shared = pool.name.has_value(),
          .node = pool.node,
          .key = "max",
          .scope = pool.per.value_or(Profile::PoolScope::kComponent)};
}

}  // namespace

std::string pool_name(const ConnectionKeys& keys, std::string_view callee) {
  return keys.name.value_or(callee.empty() ? "connections" : "connections_" + std::string(callee));
}

std::optional<Profile::Limit> pool_of(const PolicyKeys& policy, std::string_view callee) {
  return policy.connections ? std::optional(limit_of_pool(*policy.connections, callee))
                            : std::nullopt;
}

std::optional<Profile::Limit> caller_pool_of(const std::optional<ClientKeys>& client) {
  return client && client->connections && !client->connections->is_multiplexed()
             ? std::optional(limit_of_pool(*client->connections, ""))
             : std::nullopt;
}

std::vector<Profile::Limit> limits_of(const PolicyKeys& policy, std::string_view callee) {
  std::vector<Profile::Limit> limits;
  if (policy.connections && !policy.connections->is_multiplexed()) {
    limits.push_back(*pool_of(policy, callee));
  } else if (!policy.connections && policy.client && policy.client->connections &&
             !policy.client->connections->is_multiplexed()) {
    limits.push_back(limit_of_pool(*policy.client->connections, callee));
    limits.back().is_shared = true;
  }
  if (policy.limit) {
    limits.push_back({.name = "limit_" + std::string(callee),
                      .size = static_cast<double>(policy.limit->calls),
                      .node = policy.limit->node});
  }
  return limits;
}

void PolicyKeys::refuse_cancelling(const KeyPlaces& places) const {
  if (client && client->cancels) {
    places.error_at(client->node.at("cancels"),
                    "cancels has no effect, because only a step has a caller that can leave",
                    "remove cancels");
  }
}

void declare(Declaration<BreakerKeys>& keys) {
  keys.about("A circuit breaker: stops calls to a target that keeps failing");
  keys.topic("breaker");
  keys.include(&BreakerKeys::options);
  keys.duration("probe_timeout", &BreakerKeys::probe_timeout)
      .more_than("0s")
      .help("timeout of a test call; default: that of the call")
      .setting()
      .usual("10ms", "5min");
  keys.choice<Scope>("scope",
                     &BreakerKeys::scope,
                     {{"instance", Scope::kInstance},
                      {"server", Scope::kServer},
                      {"component", Scope::kComponent},
                      {"key", Scope::kKey}})
      .otherwise("instance")
      .help(
          "who has a breaker: each calling instance or each of the written users, each of them for "
          "each server that it calls, all of them together, or each key")
      .setting();
}

void declare(Declaration<ThrottleKeys>& keys) {
  keys.about("A throttle in the caller: drops requests that an overloaded server would reject");
  keys.topic("throttle");
  keys.include(&ThrottleKeys::options);
}

void declare(Declaration<PolicyKeys>& keys) {
  keys.about("How a call is made");
  keys.duration("deadline", &PolicyKeys::deadline)
      .more_than("0s")
      .help("time limit of all attempts and of the calls that they cause")
      .setting()
      .more("timeouts", "a hung server holds its callers for longer")
      .less("timeouts fault", "slow answers count as failures")
      .usual("10ms", "1h");
  keys.object("retry", &PolicyKeys::retry)
      .role(KeyRole::kRetry)
      .help("retry failed calls")
      .setting()
      .add("{retries: 2, budget: 20%}", "failures", "a request may run twice")
      .to("null", "timeouts", "a short fault reaches the users");
  keys.duration("hedge_after", &PolicyKeys::hedge_after)
      .help("send a second request if no reply came by then")
      .setting()
      .less("", "more requests are sent twice")
      .more("busy")
      .to("null", "busy");
  keys.boolean("tied", &PolicyKeys::tied)
      .otherwise("false")
      .help("with hedge_after: the first server to begin stops the other")
      .setting();
  keys.object("breaker", &PolicyKeys::breaker)
      .help("stop calling a target that keeps failing")
      .setting()
      .add("{}", "timeouts", "calls are rejected while it is open")
      .to("null", "failures", "a failing callee keeps getting calls");
  keys.object("throttle", &PolicyKeys::throttle)
      .help("drop requests while the target rejects many of them")
      .setting()
      .to("null", "failures", "an overloaded callee keeps getting calls");
  keys.key("limit", &PolicyKeys::limit, limit_value())
      .at_least(1)
      .help("calls in progress at once; further ones are rejected")
      .setting()
      .more("failures", "the callee gets more calls at once")
      .less("fault timeouts", "calls are rejected sooner")
      .add("5", "fault", "further calls are rejected")
      .lumps(Lumping::kCrowd);
  keys.key("connections", &PolicyKeys::connections, connections_value())
      .help("connection pool; a call keeps one for all its attempts");
  keys.object("tcp", &PolicyKeys::tcp).help("a request that the program writes in several parts");
  keys.key("client", &PolicyKeys::client, client_value())
      .help("a client of its own, over the section client of the callee");
  keys.go_with({"tied"}, {"hedge_after"});
  keys.check([](const PolicyKeys& options, const KeyPlaces& places) {
    if (options.tied && !options.hedge_after) {
      places.error("tied", "tied needs hedge_after", "write hedge_after: 0ms for two at once");
    }
    if (options.connections && options.connections->are_real() &&
        (options.tcp || options.hedge_after)) {
      places.error(options.tcp ? "tcp" : "hedge_after",
                   "such requests do not use the connections of multiplex, max_age, idle_timeout "
                   "and open_work",
                   "remove this key, or those");
    }
    if (options.tcp && options.hedge_after) {
      places.error(
          "tcp",
          "expected either tcp or hedge_after, found both: hedged requests are sent whole",
          "remove tcp, as if it had no_delay: true; or write retry instead of hedge_after");
    }
  });
}

}  // namespace napkin::components
