#include "models/components/limiter.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "models/algorithms/limiters/token_bucket.h"
#include "sim/component/directory.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/call.h"
#include "sim/stats/decision_holdups.h"

namespace napkin::components {

namespace {

const ComponentRegistration<RateLimiter> registration;

using Shape = algorithms::LimiterTraits::Shape;

algorithms::LimiterOptions rule_of(const RateLimiter::Options& options) {
  return {.rate = {options.limit, options.per}, .burst = options.burst.value_or(0)};
}

std::unique_ptr<algorithms::Limiter> make(const RateLimiter::Options& options,
                                          policies::LimiterMaker& maker) {
  if (options.in_batches) {
    return std::make_unique<algorithms::TokenBucket>(
        algorithms::TokenBucket::Options{.capacity = options.burst.value_or(options.limit),
                                         .rate = rule_of(options).rate,
                                         .refill = algorithms::TokenBucket::Refill::kBatches});
  }
  return maker.make(rule_of(options));
}

constexpr Duration kShortWindow = 10s;

/// True if the use of one interval counts against the rest of it, whatever the mean rate is.
bool has_windows(const RateLimiter::Options& options) {
  return options.in_batches || policies::traits_of_limiter(options.algorithm).has_windows();
}

/// The timer of a real refill has started at an arbitrary time. Windows follow the clock, and a
/// long interval is a quota that begins with the run.
bool has_drawn_refill(const RateLimiter::Options& options) {
  return options.in_batches && options.per <= kShortWindow;
}

/// The time in which the rate earns the requests that may pass at once.
Duration saving_time(const RateLimiter::Options& options) {
  const algorithms::LimiterTraits traits = policies::traits_of_limiter(options.algorithm);
  if (traits.shape == Shape::kQueue || traits.has_windows()) {
    return traits.has_windows() ? options.per : Duration{0};
  }
  return Law::to_duration(static_cast<double>(options.per.count()) *
                          static_cast<double>(options.burst.value_or(options.limit)) /
                          static_cast<double>(options.limit));
}

structures::AllowanceWatch watch_of(const RateLimiter::Options& options, Time since) {
  return structures::AllowanceWatch(
      {policies::traits_of_limiter(options.algorithm), options.limit, options.per, options.burst},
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
      .weakens()
      .less("", "more requests are rejected")
      .weakens()
      .lumps(Lumping::kSteady);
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
      .weakens()
      .lumps(Lumping::kSteady);
  keys.choice<bool>("refill", &Options::in_batches, {{"steady", false}, {"batches", true}})
      .otherwise("steady")
      .help("with token_bucket: add tokens one by one, or all at the end of each interval")
      .setting();
}

}  // namespace

void declare(Declaration<RateLimiter::Options>& keys) {
  using Options = RateLimiter::Options;
  keys.about("A rate limiter: passes a limited number of requests and rejects the others");
  keys.key("algorithm", &Options::algorithm, policies::limiter_value(true))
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
  if (rate > 0 && policies::traits_of_limiter(options.algorithm).shape != Shape::kUnknown) {
    profile.limits.push_back({.name = "limit",
                              .use = Profile::Use::kFixed,
                              .each = 1e9 / rate,
                              .key = "limit",
                              .saves_for = saving_time(options),
                              .quota = options.limit});
  }
  profile.drawn_phase = has_drawn_refill(options) ? "refill" : "";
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
    if (!limiter_.admit(request, host().kernel().now(), delay)) {
      host().mark(request.trace, kByRateLimit);
      co_return Reply::failed(Status::kRateLimited);
    }
    if (delay > Duration{0}) {
      const Time since = host().kernel().now();
      static constexpr Holdup kByLimit{Holdup::Kind::kResource, "limit"};
      host().mark(request.trace, kByLimit);
      co_await host().sleep(delay);
      host().note(request.trace, kByLimit, since);
    }
    const Time passed = host().kernel().now();
    Reply reply{.value = request.value};
    if (limiter_.behind_ != nullptr) {
      reply = co_await pass_on(request);
    }
    const Time now = host().kernel().now();
    limiter_.maker_->note_end(*limiter_.limiter_, now, now - passed, reply);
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
      shape_(policies::traits_of_limiter(options.algorithm).shape),
      allowance_(watch_of(options, Time{0})) {
  Host& host = add_host(options_.host.host(name(), region(), 0));
  gate_ = std::make_unique<Gate>(*this, host);
  options_.host.limit(*gate_);
  add_endpoint(*gate_);
  start_afresh();
}

void RateLimiter::start_afresh() {
  crashes_ = gate_->host().crashes();
  limiter_.reset();
  maker_ = std::make_unique<policies::LimiterMaker>(options_.algorithm,
                                                    random("script").next() + crashes_);
  limiter_ = make_with_phase();
}

/// The first interval of a bucket begins with its first use.
std::unique_ptr<algorithms::Limiter> RateLimiter::make_with_phase() {
  std::unique_ptr<algorithms::Limiter> made = make(options_, *maker_);
  if (has_drawn_refill(options_)) {
    const Duration phase{static_cast<std::int64_t>(
        random("refill").below(static_cast<std::uint64_t>(options_.per.count())))};
    const Time now = kernel().now() + skipped_;
    static_cast<void>(made->remaining(now - (now + phase) % options_.per));
  }
  return made;
}

RateLimiter::~RateLimiter() = default;

void RateLimiter::connect(const Directory& directory) {
  if (!options_.to.empty()) {
    behind_ = directory.find(options_.to.front().component);
    Target& client = behind_->client_for(gate_->host(), {});  // the callee notes its callers
    if (options_.algorithm.script) {
      client.ask_for_load();
    }
  }
}

Endpoint* RateLimiter::route(const Request&, Host&, const Endpoint*) {
  return gate_.get();
}

bool RateLimiter::admit(const Request& request, Time now, Duration& delay) {
  if (options_.algorithm.script && crashes_ != gate_->host().crashes()) [[unlikely]] {
    start_afresh();  // a crash destroys the state of a script
  }
  maker_->note_request(request);
  const algorithms::Decision decision = limiter_->take(now + skipped_);
  delay = decision.delay;
  (decision.admitted ? admitted_at_ : refused_at_) = now;
  refused_until_ =
      decision.admitted ? Time{0} : add_saturating(now + skipped_, decision.retry_after);
  allowance_.note(now, limiter_->remaining(now + skipped_));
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
  if (options_.algorithm.script) {
    limiter_ = maker_->changed(*limiter_, rule_of(options_));
    return static_cast<double>(before);
  }
  const Time now = kernel().now() + skipped_;
  const std::unique_ptr<algorithms::Limiter> old = std::exchange(limiter_, make_with_phase());
  const std::int64_t left = old->remaining(now);
  const bool has_tokens = shape_ == Shape::kTokens;
  const std::int64_t used = (has_tokens ? limiter_->limit() : old->limit()) - left;
  static_cast<void>(limiter_->take(now, std::min(used, limiter_->remaining(now))));
  allowance_ = watch_of(options_, kernel().now());
  allowance_.begin_with(limiter_->remaining(now));
  return static_cast<double>(before);
}

void RateLimiter::report_slow_processes(SlowProcesses& processes) const {
  allowance_.report_slow_processes(processes);
}

/// Chance alone does not spend a large allowance, so its mean use tells when it ends.
bool RateLimiter::has_stock() const {
  constexpr std::int64_t kLarge = 1000;
  return limiter_->limit() >= kLarge && shape_ != Shape::kQueue && shape_ != Shape::kUnknown;
}

/// True while it rejects everything, until its next window.
bool RateLimiter::awaits_refill() const {
  return has_stock() && (options_.in_batches || shape_ == Shape::kFixedWindow) &&
         refused_until_ > kernel().now() + skipped_;
}

/// The time in which an unused limiter gets its whole allowance back.
Duration RateLimiter::refill_time() const {
  const double periods =
      static_cast<double>(limiter_->limit()) / static_cast<double>(options_.limit);
  return Law::to_duration(static_cast<double>(options_.per.count()) *
                          (options_.in_batches ? std::ceil(periods) : periods));
}

/// A small allowance stays as it is, so the stretch must show how often it runs out. That also
/// holds for a short window.
void RateLimiter::limit_jump(JumpLimit& limit) const {
  constexpr double kRefills = 4;
  if (!has_stock() || (has_windows(options_) && options_.per <= kShortWindow)) {
    limit.need(
        Law::to_duration((has_stock() ? 1 : kRefills) * static_cast<double>(refill_time().count())),
        "the allowance of " + name() + " refills slowly",
        "give it a shorter per");
  }
  if (awaits_refill()) {
    limit.end_at(refused_until_ - skipped_ + region().world().calendar().skipped());
  }
  const Time since = limit.now() - limit.stretch() - region().world().calendar().skipped();
  if (has_stock() && refused_at_ > since && (admitted_at_ > since || !awaits_refill())) {
    limit.refuse("the allowance of " + name() + " runs out", "raise its limit");
  }
}

void RateLimiter::add_stocks(Time now, std::vector<Stock>& stocks) {
  Component::add_stocks(now, stocks);
  if (has_stock()) {
    stocks.push_back(
        {.name = "allowance",
         .used = static_cast<double>(admitted_ever_),
         .left = static_cast<double>(limiter_->remaining(now + skipped_)),
         .refill = static_cast<double>(options_.limit) / to_seconds(options_.per),
         .refills_at_once = has_windows(options_) && options_.per > kShortWindow,
         .advance = [this](double used, Duration skipped) { advance(used, skipped); }});
  }
}

/// The real algorithm takes the requests in small steps. If the allowance lasts for a long time, it
/// keeps up with them, and has forgotten all but the last ones.
void RateLimiter::advance(double requests, Duration skipped) {
  constexpr std::int64_t kSteps = 1024;
  constexpr std::int64_t kRemembered = 16;
  const bool keeps_up = requests * to_seconds(options_.per) <
                        static_cast<double>(options_.limit) * to_seconds(skipped);
  const Duration fed =
      keeps_up && refill_time() < skipped / kRemembered ? kRemembered * refill_time() : skipped;
  const double each = requests * to_seconds(fed) / to_seconds(skipped) / kSteps;
  skipped_ += skipped;
  const Time end = kernel().now() + skipped_;
  std::int64_t taken = 0;
  for (std::int64_t step = 1; step <= kSteps; ++step) {
    const Time now = end - fed / kSteps * (kSteps - step);
    const std::int64_t cost = std::llround(each * static_cast<double>(step)) - taken;
    static_cast<void>(limiter_->take(now, std::min(cost, limiter_->remaining(now))));
    taken += cost;
  }
  allowance_.skip(skipped, std::llround(requests), kernel().now(), limiter_->remaining(end));
}

/// Each admitted request uses an equal share of the interval.
Int128 RateLimiter::busy_ns() const {
  return busy_before_ns_ +
         Int128{admitted_ever_ - admitted_before_} * options_.per.count() / options_.limit;
}

void RateLimiter::add_resources(Time now, std::vector<ResourceState>& resources) const {
  Component::add_resources(now, resources);
  if (shape_ == Shape::kUnknown) {
    return;  // its limit need not be its capacity
  }
  resources.push_back({.name = "limit",
                       .address = name(),
                       .busy_ns = busy_ns(),
                       .arrived = arrived_ever_,
                       .served = admitted_ever_,
                       .refused = arrived_ever_ - admitted_ever_,
                       .key = {.path = "limit", .value = static_cast<double>(options_.limit)},
                       .has_stock = has_stock(),
                       .saves_for = saving_time(options_)});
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
