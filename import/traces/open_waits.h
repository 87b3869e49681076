#pragma once

#include <vector>

#include "import/traces/model.h"

namespace napkin::traced {

/// The large waits of a component, whose places neither the spans nor the facts give.
struct OpenWait {
  std::size_t component = 0;
  double fewest = 1;      ///< places that a replica has at least
  double enough_for = 0;  ///< requests of users per second that these carry
};

/// `rate` is the traced load.
[[nodiscard]] std::vector<OpenWait> open_waits(const Requests& requests,
                                               const Facts& facts,
                                               const Model& model,
                                               double rate);

}  // namespace napkin::traced
