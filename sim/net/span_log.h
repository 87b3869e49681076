#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint16_t, uint32_t, uint64_t
#include <utility>
#include <vector>  // vector

#include "sim/kernel/large_pages.h"
#include "sim/kernel/time.h"
#include "sim/net/request.h"
#include "sim/stats/holdup.h"
#include "sim/stats/time_cause.h"

namespace napkin {

class Endpoint;
class Target;

/// One call of a traced request, as seen by the caller.
struct HopSpan {
  const Endpoint* endpoint = nullptr;  ///< null: chosen in another region
  const Target* target = nullptr;      ///< the component that was called, if that is so
  OperationId operation{};
  Status status = Status::kOk;
  std::uint32_t parent = 0;  ///< the span that caused it
  Time sent{0};              ///< the caller sent it
  Time ended_at{0};          ///< the caller had the answer, or gave up
  Duration served{0};        ///< the part of this time that the server had the request; 0: unknown
};

/// Time that a server spent on a hop itself, apart from further calls.
struct OwnSpan {
  TimeCause cause = TimeCause::kWork;
  Time since{0};
  Time until{0};
  Duration waited{0};               ///< the first part of it, spent in a queue
  const Target* awaited = nullptr;  ///< a callee that it waited for, or could not call
  Status status = Status::kOk;      ///< of the call that it could not make
  /// Of a wait. A span without a length marks a refusal, or the start of a wait.
  const Holdup* holdup = nullptr;
};

/// The hops that ended most recently in a region, of all requests, in the order in which they
/// ended.
///
/// The decision to keep a trace is made at the end of its request, and nearly all are dropped. So
/// an entry is one sequential write to a ring. Each entry refers to the previous one of the same
/// request, and the few requests that are kept follow this chain.
///
/// The ring grows only if it would overwrite an entry of an open trace. So its size depends on the
/// slowest request, not on the length of the run. Entries that a ring of the largest size has
/// overwritten are missing in their traces.
///
/// A trace belongs to the region in which it began. Other regions keep its entries until the end of
/// the window, and then hand them over.
class SpanLog {
 public:
  /// The ring has at most `entries_max` entries of 40 bytes: a power of two, at least 2.
  explicit SpanLog(std::size_t entries_max = std::size_t{1} << 21) : entries_max_(entries_max) {}

  /// Makes it the log of one of several regions. Entries of the others arrive within `delay`. Call
  /// it before the first trace.
  void join_regions(std::uint32_t region, std::uint32_t regions, Duration delay);

  /// Moves the entries of other regions' traces to `log_of(region)`. Requires: no region runs.
  template <class LogOf>
  void hand_over(LogOf log_of) {
    for (const auto& [trace, entry] : foreign_) {
      log_of(trace >> number_bits_).accept(trace, entry);
    }
    foreign_.clear();
  }

  /// Names the instance that another region has chosen for `hop`. Requires: `hop` is traced.
  void arrive(const TraceRef& hop, const Endpoint& server, Time now);

  /// Starts a trace.
  TraceRef open();

  /// Ends a trace: its spans can no longer be collected, and further ones are not recorded.
  void close(const TraceRef& trace);

  /// Returns the context of a new hop; untraced if the parent is.
  TraceRef begin(const TraceRef& parent) {
    return parent.trace == 0 ? TraceRef{} : TraceRef{parent.trace, spans_ += regions_};
  }

  /// Records a hop that has ended.
  void end(const TraceRef& hop, const HopSpan& span);

  /// Records the server's own time for `hop`. Requires: `hop` is traced.
  void note(const TraceRef& hop, const OwnSpan& span);

  /// The recorded spans of a request: all that have ended, the latest first, and whether older
  /// entries were overwritten.
  struct Collected {
    struct Hop {
      std::uint32_t number = 0;
      HopSpan span;
    };

    struct Own {
      std::uint32_t hop = 0;
      OwnSpan span;
    };

    std::vector<Hop> hops;
    std::vector<Own> own;
    bool complete = true;
  };

  [[nodiscard]] Collected collect(const TraceRef& trace, Time now = kTimeMax) const;

  /// The number of entries for which the ring has room.
  [[nodiscard]] std::size_t capacity() const { return entries_.size(); }

 private:
  /// Words of eight bytes, so that an entry can be written without loading it into the cache.
  struct Entry {
    std::uint64_t subject;  ///< address of the endpoint or target of a hop; ns waited of an OwnSpan
    std::uint64_t ended_at_ns;
    std::uint64_t took_and_back;  ///< see `ticks`; entries since the last one of the trace, 0: none
    std::uint64_t span_and_parent;  ///< span 0: an OwnSpan
    std::uint64_t kind;             ///< operation, status and ticks served; or cause of an OwnSpan
  };

  static constexpr Duration kTick{16};
  // A trace can be looked up until this many later requests have begun. A power of two.
  static constexpr std::size_t kTracesMax = std::size_t{1} << 20;
  static constexpr std::uint64_t kClosed = ~std::uint64_t{0};

  [[nodiscard]] static std::uint32_t ticks(Duration time);
  [[nodiscard]] static Duration time_of(std::uint32_t ticks);
  [[nodiscard]] static HopSpan hop_of(const Entry& entry);
  [[nodiscard]] static OwnSpan own_of(const Entry& entry);
  void write(std::uint32_t trace, Entry entry);
  void accept(std::uint32_t trace, const Entry& entry);
  void keep_if_foreign(std::uint32_t trace, Entry entry);
  void begin_half();
  void grow_traces();

  [[nodiscard]] bool is_open(std::uint32_t trace) const {
    return (trace & ~number_mask_) == home_ && ((trace - oldest_) & number_mask_) < known_ &&
           last_[trace & trace_mask_] != kClosed;
  }

  std::size_t entries_max_;
  std::uint32_t spans_ = 0;
  std::uint32_t regions_ = 1;       // each one has its own numbers of spans
  std::uint32_t home_ = 0;          // the highest bits of a trace name its region
  std::uint32_t number_bits_ = 32;  // the other ones
  std::uint32_t number_mask_ = ~std::uint32_t{0};
  std::uint32_t oldest_ = 1;       // the oldest open trace, else the next one
  std::uint32_t known_ = 0;        // traces from the oldest one on
  std::uint32_t trace_mask_ = 0;   // of `last_`
  std::uint32_t half_opened_ = 1;  // the first trace that began in this half of the ring
  std::uint64_t half_ends_ = 0;    // the value of `written_` at which the next half begins
  std::uint64_t written_ = 0;      // entries so far; they are numbered from 1
  std::size_t entry_mask_ = 0;     // of `entries_`
  std::vector<Entry, LargePageAllocator<Entry>> entries_;
  /// A ring with the number of the last entry of each known trace: 0 without one, or kClosed.
  std::vector<std::uint64_t> last_ = std::vector<std::uint64_t>(1);
  Duration delay_{0};
  std::vector<std::pair<std::uint32_t, Entry>> foreign_;
};

}  // namespace napkin
