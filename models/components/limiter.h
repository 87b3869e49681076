#pragma once

#include <cstdint>   // int64_t
#include <deque>     // deque
#include <memory>    // unique_ptr
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "models/common/calls/call_keys.h"
#include "models/common/servers/host_keys.h"
#include "models/policies/limiters.h"
#include "models/structures/allowance_watch.h"
#include "sim/component/component_kind.h"

namespace napkin::components {

/// A rate limiter: passes a limited number of requests per interval to the component behind it and
/// rejects the others (HTTP 429). Without a component behind it, it replies itself.
class RateLimiter final : public Component {
 public:
  static constexpr std::string_view kKind = "limiter";
  static constexpr std::string_view kSynonyms =
      "rate_limiter ratelimiter rate_limit rate-limiter quota";

  struct Options {
    PolicyChoice algorithm;
    std::int64_t limit = 1;
    Duration per{0};
    std::optional<std::int64_t> burst;
    bool in_batches = false;
    std::vector<CallReference> to;
    Duration timeout{0};
    HostKeys host;
  };

  [[nodiscard]] static Profile profile(const Options& options);

  RateLimiter(const ComponentContext& context, const Options& options);
  ~RateLimiter() override;

  void connect(const Directory& directory) override;
  Endpoint* route(const Request& request, Host& caller, const Endpoint* avoid) override;
  std::optional<double> set(std::string_view key, double value) override;
  void add_resources(Time now, std::vector<ResourceState>& resources) const override;
  void report_slow_processes(SlowProcesses& processes) const override;
  void limit_jump(JumpLimit& limit) const override;
  void add_stocks(Time now, std::vector<Stock>& stocks) override;
  void restart_statistics() override;
  void restart_peaks() override;

 private:
  friend void declare(Measures<RateLimiter>& measures);

  class Gate;

  void start_afresh();
  [[nodiscard]] std::unique_ptr<algorithms::Limiter> make_with_phase();
  [[nodiscard]] bool admit(const Request& request, Time now, Duration& delay);
  [[nodiscard]] Int128 busy_ns() const;
  [[nodiscard]] bool has_stock() const;
  [[nodiscard]] bool awaits_refill() const;
  [[nodiscard]] Duration refill_time() const;
  void advance(double requests, Duration skipped);

  Options options_;
  algorithms::LimiterTraits::Shape shape_;
  std::unique_ptr<policies::LimiterMaker> maker_;
  std::unique_ptr<algorithms::Limiter> limiter_;
  std::uint64_t crashes_ = 0;  // of its host, at the last request
  structures::AllowanceWatch allowance_;
  Time admitted_at_ = Time::min();  // the last request
  Time refused_at_ = Time::min();
  Time refused_until_{0};  // the clock of `limiter_` admits no request before this time
  Duration skipped_{0};    // by which the clock of `limiter_` is ahead of the event clock
  Component* behind_ = nullptr;
  std::unique_ptr<Gate> gate_;
  std::deque<Time> recent_;        // admissions of the last `per`
  std::int64_t arrived_ever_ = 0;  // since the start of the run
  std::int64_t admitted_ever_ = 0;
  std::int64_t admitted_before_ = 0;  // until the last change of the limit
  Int128 busy_before_ns_ = 0;
  std::int64_t admitted_ = 0;
  std::int64_t refused_ = 0;
  Peak most_in_span_;
};

void declare(Declaration<RateLimiter::Options>& keys);

}  // namespace napkin::components
