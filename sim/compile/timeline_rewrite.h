#pragma once

#include <cstddef>

#include "sim/compile/load_request.h"

namespace napkin {

/// Without effect until the settings have added the entry with this index.
[[nodiscard]] TreeRewrite without_timeline_entry(std::size_t entry);

}  // namespace napkin
