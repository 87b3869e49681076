#include "models/algorithms/balancing/point_ring.h"

#include <algorithm>  // equal, lower_bound, max, none_of, sort

#include "models/algorithms/balancing/choose.h"
#include "models/algorithms/hash/mix.h"

namespace napkin::algorithms {

namespace {

constexpr std::uint64_t kPointsOfWeight = 16;

/// Larger weights are scaled down to this.
constexpr std::uint64_t kWeightMax = 256;

/// Bob Jenkins's hash of an integer in six shifts, times a prime near three quarters of the ring.
/// The shares of the servers depend on these very places.
std::uint32_t place_of_point(std::uint32_t number) {
  number = (number + 0x7ed55d16U) + (number << 12U);
  number = (number ^ 0xc761c23cU) ^ (number >> 19U);
  number = (number + 0x165667b1U) + (number << 5U);
  number = (number + 0xd3a2646cU) ^ (number << 9U);
  number = (number + 0xfd7046c5U) + (number << 3U);
  number = (number ^ 0xb55a4f09U) ^ (number >> 16U);
  return number * 3'221'225'473U;
}

}  // namespace

void PointRing::follow_weights(std::span<const Backend> backends) {
  if (std::ranges::equal(backends, weights_, {}, &Backend::weight)) {
    return;
  }
  weights_.clear();
  points_.clear();
  std::uint64_t largest = kWeightMax;
  for (const Backend& backend : backends) {
    weights_.push_back(backend.weight);
    largest = std::max<std::uint64_t>(largest, backend.weight);
  }
  for (std::uint32_t server = 0; server < weights_.size(); ++server) {
    const std::uint64_t first = (server + 1) * kWeightMax * kPointsOfWeight;
    const std::uint64_t points =
        (weights_[server] * kPointsOfWeight * kWeightMax + largest - 1) / largest;
    for (std::uint64_t point = first; point < first + points; ++point) {
      points_.push_back({place_of_point(static_cast<std::uint32_t>(point)), server});
    }
  }
  std::ranges::sort(points_, [](const Point& a, const Point& b) {
    return a.place != b.place ? a.place < b.place : a.server < b.server;
  });
}

/// Requires: a backend is eligible.
std::size_t PointRing::nearest(std::span<const Backend> backends, std::uint32_t place) const {
  const std::size_t size = points_.size();
  const auto first = static_cast<std::size_t>(
      std::ranges::lower_bound(points_, place, {}, &Point::place) - points_.begin());
  const auto first_eligible = [&](std::size_t at, std::size_t step) {
    while (!backends[points_[at % size].server].is_eligible()) {
      at = (at + step) % size;
    }
    return points_[at % size];
  };
  const Point after = first_eligible(first, 1);
  const Point before = first_eligible(first + size - 1, size - 1);
  return place - before.place <= after.place - place ? before.server : after.server;
}

std::optional<std::size_t> PointRing::pick(std::span<Backend> backends, const Call& call) {
  if (std::ranges::none_of(backends, &Backend::is_eligible)) {
    return std::nullopt;
  }
  follow_weights(backends);
  const auto server_at = [&](std::uint64_t bits, std::uint64_t draw) {
    return nearest(backends, static_cast<std::uint32_t>(mix64(bits, draw)));
  };
  std::size_t best = server_at(options_.draws == 0 ? call.hash : call.random, 0);
  for (std::size_t draw = 1; draw < options_.draws; ++draw) {
    const std::size_t other = server_at(call.random, draw);
    best = weighted_in_flight(backends[best]) < weighted_in_flight(backends[other]) ? best : other;
  }
  return best;
}

}  // namespace napkin::algorithms
