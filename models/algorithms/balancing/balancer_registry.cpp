#include "models/algorithms/balancing/balancer_registry.h"

#include "models/algorithms/balancing/consistent_choice.h"
#include "models/algorithms/balancing/least_loaded.h"
#include "models/algorithms/balancing/maglev_choice.h"
#include "models/algorithms/balancing/point_ring.h"
#include "models/algorithms/balancing/random_choice.h"
#include "models/algorithms/balancing/round_robin.h"
#include "models/algorithms/base/registry.h"

namespace napkin::algorithms {

namespace {

using Made = std::unique_ptr<Balancer>;

template <class Policy>
Made make() {
  return std::make_unique<Policy>();
}

template <class Policy>
Made make_with_defaults() {
  return std::make_unique<Policy>(typename Policy::Options{});
}

template <std::size_t kDraws>
Made make_ring() {
  return std::make_unique<PointRing>(PointRing::Options{.draws = kDraws});
}

Made make_bounded_choice() {
  return std::make_unique<ConsistentChoice>(ConsistentChoice::Options{.load_max = 1.25});
}

Made make_choices_by_latency() {
  return std::make_unique<PowerOfChoices>(
      PowerOfChoices::Options{.measure = PowerOfChoices::Measure::kLatency});
}

Registry<BalancerRegistration::Maker, BalancerTraits>& known_balancers() {
  using Affinity = BalancerTraits::Affinity;
  using Turns = BalancerTraits::Turns;
  constexpr BalancerTraits kEven{.is_fair = true};
  constexpr BalancerTraits kByKey{.is_fair = true, .affinity = Affinity::kKey};
  static Registry<BalancerRegistration::Maker, BalancerTraits> known(
      "balancer",
      {
          {"bounded_loads", make_bounded_choice, kByKey},
          {"consistent_hash", make_with_defaults<ConsistentChoice>, kByKey},
          {"ip_hash", make<HashChoice>, {.is_fair = true, .affinity = Affinity::kUser}},
          {"least_connections", make<LeastConnections>, kEven},
          {"least_connections_in_turn", make<LeastConnectionsInTurn>, kEven},
          {"least_latency", make_with_defaults<LeastLatency>, kEven},
          {"maglev", make_with_defaults<MaglevChoice>, kByKey},
          {"power_of_two_choices", make_with_defaults<PowerOfChoices>, kEven},
          {"power_of_two_choices_latency", make_choices_by_latency, kEven},
          {"random", make<RandomChoice>, kEven},
          {"ring_hash", make_ring<0>, {.affinity = Affinity::kKey, .has_fixed_shares = true}},
          {"ring_ip_hash", make_ring<0>, {.affinity = Affinity::kUser, .has_fixed_shares = true}},
          {"ring_random", make_ring<1>, {.has_fixed_shares = true}},
          {"ring_two_choices", make_ring<2>, {.has_fixed_shares = true}},
          {"round_robin", make<RoundRobin>, {.is_fair = true, .turns = Turns::kEqual}},
          {"smooth_weighted_round_robin",
           make<SmoothWeightedRoundRobin>,
           {.is_fair = true, .turns = Turns::kWeighted}},
          {"url_hash", make<HashChoice>, kByKey},
      });
  return known;
}

}  // namespace

std::span<const std::string_view> balancer_names() {
  return known_balancers().names();
}

std::unique_ptr<Balancer> make_balancer(std::string_view name) {
  return known_balancers().at(name).make();
}

BalancerTraits balancer_traits(std::string_view name) {
  return known_balancers().at(name).traits;
}

BalancerRegistration::BalancerRegistration(std::string_view name,
                                           Maker make,
                                           const BalancerTraits& traits) {
  known_balancers().add({name, make, traits});
}

}  // namespace napkin::algorithms
