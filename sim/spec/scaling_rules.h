// Settings of a controller that changes a number of instances.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "sim/kernel/time.h"

namespace napkin {

class Component;

/// `scale_up` or `scale_down` of a controller.
struct StepRules {
  Duration window{0};  ///< all recommendations of this time must agree with a change
  /// The limits of the change within `per`. The larger one applies; without both there is none.
  std::optional<std::int64_t> instances;
  std::optional<double> share;  ///< of the instances at the start of the period
  Duration per{0};
  std::optional<std::int64_t> up_to{};  ///< a size that the limits always allow
};

struct ScalingRules {
  std::optional<StepRules> up;
  std::optional<StepRules> down;
  Duration replace_after = std::chrono::seconds{30};  ///< for which an instance may be silent
};

/// Requires: `controller` is of the kind `controller`.
[[nodiscard]] const ScalingRules& scaling_rules_of(const Component& controller);

}  // namespace napkin
