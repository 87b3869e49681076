#include "models/components/key_value/speculation.h"

#include <algorithm>

namespace napkin::components {

Speculation::Speculation(const KeyValueOptions& options) {
  if (options.speculate_after) {
    percentile_ = options.speculate_after->percentile;
    delay_ = percentile_ == 0 ? options.speculate_after->time
                              : options.read_timeout.value_or(options.timeout) / 2;
  }
}

void Speculation::add(Duration latency) {
  constexpr std::size_t kRecentReads = 1000;
  constexpr std::size_t kRenewEvery = 100;
  if (percentile_ == 0) {
    return;
  }
  recent_.resize(std::min(reads_ + 1, kRecentReads));
  recent_[reads_ % kRecentReads] = latency;
  if (++reads_ % kRenewEvery == 0) {
    std::vector<Duration> sorted = recent_;
    const auto place = sorted.begin() + (std::ssize(sorted) * percentile_ / 100 - 1);
    std::ranges::nth_element(sorted, place);
    delay_ = *place + Duration{1};  // a read that takes just as long is not late
  }
}

}  // namespace napkin::components
