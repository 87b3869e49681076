#pragma once

#include "sim/random/law.h"

namespace napkin {

/// A multiple of a duration that cannot overflow.
[[nodiscard]] inline Duration times(Duration time, double factor) {
  return Law::to_duration(static_cast<double>(time.count()) * factor);
}

}  // namespace napkin
