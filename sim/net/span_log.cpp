#include "sim/net/span_log.h"

#include <algorithm>
#include <bit>
#include <functional>
#include <map>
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
constexpr std::uint64_t kIsForeign = 1U << 26U;
constexpr std::uint64_t kIsArrival = 1U << 27U;
constexpr std::uint64_t kHasHoldup = 1U << 28U;

// A long time has this bit, an exponent of 5 bits, and the highest bits of its ticks.
constexpr std::uint32_t kIsLong = 1U << 31U;
constexpr int kLongBits = 26;
constexpr int kExponentMin = 6;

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

void SpanLog::join_regions(std::uint32_t region, std::uint32_t regions, Duration delay) {
  number_bits_ = 32 - static_cast<std::uint32_t>(std::bit_width(regions - 1));
  number_mask_ = low((std::uint64_t{1} << number_bits_) - 1);
  home_ = low(std::uint64_t{region} << number_bits_);
  regions_ = regions;
  spans_ = region;
  delay_ = delay;
}

TraceRef SpanLog::open() {
  if (known_ == kTracesMax) [[unlikely]] {
    close({.trace = home_ | (oldest_ & number_mask_)});
  } else if (known_ > trace_mask_) [[unlikely]] {
    grow_traces();
  }
  const std::uint32_t trace = home_ | ((oldest_ + known_++) & number_mask_);
  last_[trace & trace_mask_] = trace == 0 ? kClosed : 0;  // after an overflow, 0 means untraced
  return TraceRef{trace, spans_ += regions_};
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

/// Exact to 16 ns up to 34 s, and to 26 bits beyond.
inline std::uint32_t SpanLog::ticks(Duration time) {
  const std::uint64_t count =
      static_cast<std::uint64_t>(time.count()) / static_cast<std::uint64_t>(kTick.count());
  if (count < kIsLong) [[likely]] {
    return low(count);
  }
  if (time < Duration::zero()) {
    return 0;
  }
  const int exponent = static_cast<int>(std::bit_width(count)) - kLongBits;
  return kIsLong | (static_cast<std::uint32_t>(exponent - kExponentMin) << kLongBits) |
         low(count >> exponent);
}

Duration SpanLog::time_of(std::uint32_t ticks) {
  if (ticks < kIsLong) {
    return ticks * kTick;
  }
  const std::int64_t leading = ticks & ((1U << kLongBits) - 1);
  return (leading << (((ticks - kIsLong) >> kLongBits) + kExponentMin)) * kTick;
}

[[gnu::always_inline]] inline void SpanLog::keep_if_foreign(std::uint32_t trace, Entry entry) {
  if ((trace & ~number_mask_) != home_) {
    entry.kind |= kIsForeign;
    foreign_.emplace_back(trace, entry);
  }
}

[[gnu::always_inline]] inline void SpanLog::write(std::uint32_t trace, Entry entry) {
  if (!is_open(trace)) {
    keep_if_foreign(trace, entry);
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

void SpanLog::accept(std::uint32_t trace, const Entry& entry) {
  write(trace, entry);
}

void SpanLog::arrive(const TraceRef& hop, const Endpoint& server, Time now) {
  accept(hop.trace,
         {.subject = std::bit_cast<std::uintptr_t>(&server),
          .ended_at_ns = static_cast<std::uint64_t>(now.count()),
          .took_and_back = 0,
          .span_and_parent = join(hop.span, 0),
          .kind = kIsArrival | kHasEndpoint});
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
  if (span.awaited != nullptr) [[unlikely]] {
    accept(hop.trace,
           {.subject = std::bit_cast<std::uintptr_t>(span.awaited),
            .ended_at_ns = static_cast<std::uint64_t>(span.until.count()),
            .took_and_back = join(ticks(span.until - span.since), 0),
            .span_and_parent = join(0, hop.span),
            .kind = kind_of(static_cast<OperationId>(span.status),
                            static_cast<std::uint8_t>(span.cause)) |
                    kHasEndpoint});
    return;
  }
  if (span.holdup != nullptr) {
    accept(hop.trace,
           {.subject = std::bit_cast<std::uintptr_t>(span.holdup),
            .ended_at_ns = static_cast<std::uint64_t>(span.until.count()),
            .took_and_back = join(ticks(span.until - span.since), 0),
            .span_and_parent = join(0, hop.span),
            .kind = kHasHoldup});
    return;
  }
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
  span.served = time_of(high(entry.kind));
  span.parent = high(entry.span_and_parent);
  span.sent = until - time_of(low(entry.took_and_back));
  span.ended_at = (entry.kind & kIsOpen) != 0 ? kTimeMax : until;
  return span;
}

OwnSpan SpanLog::own_of(const Entry& entry) {
  const Time until{static_cast<std::int64_t>(entry.ended_at_ns)};
  const Duration took = time_of(low(entry.took_and_back));
  if ((entry.kind & kHasHoldup) != 0) {
    return {.cause = TimeCause::kWaiting,
            .since = until - took,
            .until = until,
            .holdup = std::bit_cast<const Holdup*>(static_cast<std::uintptr_t>(entry.subject))};
  }
  if ((entry.kind & kHasEndpoint) != 0) {
    return {.cause = static_cast<TimeCause>(code_of(entry.kind)),
            .since = until - took,
            .until = until,
            .awaited = std::bit_cast<const Target*>(static_cast<std::uintptr_t>(entry.subject)),
            .status = static_cast<Status>(entry.kind & 0xFFU)};
  }
  return {.cause = static_cast<TimeCause>(code_of(entry.kind)),
          .since = until - took,
          .until = until,
          .waited = std::min(took, Duration{static_cast<std::int64_t>(entry.subject)})};
}

/// The latest entries of other regions may or may not have arrived, depending on the windows. They
/// are left out, so that the result is always the same.
SpanLog::Collected SpanLog::collect(const TraceRef& trace, Time now) const {
  constexpr std::size_t kSpansUsual = 8;
  Collected collected;
  collected.complete = is_open(trace.trace);
  collected.hops.reserve(kSpansUsual);
  collected.own.reserve(kSpansUsual);
  std::uint64_t number = collected.complete ? last_[trace.trace & trace_mask_] : 0;
  std::map<std::uint32_t, std::size_t> seen;        // the index of each hop
  std::map<std::uint32_t, const Endpoint*> chosen;  // on arrival
  while (number != 0) {
    if (written_ - number > entry_mask_) {
      collected.complete = false;  // overwritten
      break;
    }
    const Entry& entry = entries_[number & entry_mask_];
    const std::uint32_t back = high(entry.took_and_back);
    number = back == 0 ? 0 : number - back;
    const std::uint32_t span = low(entry.span_and_parent);
    const Time written{static_cast<std::int64_t>(entry.ended_at_ns)};
    if ((entry.kind & kIsForeign) != 0 && written > now - delay_) {
      continue;
    }
    if (span == 0) {
      collected.own.push_back({high(entry.span_and_parent), own_of(entry)});
    } else if ((entry.kind & kIsArrival) != 0) {
      chosen.emplace(span, hop_of(entry).endpoint);
    } else if (const auto [known, is_new] = seen.emplace(span, collected.hops.size()); is_new) {
      collected.hops.push_back({span, hop_of(entry)});
    } else if (HopSpan& hop = collected.hops[known->second].span;
               hop.sent - written > kTick && (entry.kind & kIsOpen) != 0) {
      hop.sent = written;  // its long time was rounded
    }
  }
  if (regions_ > 1) {
    for (Collected::Hop& hop : collected.hops) {
      const auto server = chosen.find(hop.number);
      hop.span.endpoint = server == chosen.end() ? hop.span.endpoint : server->second;
    }
    std::ranges::sort(collected.hops, std::greater(), [](const Collected::Hop& hop) {
      return std::pair(hop.span.ended_at, hop.number);
    });
  }
  return collected;
}

}  // namespace napkin
