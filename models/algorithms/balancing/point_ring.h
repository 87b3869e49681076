#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // uint32_t
#include <optional>  // optional
#include <span>      // span
#include <vector>    // vector

#include "models/algorithms/balancing/balancer.h"

namespace napkin::algorithms {

/// Chooses the server with the nearest point on a ring, where each unit of weight has 16 points.
///
/// The place on the ring is Call::hash, which makes it a consistent hash. Or the places are drawn
/// at random, and the less loaded server wins. Unlike in PowerOfChoices, all draws may hit the same
/// server, so a hung one keeps getting calls. So few points give uneven shares: two servers of
/// weight 1 get 43% and 57%.
///
/// O(n). Source: the behaviour of HAProxy 2.6 with `hash-type consistent` and `balance random`.
///
///     PointRing balancer({.draws = 2});
///     const auto index = balancer.pick(backends, {.random = random.next()});
///     if (!index) return no_healthy_upstream();
class PointRing final : public Balancer {
 public:
  struct Options {
    std::size_t draws = 0;  ///< 0: Call::hash is the place
  };

  explicit PointRing(const Options& options) : options_(options) {}

  [[nodiscard]] std::optional<std::size_t> pick(std::span<Backend> backends,
                                                const Call& call) override;

 private:
  struct Point {
    std::uint32_t place = 0;
    std::uint32_t server = 0;
  };

  void follow_weights(std::span<const Backend> backends);
  [[nodiscard]] std::size_t nearest(std::span<const Backend> backends, std::uint32_t place) const;

  Options options_;
  std::vector<std::uint32_t> weights_;  // for which `points_` were made
  std::vector<Point> points_;           // by place
};

}  // namespace napkin::algorithms
