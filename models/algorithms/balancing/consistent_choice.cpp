#include "models/algorithms/balancing/consistent_choice.h"

#include "models/algorithms/base/contract.h"
#include "models/algorithms/base/deterministic_math.h"
#include "models/algorithms/hash/mix.h"

namespace napkin::algorithms {

namespace {

/// A random order of the servers for each hash. A server is first with a probability proportional
/// to its weight.
double score(std::uint64_t hash, std::size_t index, std::uint32_t weight) {
  const double uniform = (static_cast<double>(mix64(hash, index) >> 11) + 0.5) * 0x1p-53;
  return -static_cast<double>(weight) / natural_log(uniform);
}

}  // namespace

ConsistentChoice::ConsistentChoice(const Options& options) : options_(options) {
  require(options.load_max == 0 || options.load_max > 1, "load_max must be above 1, or 0");
}

std::optional<std::size_t> ConsistentChoice::pick(std::span<Backend> backends, const Call& call) {
  double calls = 1;  // with this one
  double weights = 0;
  for (const Backend& backend : backends) {
    calls += backend.is_eligible() ? backend.in_flight : 0;
    weights += backend.is_eligible() ? backend.weight : 0;
  }
  // Not all servers can have more than the mean, so there is always one with room.
  const auto has_room = [&](const Backend& backend) {
    return options_.load_max == 0 ||
           backend.in_flight * weights < options_.load_max * calls * backend.weight;
  };
  std::optional<std::size_t> chosen;
  double best = 0;
  for (std::size_t index = 0; index < backends.size(); ++index) {
    const Backend& backend = backends[index];
    if (!backend.is_eligible() || !has_room(backend)) {
      continue;
    }
    const double own = score(call.hash, index, backend.weight);
    if (!chosen || own > best) {
      chosen = index;
      best = own;
    }
  }
  return chosen;
}

}  // namespace napkin::algorithms
