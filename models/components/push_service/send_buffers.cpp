#include "models/components/push_service/send_buffers.h"

#include <algorithm>
#include <utility>

#include "sim/random/law.h"

namespace napkin::components {

Duration SendBuffers::time_for(std::int64_t bytes) const {
  return Law::to_duration(8e9 * static_cast<double>(bytes) / bandwidth_bps_);
}

Time SendBuffers::room_at(const Request& message, Time now) const {
  if (!size_) {
    return now;
  }
  const std::int64_t others_most = std::max<std::int64_t>(*size_ - message.bytes, 0);
  if (const auto stall = stalls_.find(message.user); stall != stalls_.end()) {
    return stall->second.bytes > others_most ? kTimeMax : now;
  }
  const auto empty = empty_at_.find(message.user);
  return empty == empty_at_.end() ? now : std::max(now, empty->second - time_for(others_most));
}

void SendBuffers::fill(const Request& message, Time now) {
  if (!size_ || bandwidth_bps_ <= 0) {
    return;
  }
  Time& empty = empty_at_[message.user];
  empty = add_saturating(std::max(empty, now), time_for(message.bytes));
  if (empty_at_.size() > entries_max_) {
    std::erase_if(empty_at_, [now](const auto& one) { return one.second <= now; });
    entries_max_ = std::max(entries_max_, 2 * empty_at_.size());
  }
}

SendBuffers::Stall* SendBuffers::stall_of(std::uint64_t user) {
  const auto found = stalls_.find(user);
  return found == stalls_.end() ? nullptr : &found->second;
}

SendBuffers::Stall SendBuffers::end_stall(std::uint64_t user) {
  Stall stall = std::move(stalls_.at(user));
  stalls_.erase(user);
  return stall;
}

}  // namespace napkin::components
