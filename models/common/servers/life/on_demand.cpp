#include "models/common/servers/life/on_demand.h"

#include <algorithm>

#include "sim/component/component.h"
#include "sim/kernel/timer.h"

namespace napkin::components {

struct OnDemand::Instance final : HostListener {
  Instance(Endpoint& server, bool stays) : endpoint(server), is_warm(stays), idle(host().kernel()) {
    host().add_listener(*this);
    if (is_warm) {
      ready = Time{0};
    }
  }

  [[nodiscard]] Host& host() const { return endpoint.host(); }

  void host_crashed(DiskFate) override {
    ready.reset();
    idle.clear();
  }

  void host_restarted() override {}

  void end() {
    record_decision(host().region(), DecisionType::kStopped, host());
    host().crash();
    host().restart();
  }

  Endpoint& endpoint;
  bool is_warm;
  bool is_in_use = true;
  std::optional<Time> ready;  ///< the end of its start; nothing while it does not run
  std::int64_t reserved = 0;  ///< requests whose callers wait
  std::int64_t requests = 0;  ///< in progress
  Timer idle;
};

OnDemand::Place::Place(OnDemand& instances, std::size_t index)
    : instances_(instances), index_(index) {
  Instance& instance = *instances.instances_[index];
  const Time now = instances.kernel_.now();
  ++instances.admitted_;
  instances.requests_.add(now, 1);
  ++instance.requests;
  instance.idle.clear();
  if (!instance.ready) {
    const std::optional<Law>& start_up = instances.start_up_;
    instance.ready =
        add_saturating(now, start_up ? start_up->sample_duration(instances.random_) : 0s);
    ++instances.cold_starts_;
    record_decision(instance.host().region(), DecisionType::kStarted, instance.host());
  }
}

OnDemand::Place::~Place() {
  Instance& instance = *instances_.instances_[index_];
  instances_.requests_.add(instances_.kernel_.now(), -1);
  if (--instance.requests == 0 && !instance.is_warm) {
    instance.idle.set(instances_.keys_.idle, [&instance] { instance.end(); });
  }
}

Duration OnDemand::Place::wait() const {
  const Time ready = instances_.instances_[index_]->ready.value_or(Time{0});
  return std::max(ready - instances_.kernel_.now(), Duration::zero());
}

OnDemand::OnDemand(Region& region, const std::string& component, const LifeKeys& keys)
    : kernel_(region.kernel()),
      component_(component),
      keys_(keys.on_demand.value_or(OnDemandKeys{})),
      start_up_(keys.start_up),
      random_(region.seed(), component, "start_up") {}

OnDemand::~OnDemand() = default;

void OnDemand::add(Endpoint& instance) {
  instances_.push_back(std::make_unique<Instance>(instance, std::ssize(instances_) < keys_.warm));
}

void OnDemand::set_in_use(std::size_t index, bool is_in_use) {
  instances_[index]->is_in_use = is_in_use;
}

OnDemand::Instance* OnDemand::find_room(const ServerHealth* health) const {
  Instance* cold = nullptr;
  for (const auto& instance : instances_) {
    if (!instance->is_in_use || !instance->host().up() ||
        (health != nullptr && health->avoids(instance->endpoint.index(), kernel_.now())) ||
        std::max(instance->reserved, instance->requests) >= keys_.concurrency) {
      continue;
    }
    if (instance->ready || instance->reserved > 0) {
      return instance.get();
    }
    cold = cold == nullptr ? instance.get() : cold;
  }
  return cold;
}

Endpoint* OnDemand::reserve(const ServerHealth& health) {
  Instance* chosen = find_room(&health);
  chosen = chosen == nullptr ? find_room(nullptr) : chosen;
  for (std::size_t index = 0; chosen == nullptr && index < instances_.size(); ++index) {
    Instance& instance = *instances_[index];
    chosen = instance.is_in_use && instance.host().up() ? &instance : nullptr;
  }
  if (chosen == nullptr) {
    return nullptr;
  }
  ++chosen->reserved;
  return &chosen->endpoint;
}

/// The platform knows which instances it runs. Its client finds those that hang or are cut off.
class OnDemand::ReservingClient final : public Client {
 public:
  ReservingClient(const Setup& setup, OnDemand& platform) : Client(setup), platform_(platform) {}

 private:
  Endpoint* choose(const Request&, const Endpoint*, Time) override {
    return platform_.reserve(health());
  }

  [[nodiscard]] std::size_t choices(const Request&) const override {
    return platform_.instances_.size();
  }

  void release(const Endpoint& chosen, std::optional<Duration>) override {
    --platform_.instances_[chosen.index()]->reserved;
  }

  OnDemand& platform_;
};

std::unique_ptr<Client> OnDemand::make_client(const Client::Setup& setup) {
  return std::make_unique<ReservingClient>(setup, *this);
}

bool OnDemand::has_room(std::size_t index) const {
  return instances_[index]->requests < keys_.concurrency;
}

void OnDemand::replace_all(const std::optional<Law>& start_up) {
  start_up_ = start_up;
  for (const auto& instance : instances_) {
    if (instance->is_warm || !instance->ready) {
      continue;
    }
    if (instance->requests == 0) {
      instance->end();
    }
    instance->ready.reset();
  }
}

std::int64_t OnDemand::running() const {
  return std::ranges::count_if(instances_, [](const auto& one) { return one->ready.has_value(); });
}

ResourceState OnDemand::state(Time now) const {
  const std::int64_t in_use = std::ranges::count_if(instances_, &Instance::is_in_use);
  return {.name = "replicas",
          .role = ResourceRole::kHeld,
          .capacity = std::max<std::int64_t>(in_use, 1) * keys_.concurrency,
          .busy_ns = requests_.integral(now),
          .arrived = admitted_ + refused_,
          .served = admitted_ - requests_.level(),
          .refused = refused_,
          .key = {.path = "replicas", .value = static_cast<double>(in_use)},
          .waits_for = component_,  // so that the cores of one instance are never the cause
          .spans_instances = true};
}

}  // namespace napkin::components
