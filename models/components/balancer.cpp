#include "models/components/balancer.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "models/common/servers/life/roster_view.h"
#include "sim/base/printable.h"
#include "sim/component/directory.h"
#include "sim/net/call.h"

namespace napkin::components {

namespace {

const ComponentRegistration<Balancer> registration;

bool names_operation(const std::string& name, const CallReference& call) {
  return name == call.operation || name == call.text();
}

void check_balancer(const Balancer::Options& options, const KeyPlaces& places) {
  for (const CallReference& reference : options.to) {
    if (reference.component != options.to.front().component) {
      places.error("to", "expected operations of a single component");
    }
  }
  if (options.check) {
    options.check->check_call(options.to, places);
  }
  if (options.eject && options.fleet.eject_for == Duration::zero()) {
    places.error("eject", "eject has no effect with eject_for: 0s", "write such as eject_for: 30s");
  } else if (options.eject && options.fleet.balance == "by_number") {
    places.error("eject", "eject has no effect with balance: by_number", "remove eject");
  }
  if (!options.retry) {
    return;
  }
  for (const std::string& name : options.retry->not_idempotent) {
    const auto is_named = [&name](const CallReference& one) { return names_operation(name, one); };
    if (std::ranges::none_of(options.to, is_named)) {
      places.error("retry",
                   "not_idempotent has " + quote(name) + ", which is no operation of to",
                   "write such as " + quote(options.to.front().operation));
    }
  }
}

Fleet::Policy policy_of(const Balancer::Options& options, const Host& host) {
  Fleet::Policy policy{.eject = options.eject.value_or(EjectKeys{}),
                       .fail_open_below = options.check ? options.check->fail_open_below : 0,
                       .host = &host};
  if (const std::optional<Duration> every = policy.eject.every) {
    RandomStream random(host.region().seed(), host.name(), "ejections");
    policy.phase = Duration{
        static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(every->count())))};
  }
  return policy;
}

}  // namespace

void declare(Declaration<Balancer::Options>& keys) {
  using Options = Balancer::Options;
  keys.about(
      "A load balancer in front of a component. If its instances hold different keys, as shards "
      "do, a request goes to the instance with its key");
  keys.list_of("to", &Options::to, values::call_reference())
      .required()
      .at_least(1)
      .help("operations to balance, all of one component");
  keys.include(&Options::fleet);
  keys.law("cost", &Options::cost).otherwise("20us").help("CPU time per request");
  keys.duration("timeout", &Options::timeout)
      .more_than("0s")
      .otherwise("10s")
      .role(KeyRole::kTimeout)
      .help("how long one attempt waits for its reply");
  keys.boolean("cancels", &Options::cancels)
      .otherwise("false")
      .help("end an attempt when the caller gives up; the instance continues to work on it");
  keys.object("retry", &Options::retry)
      .role(KeyRole::kRetry)
      .help("send a failed request again; default: the caller gets the failure");
  keys.object("eject", &Options::eject)
      .help("which failed requests eject an instance; default: one refused or reset connection");
  keys.object("check", &Options::check)
      .help("active health checks of each instance; default: only failed requests eject one");
  keys.duration("learns_after", &Options::learns_after)
      .help("delay until it knows that a replica of a service is ready or gone; default: 0s");
  keys.duration("avoided_for", &Options::avoided_for)
      .more_than("0s")
      .acts_unless("replicas", {"1"})
      .help("how long a caller avoids a dead replica of the balancer; default: it does not");
  keys.check(&check_balancer);
}

Profile Balancer::profile(const Options& options) {
  Profile profile = options.fleet.host.profile("replicas", options.fleet.replicas);
  for (const CallReference& call : options.to) {
    profile.operations.push_back({.name = call.operation,
                                  .works = {{options.cost}},
                                  .calls = {{call}},
                                  .forwards_reply = true});
  }
  if (options.check && options.check->call && !options.to.empty()) {
    const double seconds = to_seconds(options.check->every);
    const auto checks = static_cast<double>(options.fleet.replicas);
    const CallReference& call = *options.check->call;
    profile.sources = {{.to = {options.to.front().component, call.operation, call.node},
                        .per_second = checks / seconds}};
  }
  return profile;
}

/// One machine of the load balancer, with its own view of the instances.
class Balancer::Machine final : public Endpoint {
 public:
  Machine(const Options& options, Host& host)
      : Endpoint(host, host.name()),
        options_(options),
        costs_(host.region().seed(), host.name(), "cost"),
        view_(options.fleet,
              host.region(),
              RandomStream(host.region().seed(), host.name(), "balance"),
              policy_of(options, host)) {}

