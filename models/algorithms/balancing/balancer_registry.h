#pragma once

#include <cstdint>
#include <memory>       // unique_ptr
#include <span>         // span
#include <string_view>  // string_view

#include "models/algorithms/balancing/balancer.h"

namespace napkin::algorithms {

/// What a caller may assume about a policy. The defaults promise nothing.
struct BalancerTraits {
  enum class Affinity : std::uint8_t { kNone, kKey, kUser };
  enum class Turns : std::uint8_t { kNone, kEqual, kWeighted };

  bool is_fair = false;  ///< equal servers get equal shares in the long run, at any time
  Affinity affinity = Affinity::kNone;  ///< the hash of which field keeps calls at one server
  Turns turns = Turns::kNone;           ///< it goes round the servers; kEqual ignores the weights
  bool has_fixed_shares = false;  ///< equal servers get unequal shares, which time does not change
};

/// The names that make_balancer knows, sorted, such as least_connections and round_robin. ip_hash
/// and url_hash are identical, and so are ring_ip_hash and ring_hash; the caller chooses what to
/// hash.
[[nodiscard]] std::span<const std::string_view> balancer_names();

/// A balancer with its default options. Throws std::invalid_argument for an unknown name.
[[nodiscard]] std::unique_ptr<Balancer> make_balancer(std::string_view name);

/// Throws std::invalid_argument for an unknown name.
[[nodiscard]] BalancerTraits balancer_traits(std::string_view name);

/// A constant of this type adds a name for the whole program. Throws std::invalid_argument if the
/// name is taken.
///
///     const BalancerRegistration registration(
///         "first", []() -> std::unique_ptr<Balancer> { return std::make_unique<First>(); });
struct BalancerRegistration {
  using Maker = std::unique_ptr<Balancer> (*)();

  /// `name` must be a literal.
  BalancerRegistration(std::string_view name, Maker make, const BalancerTraits& traits = {});
};

}  // namespace napkin::algorithms
