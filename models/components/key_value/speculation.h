#pragma once

#include <cstddef>
#include <vector>

#include "models/components/key_value/options.h"

namespace napkin::components {

/// The time after which a coordinator asks a further copy for a read, see `speculate_after`.
///
/// A percentile covers the last 1,000 reads, and is renewed after every 100. Before the first 100,
/// the delay is half the timeout of a read.
class Speculation {
 public:
  explicit Speculation(const KeyValueOptions& options);

  [[nodiscard]] Duration delay() const { return delay_; }

  /// A read has had its answers after this time.
  void add(Duration latency);

 private:
  int percentile_ = 0;
  Duration delay_{0};
  std::vector<Duration> recent_;
  std::size_t reads_ = 0;
};

}  // namespace napkin::components
