#include "models/components/limiter.h"

#include <algorithm>
#include <utility>

#include "models/algorithms/limiters/limiter_registry.h"
#include "models/algorithms/limiters/token_bucket.h"
#include "sim/component/directory.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/call.h"

namespace napkin::components {

namespace {

const ComponentRegistration<RateLimiter> registration;

std::unique_ptr<algorithms::Limiter> make(const RateLimiter::Options& options) {
  const algorithms::Rate rate{options.limit, options.per};
  if (options.in_batches) {
    return std::make_unique<algorithms::TokenBucket>(
        algorithms::TokenBucket::Options{.capacity = options.burst.value_or(options.limit),
                                         .rate = rate,
                                         .refill = algorithms::TokenBucket::Refill::kBatches});
  }
  return algorithms::make_limiter(options.algorithm,
                                  {.rate = rate, .burst = options.burst.value_or(0)});
}

structures::AllowanceWatch watch_of(const RateLimiter::Options& options, Time since) {
  return structures::AllowanceWatch({options.algorithm, options.limit, options.per, options.burst},
                                    since);
}

void declare_allowance(Declaration<RateLimiter::Options>& keys) {
  using Options = RateLimiter::Options;
  keys.count("limit", &Options::limit)
      .scales_as(Scaling::kAmount)
      .at_least(1)
      .at_most(1000000000)
      .required()
      .help("requests that may pass in each interval; a timeline or a controller may change it")
      .setting()
      .more("failures", "more load passes")
      .less("", "more requests are rejected")
      .weakens();
  keys.duration("per", &Options::per)
      .more_than("0s")
      .otherwise("1s")
      .help("length of the interval")
      .design();
  keys.count("burst", &Options::burst)
      .at_least(1)
      .at_most(1000000000)
      .help("requests that may pass at once (leaking_bucket: that may wait); default: limit")
      .setting()
      .more("failures", "larger bursts pass")
      .less("", "short bursts are rejected")
      .weakens();
  keys.choice<bool>("refill", &Options::in_batches, {{"steady", false}, {"batches", true}})
      .otherwise("steady")
      .help("with token_bucket: add tokens one by one, or all at the end of each interval")
      .design();
}

}  // namespace

void declare(Declaration<RateLimiter::Options>& keys) {
  using Options = RateLimiter::Options;
  keys.about("A rate limiter: passes a limited number of requests and rejects the others");
  keys.choice<std::string>("algorithm",
                           &Options::algorithm,
                           {{"fixed_window", "fixed_window"},
                            {"gcra", "gcra"},
                            {"leaking_bucket", "leaking_bucket"},
                            {"sliding_window_counter", "sliding_window_counter"},
                            {"sliding_window_log", "sliding_window_log"},
                            {"token_bucket", "token_bucket"}})
      .otherwise("token_bucket")
      .help("rate-limiting algorithm")
      .setting()
      .to("token_bucket")
      .to("sliding_window_log", "", "each request takes memory");
  declare_allowance(keys);
  keys.list_of("to", &Options::to, values::call_reference())
      .at_least(1)
      .help("operations to pass on, all of one component; default: the limiter replies itself");
  keys.duration("timeout", &Options::timeout)
      .more_than("0s")
      .otherwise("10s")
      .role(KeyRole::kTimeout)
      .help("how long to wait for a reply")
      .setting()
      .more("timeouts", "a hung server holds its callers for longer")
      .less("timeouts fault", "slow answers count as failures")
      .usual("10ms", "1d");
  keys.include(&Options::host);
  for (const char* const key :
       {"queue", "cores_max", "order", "overflow", "cpu_limit", "cpu_period"}) {
    keys.included(key).acts_unless("kind", {"limiter"});  // it needs no CPU time
  }
  keys.check([](const Options& options, const KeyPlaces& places) {
    for (const CallReference& reference : options.to) {
      if (reference.component != options.to.front().component) {
        places.error("to", "expected operations of a single component");
      }
    }
    if (options.in_batches && options.algorithm != "token_bucket") {
      places.error("refill", "refill needs a token bucket", "write algorithm: token_bucket");
    }
  });
}

/// The number of admitted requests depends on the arrivals. Each admitted request is passed on.
Profile RateLimiter::profile(const Options& options) {
  Profile profile = options.host.profile();
  const double rate = static_cast<double>(options.limit) / to_seconds(options.per);
  if (rate > 0) {
    profile.limits.push_back(
        {.name = "limit", .use = Profile::Use::kFixed, .each = 1e9 / rate, .key = "limit"});
  }
  profile.settings.push_back({"limit", QuantityKind::kCount});
  for (const CallReference& call : options.to) {
    profile.operations.push_back(
        {.name = call.operation,
         .calls = {{.to = call, .times = 0, .passes_bytes = true, .chance = {.times = 1}}},
         .precision = Profile::Precision::kLowerBound,
         .forwards_reply = true,
         .may_do_less = true});
  }
  if (options.to.empty()) {
    profile.operations = {{.name = "pass", .precision = Profile::Precision::kLowerBound}};
  }
  return profile;
}

/// Receives the requests.
class RateLimiter::Gate final : public Endpoint {
 public:
  Gate(RateLimiter& limiter, Host& host) : Endpoint(host, host.name()), limiter_(limiter) {}

