#pragma once

#include <cstddef>

#include "sim/compile/load_request.h"

namespace napkin {

/// Requires: the timeline has an entry with this index.
[[nodiscard]] TreeRewrite without_timeline_entry(std::size_t entry);

}  // namespace napkin
