// The breakers, retry budgets and throttles of a call, in their scopes. On a host with separate
// users, each of them is an instance.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "models/common/calls/call_keys.h"
#include "sim/net/endpoint.h"

namespace napkin::components {

template <class State>
class StatesByNumber;

class RetryBudgets {
 public:
  /// Calls with the same `purpose` and settings share the budgets of a component. The purpose is a
  /// phrase such as "calls to rows". Requires: `keys` has a budget.
  RetryBudgets(Host& host, const RetryKeys& keys, const std::string& purpose);

  void on_request(const Request& request);
  [[nodiscard]] bool try_retry(const Request& request);

 private:
  struct Budget;
  class FloorWatch;

  [[nodiscard]] std::uint64_t number_of(const Request& request) const;

  Kernel& kernel_;
  bool is_by_key_;
  bool is_by_user_;
  std::shared_ptr<StatesByNumber<Budget>> budgets_;
  std::shared_ptr<FloorWatch> watch_;
};

class Breakers {
 public:
  /// The permission for one attempt.
  struct Pass {
    std::shared_ptr<algorithms::CircuitBreaker> breaker;
    algorithms::CircuitBreaker::Permit permit;
    std::optional<Duration> timeout;  ///< in place of that of the call
    std::uint64_t number = 0;         ///< of the breaker
  };

  /// For `purpose`, see RetryBudgets.
  Breakers(Host& host, const BreakerKeys& keys, const std::string& purpose);

  /// Nothing if the breaker is open. `server` is null unless each server has a breaker.
  [[nodiscard]] std::optional<Pass> admit(const Request& request, const Endpoint* server);
  void report(const Pass& pass, bool has_answer);

 private:
  Host& host_;
  bool is_by_key_;
  bool is_by_user_;
  bool counts_successes_;
  std::optional<Duration> probe_timeout_;
  std::shared_ptr<StatesByNumber<algorithms::CircuitBreaker>> breakers_;
};

class Throttles {
 public:
  Throttles(Host& host, const ThrottleKeys& keys);

  /// `uniform` is a random number between 0 and 1.
  [[nodiscard]] bool admit(const Request& request, double uniform);
  void on_accepted(const Request& request);

 private:
  Kernel& kernel_;
  bool is_by_user_;
  std::shared_ptr<StatesByNumber<algorithms::AdaptiveThrottle>> throttles_;
};

}  // namespace napkin::components
