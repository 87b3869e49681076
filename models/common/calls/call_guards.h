// The breakers and retry budgets of a call, in their scopes.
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

  [[nodiscard]] Budget& budget_for(const Request& request);

  Kernel& kernel_;
  bool is_by_key_;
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
  };

  /// For `purpose`, see RetryBudgets.
  Breakers(Host& host, const BreakerKeys& keys, const std::string& purpose);

  /// Nothing if the breaker is open. `server` is null unless each server has a breaker.
  [[nodiscard]] std::optional<Pass> admit(const Request& request, const Endpoint* server);
  void report(const Pass& pass, bool has_answer);

 private:
  Host& host_;
  bool is_by_key_;
  std::optional<Duration> probe_timeout_;
  std::shared_ptr<StatesByNumber<algorithms::CircuitBreaker>> breakers_;
};

}  // namespace napkin::components
