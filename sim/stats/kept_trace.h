// The traces that a result keeps of some requests.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace napkin {

/// One hop of a request. Ids are unique within the run and never zero; parent 0 is the root.
struct TraceSpan {
  std::uint64_t span_id = 0;
  std::uint64_t parent_id = 0;
  std::string address{};    // "api[2]"
  std::string component{};  // "api"
  std::string operation{};  // "send"
  std::chrono::nanoseconds start{};
  std::chrono::nanoseconds end{};
  std::chrono::nanoseconds queue_wait{};  // own time, without calls to others: in queues,
  std::chrono::nanoseconds work{};        // working,
  std::chrono::nanoseconds network{};     // on the network to the instance and back,
  std::chrono::nanoseconds retry{};       // in back-off between attempts,
  std::chrono::nanoseconds timeout{};     // and waiting for a reply until the timeout
  std::string status{};                   // "ok", or the kind of failure

  friend bool operator==(const TraceSpan&, const TraceSpan&) = default;
};

/// Why the trace of a request was kept.
enum class TraceReason { kSlowest, kFailed, kSampled };

/// "slowest", "failed" or "sampled".
[[nodiscard]] std::string_view to_string(TraceReason reason);

/// The spans of one request, sorted by start, then by id.
struct Trace {
  std::uint64_t trace_id = 0;
  std::string operation{};
  TraceReason reason = TraceReason::kSampled;
  std::chrono::nanoseconds start{};
  std::chrono::nanoseconds latency{};
  bool failed = false;
  std::vector<TraceSpan> spans{};
  std::int64_t spans_dropped = 0;  // spans above the limit per trace

  friend bool operator==(const Trace&, const Trace&) = default;
};

}  // namespace napkin
