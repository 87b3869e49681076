#include "sim/net/span_log.h"

#include <algorithm>
#include <bit>
#include <set>
#include <utility>

namespace napkin {

namespace {

constexpr std::uint64_t join(std::uint32_t low, std::uint32_t high) {
  return low | (std::uint64_t{high} << 32U);
}

constexpr std::uint32_t low(std::uint64_t word) {
  return static_cast<std::uint32_t>(word);
}

constexpr std::uint32_t high(std::uint64_t word) {
  return static_cast<std::uint32_t>(word >> 32U);
}

// Bits of `Entry::kind`: the operation in the lowest 16, a code in the next 8, ticks in the
// highest 32.
constexpr std::uint64_t kHasEndpoint = 1U << 24U;
// The hop has begun, and ends at kTimeMax until a later entry replaces this one. The trace of a
// request that timed out needs the calls that were in progress.
constexpr std::uint64_t kIsOpen = 1U << 25U;

constexpr std::uint64_t kind_of(OperationId operation, std::uint8_t code) {
  return static_cast<std::uint64_t>(operation) | (std::uint64_t{code} << 16U);
}

constexpr std::uint8_t code_of(std::uint64_t kind) {
  return static_cast<std::uint8_t>(kind >> 16U);
}

/// Stores a word without loading its cache line: hardly any entry is ever read.
void write_past_cache(std::uint64_t word, std::uint64_t& target) {
#if defined(__clang__)
  __builtin_nontemporal_store(word, &target);
#else
  target = word;
#endif
}

constexpr std::size_t kEntriesFirst = 256;
constexpr std::size_t kEntriesCached =
    8192;  // a larger ring would displace the model from the cache

/// Doubles a ring whose size is a power of two. Each element keeps its number modulo the new size.
template <typename Ring>
void repeat(Ring& ring) {
  const std::size_t size = ring.size();
  ring.resize(2 * size);
  std::copy_n(ring.data(), size, ring.data() + size);
}

}  // namespace

TraceRef SpanLog::open() {
  if (known_ == kTracesMax) [[unlikely]] {
    close({.trace = oldest_});
  } else if (known_ > trace_mask_) [[unlikely]] {
    grow_traces();
  }
  const std::uint32_t trace = oldest_ + known_++;
  last_[trace & trace_mask_] = trace == 0 ? kClosed : 0;  // after an overflow, 0 means untraced
  return TraceRef{trace, ++spans_};
}

void SpanLog::close(const TraceRef& trace) {
  if (!is_open(trace.trace)) {
    return;
  }
  last_[trace.trace & trace_mask_] = kClosed;
  for (; known_ > 0 && last_[oldest_ & trace_mask_] == kClosed; --known_) {
    ++oldest_;
  }
}

void SpanLog::grow_traces() {
  repeat(last_);
  trace_mask_ = static_cast<std::uint32_t>(last_.size() - 1);
}

/// The next half of the ring has entries of traces that began before the current half. The ring
/// grows if one of these traces is still open.
void SpanLog::begin_half() {
  const std::uint32_t next_trace = oldest_ + known_;
  if (entries_.empty()) {
    entries_.resize(std::min(kEntriesFirst, entries_max_));
  } else if (known_ > next_trace - half_opened_ && entries_.size() < entries_max_) {
    repeat(entries_);
  }
  entry_mask_ = entries_.size() - 1;
  half_ends_ = written_ + entries_.size() / 2;
  half_opened_ = next_trace;
}

std::uint32_t SpanLog::ticks(Duration time) {
  return static_cast<std::uint32_t>(std::min<std::int64_t>(time / kTick, 0xFFFFFFFF));
}

[[gnu::always_inline]] inline void SpanLog::write(std::uint32_t trace, Entry entry) {
  if (!is_open(trace)) {
    return;
  }
  if (written_ == half_ends_) [[unlikely]] {
    begin_half();
  }
  const std::uint64_t number = ++written_;
  const std::uint64_t last = std::exchange(last_[trace & trace_mask_], number);
  const std::uint64_t back = last == 0 ? 0 : number - last;
  entry.took_and_back |= std::min<std::uint64_t>(back, 0xFFFFFFFF) << 32U;
  Entry& target = entries_[number & entry_mask_];
  if (entry_mask_ < kEntriesCached) {
    target = entry;
    return;
  }
  write_past_cache(entry.subject, target.subject);
  write_past_cache(entry.ended_at_ns, target.ended_at_ns);
  write_past_cache(entry.took_and_back, target.took_and_back);
  write_past_cache(entry.span_and_parent, target.span_and_parent);
  write_past_cache(entry.kind, target.kind);
}

void SpanLog::end(const TraceRef& hop, const HopSpan& span) {
  const bool has_endpoint = span.endpoint != nullptr;
  const bool has_begun = span.ended_at == kTimeMax;
  const Time until = has_begun ? span.sent : span.ended_at;
  write(hop.trace,
        {.subject = has_endpoint ? std::bit_cast<std::uintptr_t>(span.endpoint)
                                 : std::bit_cast<std::uintptr_t>(span.target),
         .ended_at_ns = static_cast<std::uint64_t>(until.count()),
         .took_and_back = join(ticks(until - span.sent), 0),
         .span_and_parent = join(hop.span, span.parent),
         .kind = kind_of(span.operation, static_cast<std::uint8_t>(span.status)) |
                 (has_endpoint ? kHasEndpoint : 0) | (has_begun ? kIsOpen : 0) |
                 join(0, ticks(span.served))});
}

void SpanLog::note(const TraceRef& hop, const OwnSpan& span) {
  if (span.until <= span.since) {
    return;
  }
  write(hop.trace,
        {.subject = static_cast<std::uint64_t>(span.waited.count()),
         .ended_at_ns = static_cast<std::uint64_t>(span.until.count()),
         .took_and_back = join(ticks(span.until - span.since), 0),
         .span_and_parent = join(0, hop.span),
         .kind = kind_of(OperationId{}, static_cast<std::uint8_t>(span.cause))});
}

HopSpan SpanLog::hop_of(const Entry& entry) {
  const Time until{static_cast<std::int64_t>(entry.ended_at_ns)};
  const auto address = static_cast<std::uintptr_t>(entry.subject);
  HopSpan span;
  if ((entry.kind & kHasEndpoint) != 0) {
    span.endpoint = std::bit_cast<const Endpoint*>(address);
  } else {
    span.target = std::bit_cast<const Target*>(address);
  }
  span.operation = static_cast<OperationId>(entry.kind & 0xFFFFU);
  span.status = static_cast<Status>(code_of(entry.kind));
  span.served = high(entry.kind) * kTick;
  span.parent = high(entry.span_and_parent);
  span.sent = until - low(entry.took_and_back) * kTick;
  span.ended_at = (entry.kind & kIsOpen) != 0 ? kTimeMax : until;
  return span;
}

OwnSpan SpanLog::own_of(const Entry& entry) {
  const Time until{static_cast<std::int64_t>(entry.ended_at_ns)};
  const Duration took = low(entry.took_and_back) * kTick;
  return {.cause = static_cast<TimeCause>(code_of(entry.kind)),
          .since = until - took,
          .until = until,
          .waited = std::min(took, Duration{static_cast<std::int64_t>(entry.subject)})};
}

SpanLog::Collected SpanLog::collect(const TraceRef& trace) const {
  constexpr std::size_t kSpansUsual = 8;
  Collected collected;
  collected.complete = is_open(trace.trace);
  collected.hops.reserve(kSpansUsual);
  collected.own.reserve(kSpansUsual);
  std::uint64_t number = collected.complete ? last_[trace.trace & trace_mask_] : 0;
  std::set<std::uint32_t> seen;  // hops
  while (number != 0) {
    if (written_ - number > entry_mask_) {
      collected.complete = false;  // overwritten
      break;
    }
    const Entry& entry = entries_[number & entry_mask_];
    if (const std::uint32_t span = low(entry.span_and_parent); span != 0) {
      if (seen.insert(span).second) {
        collected.hops.push_back({span, hop_of(entry)});
      }
    } else {
      collected.own.push_back({high(entry.span_and_parent), own_of(entry)});
    }
    const std::uint32_t back = high(entry.took_and_back);
    number = back == 0 ? 0 : number - back;
  }
  return collected;
}

}  // namespace napkin
