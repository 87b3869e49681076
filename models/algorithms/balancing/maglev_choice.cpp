#include "models/algorithms/balancing/maglev_choice.h"

#include <algorithm>

#include "models/algorithms/hash/mix.h"
#include "models/algorithms/placement/maglev.h"

namespace napkin::algorithms {

namespace {

std::uint32_t weight_of(const Backend& backend) {
  return backend.is_eligible() ? backend.weight : 0;
}

}  // namespace

std::optional<std::size_t> MaglevChoice::pick(std::span<Backend> backends, const Call& call) {
  if (!std::ranges::equal(backends, weights_, {}, weight_of)) {
    const std::size_t entries = may_wait(backends, call.now) ? table_->size() : 0;
    for (std::size_t step = 0; step < entries; ++step) {
      const std::size_t server = (*table_)[(call.hash % entries + step) % entries];
      if (backends[server].is_eligible()) {
        return server;
      }
    }
    weights_.resize(backends.size());
    std::ranges::transform(backends, weights_.begin(), weight_of);
    table_ = options_.tables(weights_, options_.table_size);
  }
  outdated_since_.reset();
  return table_ ? std::optional<std::size_t>((*table_)[call.hash % table_->size()]) : std::nullopt;
}

bool MaglevChoice::may_wait(std::span<const Backend> backends, Time now) {
  outdated_since_ = outdated_since_.value_or(now);
  return table_ && backends.size() >= weights_.size() &&
         now - *outdated_since_ < options_.merge_for;
}

MaglevChoice::Table MaglevChoice::make_table(const Weights& weights, std::uint32_t size) {
  if (std::ranges::none_of(weights, [](std::uint32_t weight) { return weight > 0; })) {
    return nullptr;
  }
  std::vector<MaglevPermutation> servers;
  for (std::size_t index = 0; index < weights.size(); ++index) {
    servers.push_back({.offset = static_cast<std::uint32_t>(mix64(index, 1) % size),
                       .skip = static_cast<std::uint32_t>(mix64(index, 2) % (size - 1) + 1),
                       .weight = weights[index]});
  }
  return std::make_shared<const std::vector<std::uint32_t>>(maglev_table(servers, size));
}

}  // namespace napkin::algorithms
