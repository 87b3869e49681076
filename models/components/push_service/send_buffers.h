// The messages that push servers have written to connections, and that the devices have not read.
#pragma once

#include <cstdint>
#include <optional>
#include <unordered_map>
#include <vector>

#include "sim/net/request.h"

namespace napkin::components {

/// A device reads at its bandwidth, or not at all while it is stalled. An empty buffer takes a
/// message of any size.
class SendBuffers {
 public:
  /// What is left when a device reads again.
  struct Stall {
    std::vector<Request> held{};
    std::int64_t bytes = 0;
    bool is_disconnected = false;  ///< the device notices that only now
  };

  /// `size` is that of each buffer; without one they never fill. A `bandwidth_bps` of 0 is
  /// unlimited.
  SendBuffers(std::optional<std::int64_t> size, double bandwidth_bps)
      : size_(size), bandwidth_bps_(bandwidth_bps) {}

  /// False while each message leaves at once.
  [[nodiscard]] bool are_in_use() const {
    return !stalls_.empty() || (size_ && bandwidth_bps_ > 0);
  }

  /// When the buffer has room for this message; kTimeMax if its device must first read again.
  [[nodiscard]] Time room_at(const Request& message, Time now) const;

  /// Counts a message that the device reads after those before it.
  void fill(const Request& message, Time now);

  /// The user has a new connection.
  void clear(std::uint64_t user) { empty_at_.erase(user); }

  /// Null unless the device is stalled.
  [[nodiscard]] Stall* stall_of(std::uint64_t user);

  void stall(std::uint64_t user) { stalls_.try_emplace(user); }

  /// Requires: the device is stalled.
  [[nodiscard]] Stall end_stall(std::uint64_t user);

 private:
  [[nodiscard]] Duration time_for(std::int64_t bytes) const;

  std::optional<std::int64_t> size_;
  double bandwidth_bps_;
  // Both are by user, and never iterated for results.
  std::unordered_map<std::uint64_t, Stall> stalls_;
  std::unordered_map<std::uint64_t, Time> empty_at_;
  std::size_t entries_max_ = 1024;  // then the empty buffers are removed
};

}  // namespace napkin::components
