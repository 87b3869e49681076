#include "models/common/calls/call_guards.h"

#include <limits>
#include <unordered_map>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "models/algorithms/hash/mix.h"
#include "models/common/client/callee.h"
#include "models/common/locks/shared_state.h"
#include "sim/base/ranges.h"

namespace napkin::components {

using algorithms::AdaptiveThrottle;
using algorithms::CircuitBreaker;
using algorithms::RetryBudget;

namespace {

bool belongs_to_each_user(const Host& host, Scope scope) {
  return host.options().has_separate_users && !spans_instances(scope);
}

// These give a new state the history of one call that has gone well.
void replay_one_call(CircuitBreaker& breaker, Time then) {
  if (const std::optional<CircuitBreaker::Permit> permit = breaker.admit(then)) {
    breaker.on_success(*permit, then);
  }
}

void replay_one_call(AdaptiveThrottle& throttle, Time then) {
  static_cast<void>(throttle.admit(then, 1));
  throttle.on_accepted(then);
}

template <class Budget>
void replay_one_call(Budget& budget, Time then) {
  budget.on_request(then);
}

}  // namespace

/// One state for each key, user or server. Among very many, it forgets those that are long idle. So
/// its memory depends on the recent calls, and not on the number of users.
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
        return now - one.second.used > memory_ && one.second.state.use_count() <= 1;
      });
      sweep_at_ = kAlwaysKept + 2 * entries_.size();
    }
    Entry& entry = entries_[number];
    if (!entry.state) {
      entry.state = std::make_shared<State>(options_);
      if (entry.uses > 0 && now - entry.used <= memory_) {
        replay_one_call(*entry.state, entry.used);
      } else {
        entry.uses = 0;
      }
    }
    entry.used = now;
    ++entry.uses;
    return entry.state;
  }

  /// Most of many users have made only one recent call, so its time can stand for the whole state.
  /// Call it after a call that has gone well. It keeps a state that `of` has returned more often
  /// than `uses_max`, or that has more holders than `holders_max`.
  void shrink(std::uint64_t number, std::int64_t uses_max, std::int64_t holders_max = 0) {
    if (const auto entry = entries_.find(number);
        entry != entries_.end() && entry->second.uses <= uses_max &&
        entry->second.state.use_count() <= 1 + holders_max) {
      entry->second.state.reset();
    }
  }

 private:
  static constexpr std::size_t kAlwaysKept = 100'000;

  struct Entry {
    std::shared_ptr<State> state;  // null after `shrink`
    Time used{0};
    std::int64_t uses = 0;
  };

  Options options_;
  Duration memory_;
  std::unordered_map<std::uint64_t, Entry> entries_;  // its order decides nothing
  std::size_t sweep_at_ = kAlwaysKept;
};

struct RetryBudgets::Budget {
  using Options = RetryBudget::Options;

  explicit Budget(const Options& options)
      : whole(options), share({.ratio = options.ratio, .retries_per_second_min = 0}) {}

  void on_request(Time now) {
    whole.on_request(now);
    share.on_request(now);
  }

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
    : kernel_(host.kernel()),
      is_by_key_(keys.budget_scope == Scope::kKey),
      is_by_user_(belongs_to_each_user(host, keys.budget_scope)) {
  const RetryBudget::Options options{.ratio = keys.budget.value_or(0),
                                     .retries_per_second_min = keys.budget_floor};
  const std::string name =
      fmt::format("{} {} {} {}", purpose, is_by_key_, options.ratio, keys.budget_floor);
  budgets_ = StatesByNumber<Budget>::in(keys.budget_scope, host, name, options, options.window);
  watch_ = SharedState::at<FloorWatch>(
      SharedState::keeper_of(host), name, host, purpose, keys.budget_floor);
}

std::uint64_t RetryBudgets::number_of(const Request& request) const {
  return is_by_key_ ? request.key : is_by_user_ ? request.user : 0;
}

void RetryBudgets::on_request(const Request& request) {
  budgets_->of(number_of(request), kernel_.now())->on_request(kernel_.now());
  if (is_by_user_) {
    budgets_->shrink(request.user, 1);
  }
}

bool RetryBudgets::try_retry(const Request& request) {
  Budget& budget = *budgets_->of(number_of(request), kernel_.now());
  if (!budget.whole.try_retry(kernel_.now())) {
    return false;
  }
  watch_->add(!budget.share.try_retry(kernel_.now()));
  return true;
}

Breakers::Breakers(Host& host, const BreakerKeys& keys, const std::string& purpose)
    : host_(host),
      is_by_key_(keys.scope == Scope::kKey),
      is_by_user_(belongs_to_each_user(host, keys.scope)),
      counts_successes_(keys.options.failure_ratio > 0),
      probe_timeout_(keys.probe_timeout) {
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
  const std::uint64_t shared = server == nullptr ? key : server->index();
  const std::uint64_t number = is_by_user_ ? algorithms::mix64(request.user, shared) : shared;
  const auto& breaker = breakers_->of(number, now);
  std::optional<CircuitBreaker::Permit> permit = breaker->admit(now);
  if (!permit) {
    return std::nullopt;
  }
  const bool is_probe = breaker->state(now) == CircuitBreaker::State::kHalfOpen;
  return Pass{breaker, std::move(*permit), is_probe ? probe_timeout_ : std::nullopt, number};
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
  if (is_by_user_ && has_answer && opened == 0) {
    // A success ends a row of failures, so only a share needs the earlier calls.
    breakers_->shrink(
        pass.number, counts_successes_ ? 1 : std::numeric_limits<std::int64_t>::max(), 1);
  }
}

Throttles::Throttles(Host& host, const ThrottleKeys& keys)
    : kernel_(host.kernel()),
      is_by_user_(belongs_to_each_user(host, Scope::kInstance)),
      throttles_(
          std::make_shared<StatesByNumber<AdaptiveThrottle>>(keys.options, keys.options.window)) {}

bool Throttles::admit(const Request& request, double uniform) {
  const Time now = kernel_.now();
  return throttles_->of(is_by_user_ ? request.user : 0, now)->admit(now, uniform);
}

void Throttles::on_accepted(const Request& request) {
  const Time now = kernel_.now();
  throttles_->of(is_by_user_ ? request.user : 0, now)->on_accepted(now);
  if (is_by_user_) {
    throttles_->shrink(request.user, 2);
  }
}

}  // namespace napkin::components