  Task<Reply> handle(const Request& request, Packet&) override {
    Duration delay{0};
    if (!limiter_.admit(host().kernel().now(), delay)) {
      co_return Reply::failed(Status::kRateLimited);
    }
    if (delay > Duration{0}) {
      const Time since = host().kernel().now();
      static constexpr Holdup kByLimit{Holdup::Kind::kResource, "limit"};
      host().mark(request.trace, kByLimit);
      co_await host().sleep(delay);
      host().note(request.trace, kByLimit, since);
    }
    if (limiter_.behind_ == nullptr) {
      co_return Reply{.value = request.value};
    }
    Reply reply = co_await pass_on(request);
    if (reply.status == Status::kRefused || reply.status == Status::kReset) {
      reply.status = Status::kUnavailable;  // the component behind is down, not the limiter
    }
    co_return reply;
  }

 private:
  [[nodiscard]] Call pass_on(const Request& request) const {
    const Time end = add_checked(host().kernel().now(), limiter_.options_.timeout);
    return Call(host(),
                *limiter_.behind_,
                request,
                end,
                CountedCall(host(), *limiter_.behind_, request.operation, request));
  }

  RateLimiter& limiter_;
};

RateLimiter::RateLimiter(const ComponentContext& context, const Options& options)
    : Component(context),
      options_(options),
      limiter_(make(options)),
      allowance_(watch_of(options, Time{0})) {
  Host& host = add_host(options_.host.host(name(), region(), 0));
  gate_ = std::make_unique<Gate>(*this, host);
  options_.host.limit(*gate_);
  add_endpoint(*gate_);
}

RateLimiter::~RateLimiter() = default;

void RateLimiter::connect(const Directory& directory) {
  if (!options_.to.empty()) {
    behind_ = directory.find(options_.to.front().component);
    static_cast<void>(behind_->client_for(gate_->host(), {}));  // the callee notes its callers
  }
}

Endpoint* RateLimiter::route(const Request&, Host&, const Endpoint*) {
  return gate_.get();
}

bool RateLimiter::admit(Time now, Duration& delay) {
  const algorithms::Decision decision = limiter_->take(now);
  delay = decision.delay;
  allowance_.note(now, limiter_->remaining(now));
  ++arrived_ever_;
  admitted_ever_ += decision.admitted ? 1 : 0;
  admitted_ += decision.admitted ? 1 : 0;
  refused_ += decision.admitted ? 0 : 1;
  if (decision.admitted) {
    const Time passes = add_checked(now, delay);
    recent_.push_back(passes);
    while (recent_.front() <= passes - options_.per) {
      recent_.pop_front();
    }
    most_in_span_.record(static_cast<double>(recent_.size()));
  }
  return decision.admitted;
}

/// A change grants no burst: a bucket keeps its tokens, and a window or a queue its requests.
std::optional<double> RateLimiter::set(std::string_view key, double value) {
  constexpr double kLimitMax = 1e9;
  if (key != "limit") {
    return Component::set(key, value);
  }
  if (value > kLimitMax) {
    report_limit(*hosts().front(), "the limit of a limiter is at most 1G; write a smaller one");
  }
  if (value < 1 || value > kLimitMax) {
    return std::nullopt;
  }
  const auto limit = static_cast<std::int64_t>(value);
  if (limit == options_.limit) {
    return value;
  }
  busy_before_ns_ = busy_ns();
  admitted_before_ = admitted_ever_;
  const std::int64_t before = std::exchange(options_.limit, limit);
  const Time now = kernel().now();
  const std::unique_ptr<algorithms::Limiter> old = std::exchange(limiter_, make(options_));
  const std::int64_t left = old->remaining(now);
  const bool has_tokens = options_.algorithm == "token_bucket" || options_.algorithm == "gcra";
  const std::int64_t used = (has_tokens ? limiter_->limit() : old->limit()) - left;
  static_cast<void>(limiter_->take(now, std::min(used, limiter_->remaining(now))));
  allowance_ = watch_of(options_, now);
  allowance_.begin_with(limiter_->remaining(now));
  return static_cast<double>(before);
}

void RateLimiter::report_slow_processes(SlowProcesses& processes) const {
  allowance_.report_slow_processes(processes);
}

/// Each admitted request uses an equal share of the interval.
Int128 RateLimiter::busy_ns() const {
  return busy_before_ns_ +
         Int128{admitted_ever_ - admitted_before_} * options_.per.count() / options_.limit;
}

void RateLimiter::add_resources(Time now, std::vector<ResourceState>& resources) const {
  Component::add_resources(now, resources);
  resources.push_back({.name = "limit",
                       .address = name(),
                       .busy_ns = busy_ns(),
                       .arrived = arrived_ever_,
                       .served = admitted_ever_,
                       .refused = arrived_ever_ - admitted_ever_,
                       .key = {.path = "limit", .value = static_cast<double>(options_.limit)}});
}

void RateLimiter::restart_statistics() {
  Component::restart_statistics();
  admitted_ = 0;
  refused_ = 0;
  most_in_span_.restart(0);
}

void RateLimiter::restart_peaks() {
  Component::restart_peaks();
  most_in_span_.restart_recent(0);
}

void declare(Measures<RateLimiter>& measures) {
  measures
      .ratio("refused",
             [](const RateLimiter& limiter) {
               return Reading(limiter.refused_, limiter.admitted_ + limiter.refused_);
             })
      .of_run()
      .help("refused requests, as a share of all");
  measures
      .highest("most_in_span",
               "requests",
               [](const RateLimiter& limiter) { return Reading(limiter.most_in_span_); })
      .of_run()
      .help("the most requests admitted in any span as long as `per`");
}

}  // namespace napkin::components
