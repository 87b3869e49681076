#include "models/components/push_service/send_buffers.h"

#include <algorithm>

#include "sim/random/law.h"
#include "sim/stats/slow_process.h"

namespace napkin::components {

bool SendBuffers::has_room(const Request& message) {
  const auto found = buffers_.find(message.user);
  if (!options_.size || found == buffers_.end() || found->second.held.empty() ||
      found->second.bytes + found->second.bytes_on_way(kernel_.now()) + message.bytes <=
          *options_.size) {
    return true;
  }
  found->second.was_full = true;
  first_full_ = first_full_.value_or(kernel_.now());
  return false;
}

void SendBuffers::write(const Request& message) {
  forget_empty();
  Buffer& buffer = buffers_[message.user];
  const bool was_empty = buffer.held.empty();
  buffer.held.push_back(message);
  buffer.bytes += message.bytes;
  if (was_empty) {
    buffer.filled_from = kernel_.now();
    send_due(message.user, buffer);
  }
  if (!buffer.held.empty()) {
    buffer.held.back().trace = {};  // it may outlast its request
  }
}

void SendBuffers::send_due(std::uint64_t user, Buffer& buffer) {
  while (!buffer.held.empty() && !buffer.is_stalled) {
    if (buffer.read_at > kernel_.now()) {
      turns_.emplace(buffer.read_at, user);
      schedule();
      return;
    }
    const Request message = std::move(buffer.held.front());
    buffer.held.pop_front();
    buffer.bytes -= message.bytes;
    buffer.last_bytes = message.bytes;
    const double takes_ns = options_.size && options_.bandwidth_bps > 0
                                ? 8e9 * message.bytes / options_.bandwidth_bps
                                : 0;
    buffer.read_at = add_saturating(kernel_.now(), Law::to_duration(takes_ns));
    buffer.room.notify();
    options_.send(message);
  }
}

/// A turn of a buffer that was closed meanwhile has a later one beside it, or nothing to send.
void SendBuffers::take_turns() {
  while (!turns_.empty() && turns_.top().first <= kernel_.now()) {
    const auto [time, user] = turns_.top();
    turns_.pop();
    if (const auto found = buffers_.find(user);
        found != buffers_.end() && found->second.read_at == time) {
      send_due(user, found->second);
    }
  }
  schedule();
}

void SendBuffers::schedule() {
  if (!turns_.empty()) {
    timer_.set(std::max(turns_.top().first - kernel_.now(), Duration::zero()),
               [this] { take_turns(); });
  }
}

bool SendBuffers::close(std::uint64_t user) {
  const auto found = buffers_.find(user);
  if (found == buffers_.end()) {
    return false;
  }
  Buffer& buffer = found->second;
  std::ranges::for_each(std::exchange(buffer.held, {}), options_.lose);
  buffer.bytes = 0;
  buffer.is_closed = buffer.is_stalled;
  buffer.room.notify();
  return buffer.is_closed;
}

bool SendBuffers::end_stall(std::uint64_t user) {
  Buffer& buffer = buffers_.at(user);
  buffer.is_stalled = false;
  send_due(user, buffer);
  return std::exchange(buffer.is_closed, false);
}

std::optional<Time> SendBuffers::full_at() const {
  if (first_full_ || !options_.size) {
    return first_full_;
  }
  std::optional<Time> first;
  for (const auto& [user, buffer] : buffers_) {
    const Duration grown = kernel_.now() - buffer.filled_from;
    if (buffer.bytes > 0 && 2 * grown > kernel_.now()) {
      const double seconds = to_seconds(grown) * static_cast<double>(*options_.size) /
                             static_cast<double>(buffer.bytes);
      first = std::min(first.value_or(kTimeMax), time_after(buffer.filled_from, seconds));
    }
  }
  return first;
}

void SendBuffers::forget_empty() {
  if (buffers_.size() > buffers_max_) {
    std::erase_if(buffers_, [this](const auto& one) {
      const Buffer& buffer = one.second;
      return buffer.held.empty() && buffer.read_at <= kernel_.now() && !buffer.is_stalled &&
             !buffer.was_full;
    });
    buffers_max_ = std::max(buffers_max_, 2 * buffers_.size());
  }
}

}  // namespace napkin::components
