// Keys that a scenario writes as a constant, such as `key: 7`. Such a key names one row, while a
// drawn key may only stand for popularity.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <utility>

#include "sim/component/directory.h"

namespace napkin {

[[nodiscard]] inline std::optional<double> constant_of(const std::optional<Law>& law) {
  return law && law->is_constant() ? std::optional(law->mean()) : std::nullopt;
}

using OperationKeys = std::set<std::pair<OperationId, std::uint64_t>>;

/// Those that can reach the operations of `callee`, also through components that pass a key on.
[[nodiscard]] OperationKeys constant_keys_at(const Component& callee, const Directory& directory);

}  // namespace napkin
