// The order and the overlap of the calls of one request.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "import/traces/model.h"

namespace napkin::traced {

/// An item of one request, with its calls in the order of their starts.
struct Placed {
  std::size_t operation = 0;
  bool is_awaited = true;
  std::size_t at_once = 1;
  std::vector<std::size_t> calls{};
};

/// Stages of lanes of items.
using CallOrder = std::vector<std::vector<std::vector<Placed>>>;

/// Calls that overlap by less than the rounding of their start times are in sequence. Calls that
/// the request does not await come last.
[[nodiscard]] CallOrder order_of(const Requests& requests,
                                 const Model& model,
                                 const Request& request);

/// The longest path through the calls, given the time of each call.
[[nodiscard]] double longest_path(const CallOrder& order,
                                  const std::function<double(std::size_t)>& time_of);

}  // namespace napkin::traced
