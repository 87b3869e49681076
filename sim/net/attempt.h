#pragma once

#include <cstdint>

#include "sim/net/packet.h"

namespace napkin {

/// The caller's record of a request on its way to one server. It tells the trace, the observer and
/// the target about the begin and the end. After a refusal, it stands for the next server.
class Attempt {
 public:
  Attempt() = default;

  explicit Attempt(Packet::Destination destination) : to(destination) {}

  /// Call it before `packet` is sent under the open call `id`.
  void begin(Host& caller, CallId id, Packet& packet);

  /// The wait for this server has ended at `when`. Without effect if it has ended before.
  void end(Host& caller, CallId id, const Reply& reply, Time when);

  /// `packet` has returned with a refusal. False if that is the reply of the call. Otherwise the
  /// packet has gone on to the next server, or has ended as the copy of an earlier attempt.
  [[nodiscard]] bool passes_on(Host& caller, CallId id, Packet& packet);

  Packet::Destination to;

 private:
  Time sent_{0};
  TraceRef trace_;
  std::uint32_t parent_span_ = 0;
  OperationId operation_{};
  std::uint8_t refusals_ = 0;
  bool is_open_ = false;
};

}  // namespace napkin
