#include "models/components/balancer.h"

#include <fmt/format.h>

#include "sim/component/directory.h"
#include "sim/net/timeouts/timed_call.h"

namespace napkin::components {

namespace {

const ComponentRegistration<Balancer> registration;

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
      .help("how long to wait for a reply");
  keys.object("check", &Options::check)
      .help("active health checks of each instance; default: only failed requests eject one");
  keys.check([](const Options& options, const KeyPlaces& places) {
    for (const CallReference& reference : options.to) {
      if (reference.component != options.to.front().component) {
        places.error("to", "expected operations of a single component");
      }
    }
  });
}

Profile Balancer::profile(const Options& options) {
  Profile profile = options.fleet.host.profile("replicas", options.fleet.replicas);
  for (const CallReference& call : options.to) {
    profile.operations.push_back({.name = call.operation,
                                  .works = {{options.cost}},
                                  .calls = {{call}},
                                  .forwards_reply = true});
  }
  if (options.check && !options.to.empty()) {
    const double seconds = to_seconds(options.check->every);
    const auto checks = static_cast<double>(options.fleet.replicas);
    profile.sources = {{.to = options.to.front(), .per_second = checks / seconds}};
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
              host.kernel(),
              RandomStream(host.region().seed(), host.name(), "balance")) {}

  void connect(const CallTarget& target) {
    Component& behind = *target.component;
    behind_ = &behind;
    checked_ = target.operation;
    if (behind.places_requests()) {
      placed_ = &behind;
    }
    follow();
  }

  Task<Reply> handle(const Request& request, Packet&) override {
    const Duration cost = options_.cost.sample_duration(costs_);
    const ServiceOutcome outcome = co_await host().work(cost, request.trace);
    if (outcome != ServiceOutcome::kServed) {
      co_return Reply::failed(Status::kOverloaded);
    }
    if (placed_ != nullptr) {
      co_return as_gateway(co_await pass_on(request, *placed_));
    }
    if (behind_->instances_in_use() != known_) {
      follow();
    }
    Endpoint* const chosen = view_.choose(request, nullptr);
    if (chosen == nullptr) {
      co_return host().failure_of(*behind_, Status::kUnavailable);
    }
    const Time sent = host().kernel().now();
    const Reply reply = co_await pass_on(request, *chosen);
    view_.on_outcome(*chosen, reply.status, host().kernel().now() - sent);
    co_return as_gateway(reply);
  }

 private:
  template <typename To>
  [[nodiscard]] TimedCall pass_on(const Request& request, To& to) const {
    const Time end = add_checked(host().kernel().now(), options_.timeout);
    return TimedCall(host(), to, request, end);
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
    const auto& instances = behind_->endpoints();
    for (std::size_t index = view_.size(); index < instances.size(); ++index) {
      view_.add(*instances[index]);
      if (options_.check) {
        watch(*instances[index]);
      }
    }
    known_ = behind_->instances_in_use();
    view_.use_first(known_);
  }

  void watch(Endpoint& instance) {
    host().run_in_background([this, &instance] {
      return check_health(
          host(), *options_.check, instance, checked_, [this, &instance](bool is_up) {
            view_.on_check(instance, is_up);
          });
    });
  }

  const Options& options_;
  OperationId checked_{};
  const Component* behind_ = nullptr;
  Component* placed_ = nullptr;  // the component behind, if it must choose the instance itself
  std::size_t known_ = 0;        // instances in use
  RandomStream costs_;
  Fleet view_;
};

Balancer::Balancer(const ComponentContext& context, const Options& options)
    : Component(context), options_(options) {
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
  const CallTarget target = directory.resolve(options_.to.front());
  for (const auto& machine : machines_) {
    machine->connect(target);
  }
}

/// Several machines share a name: the name service returns them in turn.
Endpoint* Balancer::route(const Request&, Host&, const Endpoint* avoid) {
  next_ = (next_ + 1) % machines_.size();
  if (machines_[next_].get() == avoid) {
    next_ = (next_ + 1) % machines_.size();
  }
  return machines_[next_].get();
}

}  // namespace napkin::components
