#pragma once

#include <optional>     // optional
#include <string>       // string
#include <string_view>  // string_view
#include <vector>

#include "models/algorithms/resilience/adaptive_throttle.h"
#include "models/algorithms/resilience/circuit_breaker.h"
#include "models/algorithms/resilience/retry_budget.h"
#include "models/common/calls/split_writes.h"
#include "models/common/client/client_keys.h"
#include "sim/component/call_reference.h"
#include "sim/component/profile.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// `breaker` of a call.
struct BreakerKeys {
  algorithms::CircuitBreaker::Options options;
  Scope scope = Scope::kInstance;
  std::optional<Duration> probe_timeout{};
};

void declare(Declaration<BreakerKeys>& keys);

/// `throttle` of a call.
struct ThrottleKeys {
  algorithms::AdaptiveThrottle::Options options;
};

void declare(Declaration<ThrottleKeys>& keys);

/// `limit` of a call: the calls in progress at once.
struct CallLimit {
  std::int64_t calls = 1;
  Node node{};  ///< in the scenario
};

/// The policy of a call; the same keys wherever a scenario calls something.
struct PolicyKeys {
  std::optional<Duration> deadline;  ///< of the call with all its attempts
  std::optional<RetryKeys> retry;
  std::optional<Duration> hedge_after;
  bool tied = false;  ///< with hedge_after, see TiedRequest
  std::optional<BreakerKeys> breaker;
  std::optional<ThrottleKeys> throttle;
  std::optional<CallLimit> limit;
  std::optional<ConnectionKeys> connections;
  std::optional<TcpKeys> tcp;
  std::optional<ClientKeys> client;  ///< overrides that of the callee
  bool streams = false;              ///< set by a kind: the timeout limits only the silence
  bool is_handshake = false;  ///< likewise: each attempt counts as a call, see handshake_end.h

  /// True if a call is exactly one request: no retries, and no policy that could reject it.
  [[nodiscard]] bool is_single_try() const {
    return !retry && !hedge_after && !breaker && !throttle && !limit && !connections && !tcp &&
           !(client && client->retry);
  }

  /// True if a call needs only its timeout.
  [[nodiscard]] bool is_plain() const { return is_single_try() && !deadline && !client; }

  /// Reports `client.cancels` in a call that no request of another caller causes.
  void refuse_cancelling(const KeyPlaces& places) const;
};

void declare(Declaration<PolicyKeys>& keys);

/// The name of a pool as a resource: its own name, or "connections_rows" for calls to `rows`.
[[nodiscard]] std::string pool_name(const ConnectionKeys& keys, std::string_view callee);

/// Nothing if the policy has no pool.
[[nodiscard]] std::optional<Profile::Limit> pool_of(const PolicyKeys& policy,
                                                    std::string_view callee);

/// The pool and the limit that a call holds.
[[nodiscard]] std::vector<Profile::Limit> limits_of(const PolicyKeys& policy,
                                                    std::string_view callee);

/// `timeout`, beside the policy of a call: how long one attempt waits.
inline constexpr std::string_view kTimeoutHelp =
    "how long one attempt waits for its reply; the server continues to work on it";

template <class Options>
void declare_timeout(Declaration<Options>& keys, Duration Options::* member) {
  keys.duration("timeout", member)
      .more_than("0s")
      .otherwise("1s")
      .role(KeyRole::kTimeout)
      .help(std::string(kTimeoutHelp))
      .setting()
      .more("timeouts", "a hung server holds its callers for longer")
      .less("timeouts fault", "slow answers count as failures")
      .usual("10ms", "1d");
}

}  // namespace napkin::components
