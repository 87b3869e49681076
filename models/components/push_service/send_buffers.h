// The messages that push servers have written to connections, and that the devices have not read.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <queue>
#include <unordered_map>
#include <utility>
#include <vector>

#include "sim/kernel/timer.h"
#include "sim/net/host.h"
#include "sim/net/request.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// A device reads at its bandwidth, or not at all while it is stalled. A buffer sends its next
/// message when the device has read the last one, and an empty one takes a message of any size.
class SendBuffers {
 public:
  struct Options {
    std::optional<std::int64_t> size{};  ///< of each; without one they never fill
    double bandwidth_bps = 0;            ///< of each device; 0: unlimited
    std::function<void(const Request&)> send{};
    std::function<void(const Request&)> lose{};
  };

  SendBuffers(Kernel& kernel, Options options)
      : kernel_(kernel), options_(std::move(options)), timer_(kernel) {}

  /// False while each message leaves at once.
  [[nodiscard]] bool are_in_use() const {
    return !buffers_.empty() || (options_.size && options_.bandwidth_bps > 0);
  }

  [[nodiscard]] bool has_room(const Request& message);

  /// Awaitable: until something has left the buffer of this user. Requires: it had no room.
  [[nodiscard]] Signal::Waiting wait(std::uint64_t user, Host& server) {
    return buffers_.at(user).room.wait(server.tasks());
  }

  void write(const Request& message);

  /// The connection has ended, and its messages are lost. True if the device is stalled, and so
  /// notices that only at the end of its stall.
  bool close(std::uint64_t user);

  void stall(std::uint64_t user) { buffers_[user].is_stalled = true; }

  /// True if its connection has ended meanwhile.
  bool end_stall(std::uint64_t user);

  /// When a buffer was first full, or will be at the rate at which one has grown for most of the
  /// run. Nothing if none grows so.
  [[nodiscard]] std::optional<Time> full_at() const;

 private:
  struct Buffer {
    std::deque<Request> held{};
    std::int64_t bytes = 0;       // of these
    Time filled_from{0};          // when it was last empty
    Time read_at{0};              // the last message that has left
    std::int64_t last_bytes = 0;  // of that one, which keeps its room until then
    bool is_stalled = false;
    bool is_closed = false;
    bool was_full = false;  // so a process may wait for `room`
    Signal room{};

    [[nodiscard]] std::int64_t bytes_on_way(Time now) const {
      return read_at > now ? last_bytes : 0;
    }
  };

  using Turn = std::pair<Time, std::uint64_t>;

  void send_due(std::uint64_t user, Buffer& buffer);
  void take_turns();
  void schedule();
  void forget_empty();

  Kernel& kernel_;
  Options options_;
  std::unordered_map<std::uint64_t, Buffer> buffers_;  // by user; their order decides nothing
  std::size_t buffers_max_ = 1024;                     // then the empty ones are removed
  std::priority_queue<Turn, std::vector<Turn>, std::greater<>> turns_;
  std::optional<Time> first_full_;
  Timer timer_;
};

}  // namespace napkin::components
