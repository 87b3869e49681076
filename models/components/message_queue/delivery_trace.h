#pragma once

#include <algorithm>
#include <utility>

#include "models/components/message_queue/message_book.h"
#include "sim/component/component.h"

namespace napkin::components {

/// The trace of one delivery of a message. It begins when the message was published, so the time
/// before the delivery counts as waiting at the queue.
class DeliveryTrace {
 public:
  /// Only hosts in the first region of `queue` trace, because its recorders are there.
  DeliveryTrace(const Component& queue,
                std::size_t consumer,
                const Host& host,
                const Message& message)
      : recorder_(*queue.recorders()[consumer]),
        region_(host.region()),
        published_(std::min(message.published, host.kernel().now())),
        trace_(&region_ == &queue.region() ? recorder_.open_trace() : TraceRef{}) {}

  ~DeliveryTrace() {
    if (trace_.trace != 0) {
      region_.spans().close(trace_);
    }
  }

  DeliveryTrace(const DeliveryTrace&) = delete;
  DeliveryTrace& operator=(const DeliveryTrace&) = delete;

  [[nodiscard]] const TraceRef& ref() const { return trace_; }

  /// The message has waited for `holdup` until now, but not before `since`.
  void note(Host& host, const Holdup& holdup, Time since) const {
    host.note(trace_, holdup, std::max(since, published_));
  }

  /// Without this call, the delivery is in no sample.
  void end(OperationId operation, Status status) {
    recorder_.close_trace(std::exchange(trace_, {}), operation, status, published_);
  }

 private:
  OperationRecorder& recorder_;
  Region& region_;
  Time published_;
  TraceRef trace_;
};

}  // namespace napkin::components
