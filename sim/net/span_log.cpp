#include "sim/net/span_log.h"

#include <algorithm>
#include <bit>
#include <set>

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

}  // namespace

TraceRef SpanLog::open() {
  ++traces_;
  if (last_.size() < kTracesMax) {
    last_.push_back(0);
  } else {
    last_[slot_of(traces_)] = 0;
  }
  return TraceRef{traces_, ++spans_};
}

std::uint32_t SpanLog::ticks(Duration time) {
  return static_cast<std::uint32_t>(std::min<std::int64_t>(time / kTick, 0xFFFFFFFF));
}

void SpanLog::end(const TraceRef& hop, const HopSpan& span) {
  const bool has_endpoint = span.endpoint != nullptr;
  const bool is_open = span.ended_at == kTimeMax;
  const Time until = is_open ? span.sent : span.ended_at;
  write(hop.trace,
        {.subject = has_endpoint ? std::bit_cast<std::uintptr_t>(span.endpoint)
                                 : std::bit_cast<std::uintptr_t>(span.target),
         .ended_at_ns = static_cast<std::uint64_t>(until.count()),
         .took_and_back = join(ticks(until - span.sent), 0),
         .span_and_parent = join(hop.span, span.parent),
         .kind = kind_of(span.operation, static_cast<std::uint8_t>(span.status)) |
                 (has_endpoint ? kHasEndpoint : 0) | (is_open ? kIsOpen : 0) |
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

void SpanLog::write(std::uint32_t trace, Entry entry) {
  if (!is_known(trace)) {
    return;
  }
  ++written_;
  std::uint64_t& last = last_[slot_of(trace)];
  const std::uint64_t back = last == 0 ? 0 : written_ - last;
  entry.took_and_back |= std::min<std::uint64_t>(back, 0xFFFFFFFF) << 32U;
  last = written_;
  if (entries_.size() < entries_max_) {
    entries_.push_back(entry);
    return;
  }
  Entry& target = entries_[next_];
  write_past_cache(entry.subject, target.subject);
  write_past_cache(entry.ended_at_ns, target.ended_at_ns);
  write_past_cache(entry.took_and_back, target.took_and_back);
  write_past_cache(entry.span_and_parent, target.span_and_parent);
  write_past_cache(entry.kind, target.kind);
  next_ = next_ + 1 == entries_max_ ? 0 : next_ + 1;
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
  Collected collected;
  collected.complete = is_known(trace.trace);
  std::uint64_t number = collected.complete ? last_[slot_of(trace.trace)] : 0;
  std::set<std::uint32_t> seen;  // hops
  while (number != 0) {
    if (written_ - number >= entries_max_) {
      collected.complete = false;  // overwritten
      break;
    }
    const Entry& entry = entries_[(number - 1) % entries_max_];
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
