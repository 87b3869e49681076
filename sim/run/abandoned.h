// Work for callers that have left.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "sim/component/component.h"
#include "sim/net/late_replies.h"
#include "sim/stats/evidence.h"

namespace napkin {

/// The answers of `component` that found no waiting caller, of all its answers.
[[nodiscard]] inline Fraction abandoned_share(const Component& component, World& world) {
  std::int64_t answers = 0;
  for (const Endpoint* const endpoint : component.endpoints()) {
    for (const OperationCounts& counts : endpoint->counts()) {
      for (std::size_t code = 0; code < counts.by_status.size(); ++code) {
        answers += is_answer(static_cast<Status>(code)) ? counts.by_status[code] : 0;
      }
    }
  }
  // An answer may leave its server before the end of the warm-up, and arrive after it.
  const std::int64_t late = std::min(late_answers_of(component, world), answers);
  return {static_cast<double>(late), static_cast<double>(answers)};
}

}  // namespace napkin
