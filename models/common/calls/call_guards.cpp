#include "models/common/calls/call_guards.h"

#include <map>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "models/common/client/callee.h"
#include "models/common/locks/shared_state.h"
#include "sim/base/ranges.h"

namespace napkin::components {

using algorithms::CircuitBreaker;
using algorithms::RetryBudget;

/// One state for each key or server. Among very many, it forgets those that are long idle.
template <class State>
class StatesByNumber final : public SharedState {
 public:
  using Options = typename State::Options;

  StatesByNumber(const Options& options, Duration memory) : options_(options), memory_(memory) {}

  static std::shared_ptr<StatesByNumber> in(
      Scope scope, Host& host, const std::string& name, const Options& options, Duration memory) {
    return spans_instances(scope) ? at<StatesByNumber>(keeper_of(host), name, options, memory)
                                  : std::make_shared<StatesByNumber>(options, memory);
  }

  const std::shared_ptr<State>& of(std::uint64_t number, Time now) {
    if (entries_.size() > sweep_at_) {
      std::erase_if(entries_, [&](const auto& one) {
        return now - one.second.used > memory_ && one.second.state.use_count() == 1;
      });
      sweep_at_ = kAlwaysKept + 2 * entries_.size();
    }
    Entry& entry = entries_[number];
    if (!entry.state) {
      entry.state = std::make_shared<State>(options_);
    }
    entry.used = now;
    return entry.state;
  }

 private:
  static constexpr std::size_t kAlwaysKept = 100'000;

  struct Entry {
    std::shared_ptr<State> state;
    Time used{0};
  };

  Options options_;
  Duration memory_;
  std::map<std::uint64_t, Entry> entries_;
  std::size_t sweep_at_ = kAlwaysKept;
};

struct RetryBudgets::Budget {
  using Options = RetryBudget::Options;

  explicit Budget(const Options& options)
      : whole(options), share({.ratio = options.ratio, .retries_per_second_min = 0}) {}

  RetryBudget whole;
  RetryBudget share;  ///< only tells whether a retry would have passed without the floor
};

/// Counts the retries of a component that only the floor of their budget has allowed.
class RetryBudgets::FloorWatch final : public SharedState {
 public:
  FloorWatch(const Host& host, std::string purpose, double floor)
      : owner_(dynamic_cast<const Component*>(host.owner())),
        purpose_(std::move(purpose)),
        floor_(floor) {}

  void add(bool is_by_floor) {
    ++retries_;
    by_floor_ += is_by_floor ? 1 : 0;
  }

  void report_notices(Notices& notices) const override {
    constexpr std::int64_t kNotable = 200;
    if (owner_ != nullptr && by_floor_ >= kNotable && 2 * by_floor_ > retries_) {
      notices.add(NoticeCode::kLooseBudget,
                  owner_->name(),
                  worded("The retry budget of {component} hardly limits its {purpose}: most "
                         "retries passed only because each budget allows {floor_per_second:g}/s on "
                         "top of its share; lower retry.budget_floor",
                         {{"component", owner_->name()},
                          {"purpose", std::string(purpose_)},
                          {"floor_per_second", floor_}}));
    }
  }

 private:
  const Component* owner_;
  std::string purpose_;
  double floor_;
  std::int64_t retries_ = 0;
  std::int64_t by_floor_ = 0;
};

RetryBudgets::RetryBudgets(Host& host, const RetryKeys& keys, const std::string& purpose)
    : kernel_(host.kernel()), is_by_key_(keys.budget_scope == Scope::kKey) {
  const RetryBudget::Options options{.ratio = keys.budget.value_or(0),
                                     .retries_per_second_min = keys.budget_floor};
  const std::string name =
      fmt::format("{} {} {} {}", purpose, is_by_key_, options.ratio, keys.budget_floor);
  budgets_ = StatesByNumber<Budget>::in(keys.budget_scope, host, name, options, options.window);
  watch_ = SharedState::at<FloorWatch>(
      SharedState::keeper_of(host), name, host, purpose, keys.budget_floor);
}

RetryBudgets::Budget& RetryBudgets::budget_for(const Request& request) {
  return *budgets_->of(is_by_key_ ? request.key : 0, kernel_.now());
}

void RetryBudgets::on_request(const Request& request) {
  Budget& budget = budget_for(request);
  budget.whole.on_request(kernel_.now());
  budget.share.on_request(kernel_.now());
}

bool RetryBudgets::try_retry(const Request& request) {
  Budget& budget = budget_for(request);
  if (!budget.whole.try_retry(kernel_.now())) {
    return false;
  }
  watch_->add(!budget.share.try_retry(kernel_.now()));
  return true;
}

Breakers::Breakers(Host& host, const BreakerKeys& keys, const std::string& purpose)
    : host_(host), is_by_key_(keys.scope == Scope::kKey), probe_timeout_(keys.probe_timeout) {
  const CircuitBreaker::Options& rules = keys.options;
  const std::string name = fmt::format("{} {} {} {} {} {} {} {} {}",
                                       purpose,
                                       is_by_key_,
                                       rules.failures_max,
                                       rules.failure_ratio,
                                       rules.calls_min,
                                       rules.window.count(),
                                       rules.open_for.count(),
                                       rules.probes_max,
                                       rules.successes_to_close);
  breakers_ = StatesByNumber<CircuitBreaker>::in(
      keys.scope, host, name, rules, std::max(rules.window, rules.open_for));
}

std::optional<Breakers::Pass> Breakers::admit(const Request& request, const Endpoint* server) {
  const Time now = host_.kernel().now();
  const std::uint64_t key = is_by_key_ ? request.key : 0;
  const auto& breaker = breakers_->of(server == nullptr ? key : server->index(), now);
  std::optional<CircuitBreaker::Permit> permit = breaker->admit(now);
  if (!permit) {
    return std::nullopt;
  }
  const bool is_probe = breaker->state(now) == CircuitBreaker::State::kHalfOpen;
  return Pass{breaker, std::move(*permit), is_probe ? probe_timeout_ : std::nullopt};
}

void Breakers::report(const Pass& pass, bool has_answer) {
  const Time now = host_.kernel().now();
  const std::int64_t opened = pass.breaker->times_opened();
  if (has_answer) {
    pass.breaker->on_success(pass.permit, now);
  } else {
    pass.breaker->on_failure(pass.permit, now);
  }
  if (pass.breaker->times_opened() > opened) {
    record_decision(host_.region(), DecisionType::kBreakerOpened, host_);
  }
}

}  // namespace napkin::components
