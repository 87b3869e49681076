#pragma once

#include <cstdint>   // int64_t
#include <optional>  // optional

#include "models/common/calls/call_timeout.h"

namespace napkin::components {

/// The store behind a cache, which the cache reads on a miss.
struct BehindKeys {
  CallReference call;
  std::optional<CallReference> write;
  std::optional<Duration> write_back;
  std::int64_t bytes = 0;  ///< of a request
  CallTimeout timeout;
  PolicyKeys policy;
};

void declare(Declaration<BehindKeys>& keys);

}  // namespace napkin::components
