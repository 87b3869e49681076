#pragma once

#include <cstdint>
#include <optional>

#include "sim/schema/declaration.h"

namespace napkin::components {

/// The key `users`.
struct UserCount {
  std::int64_t count = 0;
  bool is_default = false;  ///< the scenario does not state it
};

[[nodiscard]] inline Value<UserCount> user_count_value() {
  const Value<std::int64_t> plain = values::count<std::int64_t>();
  return {plain.info, [plain](const Node& node, const ValueInfo& info, const ReadContext& context) {
            const std::optional<std::int64_t> count = plain.read(node, info, context);
            const bool is_default = node.mark().origin() == Origin::kDefault;
            return count ? std::optional(UserCount{*count, is_default}) : std::nullopt;
          }};
}

}  // namespace napkin::components
