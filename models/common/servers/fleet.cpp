#include "models/common/servers/fleet.h"

#include <algorithm>

#include "models/algorithms/balancing/balancer_registry.h"
#include "models/algorithms/hash/mix.h"
#include "sim/component/component.h"
#include "sim/component/roster.h"

namespace napkin::components {

namespace {

/// An instance is ejected until a health check succeeds. Removed ones have kTimeMax.
constexpr Time kUntilChecked = kTimeMax - Duration{1};

/// Only the region of the instance may write to its log.
void note_ejection(const Kernel& kernel, const Endpoint& instance) {
  if (&instance.host().kernel() == &kernel) {
    record_decision(instance.host().region(), DecisionType::kEjected, instance.host());
  }
}

}  // namespace

void declare(Declaration<FleetKeys>& keys) {
  keys.about("A group of identical instances");
  keys.count("replicas", &FleetKeys::replicas)
      .scales_as(Scaling::kInstances)
      .at_least(1)
      .at_most(10000)
      .otherwise("1")
      .help("instances");
  keys.choice<std::string>("balance",
                           &FleetKeys::balance,
                           {{"bounded_loads", "bounded_loads"},
                            {"by_number", "by_number"},
                            {"consistent_hash", "consistent_hash"},
                            {"ip_hash", "ip_hash"},
                            {"least_connections", "least_connections"},
                            {"least_latency", "least_latency"},
                            {"maglev", "maglev"},
                            {"power_of_two_choices", "power_of_two_choices"},
                            {"power_of_two_choices_latency", "power_of_two_choices_latency"},
                            {"random", "random"},
                            {"round_robin", "round_robin"},
                            {"weighted", "smooth_weighted_round_robin"},
                            {"url_hash", "url_hash"}})
      .otherwise("round_robin")
      .help(
          "how an instance is chosen; ip_hash hashes the user, url_hash the key; consistent_hash: "
          "the same, but a new instance takes over only its share of the keys; bounded_loads: the "
          "same, but a busy instance passes requests on; maglev: the same from a table, as in "
          "packet "
          "routers; by_number: the key is the number of the "
          "instance, because the caller has chosen it");
  keys.list_of("weights", &FleetKeys::weights, values::count<std::int64_t>().at_most("1M"))
      .help("with weighted: weight of each instance, in order; default: 1");
  keys.duration("eject_for", &FleetKeys::eject_for)
      .otherwise("1s")
      .help("how long a failing instance is taken out of rotation");
  keys.include(&FleetKeys::host);
  keys.check([](const FleetKeys& options, const KeyPlaces& places) {
    if (!options.weights.empty() &&
        static_cast<std::int64_t>(options.weights.size()) != options.replicas) {
      places.error("weights", "expected one weight per replica");
    }
  });
}

Fleet::Fleet(const FleetKeys& keys, Kernel& kernel, RandomStream random)
    : kernel_(kernel),
      random_(random),
      by_user_(keys.balance == "ip_hash"),
      by_number_(keys.balance == "by_number"),
      eject_for_(keys.eject_for),
      weights_(keys.weights),
      balancer_(algorithms::make_balancer(by_number_ ? "random" : keys.balance)) {}

Fleet::~Fleet() = default;

void Fleet::add(Endpoint& instance) {
  const std::size_t index = instances_.size();
  instances_.push_back(&instance);
  algorithms::Backend backend;
  if (index < weights_.size()) {
    backend.weight = static_cast<std::uint32_t>(weights_[index]);
  }
  backends_.push_back(backend);
  ejected_until_.push_back(Time{0});
}

void Fleet::use_first(std::size_t count) {
  for (std::size_t index = 0; index < backends_.size(); ++index) {
    const bool is_retired = ejected_until_[index] == kTimeMax;
    const bool is_used = index < count && !is_replaced(*instances_[index]);
    if (!is_used && !is_retired) {
      ejected_ += backends_[index].available ? 1 : 0;
      backends_[index].available = false;
      ejected_until_[index] = kTimeMax;
    } else if (is_used && is_retired) {
      ejected_until_[index] = kernel_.now();
    }
  }
}

Endpoint* Fleet::choose(const Request& request, const Endpoint* avoid) {
  const Time now = kernel_.now();
  if (by_number_) {
    const std::size_t chosen = request.key % instances_.size();
    if (ejected_until_[chosen] == kTimeMax) {
      return nullptr;  // it was removed
    }
    balancer_->on_start(backends_[chosen]);
    return instances_[chosen];
  }
  if (ejected_ > 0) {
    let_back_in(now);
  }
  // A retry avoids the instance that failed, if there is another one.
  const std::size_t avoided = avoid == nullptr ? backends_.size() : index_of(*avoid);
  const bool spare =
      avoided < backends_.size() && backends_[avoided].available && backends_.size() - ejected_ > 1;
  if (spare) {
    backends_[avoided].available = false;
  }
  const std::uint64_t random_word = random_.next();
  const std::uint64_t hash = algorithms::mix64(by_user_ ? request.user : request.key);
  const auto chosen = balancer_->pick(backends_, {.random = random_word, .hash = hash, .now = now});
  if (spare) {
    backends_[avoided].available = true;
  }
  if (!chosen) {
    return nullptr;
  }
  balancer_->on_start(backends_[*chosen]);
  return instances_[*chosen];
}

void Fleet::on_outcome(const Endpoint& chosen, Status status, Duration latency) {
  const std::size_t index = index_of(chosen);
  if (status == Status::kRejected && latency == Duration::zero()) {
    --backends_[index].in_flight;  // a one-way message has no result
    return;
  }
  balancer_->on_finish(backends_[index], kernel_.now(), latency);
  const bool is_down = status == Status::kRefused || status == Status::kReset;
  if (is_down && backends_[index].available) {
    backends_[index].available = false;
    ejected_until_[index] = add_checked(kernel_.now(), eject_for_);
    ++ejected_;
    note_ejection(kernel_, chosen);
  }
}

void Fleet::on_check(const Endpoint& instance, bool is_up) {
  const std::size_t index = index_of(instance);
  Time& until = ejected_until_[index];
  if (is_up && until == kUntilChecked) {
    until = kernel_.now();
  } else if (!is_up && until != kTimeMax) {
    if (until != kUntilChecked) {
      note_ejection(kernel_, instance);
    }
    ejected_ += backends_[index].available ? 1 : 0;
    backends_[index].available = false;
    until = kUntilChecked;
  }
}

void Fleet::let_back_in(Time now) {
  for (std::size_t index = 0; index < backends_.size(); ++index) {
    if (!backends_[index].available && ejected_until_[index] <= now) {
      backends_[index].available = true;
      --ejected_;
    }
  }
}

std::size_t Fleet::index_of(const Endpoint& instance) const {
  const auto found = std::find(instances_.begin(), instances_.end(), &instance);
  return static_cast<std::size_t>(found - instances_.begin());
}

}  // namespace napkin::components