  void connect(const Directory& directory) {
    behind_ = directory.resolve(options_.to.front()).component;
    if (auto* const roster = dynamic_cast<Roster*>(behind_)) {
      roster_.emplace(*roster, behind_->endpoints().size(), options_.learns_after.value_or(0s));
    }
    if (options_.check) {
      checker_.emplace(host(), *options_.check, directory);
    }
    if (options_.retry) {
      for (const CallReference& call : options_.to) {
        const auto names = [&call](const std::string& name) { return names_operation(name, call); };
        if (std::ranges::any_of(options_.retry->not_idempotent, names)) {
          not_idempotent_.push_back(directory.resolve(call).operation);
        }
      }
    }
    follow();
  }

  Task<Reply> handle(const Request& request, Packet& packet) override {
    const Duration cost = options_.cost.sample_duration(costs_);
    const ServiceOutcome outcome = co_await host().work(cost, request.trace);
    if (outcome != ServiceOutcome::kServed) {
      co_return Reply::failed(Status::kOverloaded);
    }
    if (behind_->places_requests()) {
      ++requests_;
      co_return as_gateway(co_await pass_on(request, packet, *behind_));
    }
    if (roster_ ? roster_->has_news(now()) : behind_->instances_in_use() != known_) {
      follow();
    }
    Endpoint* chosen = view_.choose(request, nullptr);
    if (chosen == nullptr) {
      co_return host().failure_of(*behind_, Status::kUnavailable);
    }
    ++requests_;
    const Time began = now();
    std::vector<Endpoint*> tried;
    while (true) {
      const Time sent = now();
      const Reply reply = co_await pass_on(request, packet, *chosen);
      if (packet.is_abandoned() || now() >= cancelled_at(packet)) {  // the caller has left
        view_.on_abandoned(*chosen, now() - sent);
        co_return as_gateway(reply);
      }
      const std::optional<Status> status = learn(request, *chosen, reply, now() - sent);
      if (!options_.retry || !status || is_answer(*status)) {
        co_return as_gateway(reply);
      }
      tried.push_back(chosen);
      chosen = choose_for_retry(request, *options_.retry, *status, tried, now() - began);
      if (chosen == nullptr) {
        co_return as_gateway(reply);
      }
      ++retries_;
      if (chosen == tried.back() && *status == Status::kRefused) {
        const Time refused = now();
        co_await host().sleep(options_.retry->wait);
        host().note(request.trace, TimeCause::kRetry, refused);
      }
    }
  }

  [[nodiscard]] Reading attempts() const { return {requests_ + retries_, requests_}; }

  void restart_counts() {
    requests_ = 0;
    retries_ = 0;
  }

 private:
  [[nodiscard]] Time now() const { return host().kernel().now(); }

  [[nodiscard]] Time cancelled_at(const Packet& packet) const {
    return options_.cancels ? packet.awaited_until() : kTimeMax;
  }

  template <typename To>
  [[nodiscard]] Call pass_on(const Request& request, const Packet& packet, To& to) const {
    const Time end = std::min(add_checked(now(), options_.timeout), cancelled_at(packet));
    return Call(host(), to, request, end);
  }

  /// Reports an attempt to the view. Returns its result in the terms of `retry` and `eject`, or
  /// nothing if the time of the request was over.
  std::optional<Status> learn(const Request& request,
                              const Endpoint& chosen,
                              const Reply& reply,
                              Duration waited) {
    const bool has_timed_out = reply.status == Status::kTimeout && waited >= options_.timeout;
    if (reply.status == Status::kTimeout && now() >= request.deadline) {
      view_.on_abandoned(chosen, waited);
      return std::nullopt;
    }
    // The instance may report that one of its own calls timed out or was rejected: HTTP 5xx.
    const bool is_error =
        reply.status == Status::kRejected || (reply.status == Status::kTimeout && !has_timed_out);
    const Status status = is_error ? Status::kUnavailable : reply.status;
    view_.on_outcome(chosen, status, waited);
    return status;
  }

  /// Null if the request gets no further attempt. `tried` has the instances of its attempts.
  Endpoint* choose_for_retry(const Request& request,
                             const BalancerRetryKeys& retry,
                             Status status,
                             const std::vector<Endpoint*>& tried,
                             Duration age) {
    if (!retry.allows_retry(
            {.status = status,
             .attempts = std::ssize(tried),
             .age = age,
             .is_idempotent = std::ranges::count(not_idempotent_, request.operation) == 0})) {
      return nullptr;
    }
    switch (retry.to) {
      case BalancerRetryKeys::To::kUntried:
        return view_.choose_untried(request, tried);
      case BalancerRetryKeys::To::kOther:
        return view_.choose(request, tried.back());
      case BalancerRetryKeys::To::kAny:
        return view_.choose(request, nullptr);
      case BalancerRetryKeys::To::kSame:
        return view_.choose_again(*tried.back());
    }
    return nullptr;
  }

  /// A dead instance does not mean a dead balancer: HTTP 502.
  [[nodiscard]] static Reply as_gateway(Reply reply) {
    if (reply.status == Status::kRefused || reply.status == Status::kReset) {
      reply.status = Status::kUnavailable;
    }
    return reply;
  }

  /// Adds or removes instances as the component behind does.
  void follow() {
    if (!roster_) {
      add_up_to(behind_->endpoints().size());
      known_ = behind_->instances_in_use();
      view_.use_first(known_);
      return;
    }
    const std::vector<bool>& is_listed = roster_->learn(now());
    add_up_to(is_listed.size());
    for (std::size_t index = 0; index < is_listed.size(); ++index) {
      view_.set_in_use(index, is_listed[index]);
    }
  }

  void add_up_to(std::size_t instances) {
    for (std::size_t index = view_.size(); index < instances; ++index) {
      Endpoint& instance = *behind_->endpoints()[index];
      view_.add(instance);
      if (checker_) {
        checker_->watch(instance, [this, &instance](bool is_up) {
          if (!behind_->places_requests()) {
            view_.on_check(instance, is_up);
          }
        });
      }
    }
  }

  const Options& options_;
  Component* behind_ = nullptr;
  std::size_t known_ = 0;             // instances in use
  std::optional<RosterView> roster_;  // replaces `known_` in front of a service
  std::vector<OperationId> not_idempotent_;
  RandomStream costs_;
  Fleet view_;
  std::optional<HealthChecker> checker_;
  std::int64_t requests_ = 0;  // that were passed on
  std::int64_t retries_ = 0;
};

Balancer::Balancer(const ComponentContext& context, const Options& options)
    : Component(context), options_(options), avoided_(options.avoided_for.value_or(Duration(0))) {
  for (std::int64_t index = 0; index < options_.fleet.replicas; ++index) {
    Host& host = add_host(options_.fleet.host.host(
        fmt::format("{}[{}]", name(), index), region(), static_cast<std::size_t>(index)));
    machines_.push_back(std::make_unique<Machine>(options_, host));
    options_.fleet.host.limit(*machines_.back());
    add_endpoint(*machines_.back());
  }
}

Balancer::~Balancer() = default;

void Balancer::connect(const Directory& directory) {
  behind_ = directory.resolve(options_.to.front()).component;
  for (const auto& machine : machines_) {
    machine->connect(directory);
  }
}

void Balancer::restart_statistics() {
  Component::restart_statistics();
  for (const auto& machine : machines_) {
    machine->restart_counts();
  }
}

void Balancer::report_warnings(std::vector<std::string>& warnings) const {
  const std::vector<std::int64_t>& weights = options_.fleet.weights;
  if (options_.learns_after &&
      (behind_->places_requests() || dynamic_cast<const Roster*>(behind_) == nullptr)) {
    warnings.push_back(
        fmt::format("{}.learns_after has no effect, because {} announces no replicas",
                    name(),
                    behind_->name()));
  }
  if (behind_->places_requests()) {
    if (options_.retry || options_.eject || options_.check || !weights.empty()) {
      warnings.push_back(
          fmt::format("retry, eject, check and weights of {} have no effect, because the key of a "
                      "request decides which instance of {} gets it",
                      name(),
                      behind_->name()));
    }
    return;
  }
  warn_of_unused_weights(options_.fleet, name(), warnings);
  const std::size_t instances = behind_->endpoints().size();
  if (!weights.empty() && weights.size() != instances) {
    warnings.push_back(fmt::format("{}.weights has {} weights for the {} instances of {}",
                                   name(),
                                   weights.size(),
                                   instances,
                                   behind_->name()));
  }
}

/// Several machines share a name: the name service returns them in turn.
Endpoint* Balancer::route(const Request&, Host& caller, const Endpoint* avoid) {
  for (std::size_t left = machines_.size(); left > 0; --left) {
    next_ = (next_ + 1) % machines_.size();
    if (machines_[next_].get() != avoid && !avoided_.avoids(caller, next_, kernel().now())) {
      break;
    }
  }
  return machines_[next_].get();
}

void Balancer::on_outcome(Host& caller, Endpoint& chosen, const Reply& reply, Duration) {
  if (options_.avoided_for && AvoidedByCaller::is_down(reply.status) && !reply.inherited) {
    const auto found =
        std::ranges::find_if(machines_, [&](const auto& one) { return one.get() == &chosen; });
    avoided_.add_failure(
        caller, static_cast<std::size_t>(found - machines_.begin()), kernel().now());
  }
}

void declare(Measures<Balancer>& measures) {
  measures
      .ratio("attempts",
             [](const Balancer& balancer, std::size_t machine) {
               return balancer.machines_[machine]->attempts();
             })
      .unit(QuantityKind::kNumber, "per request")
      .of_run(1)
      .help("messages sent for each request: one, and one for each retry");
}

}  // namespace napkin::components
