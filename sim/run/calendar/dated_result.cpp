#include "sim/run/calendar/dated_result.h"

#include <algorithm>

#include "sim/stats/weighting.h"

namespace napkin {

namespace {

/// A request keeps its length, also if it has straddled a jump.
void date_victim(const Calendar& calendar, Victim& victim) {
  const auto jump = std::ranges::upper_bound(calendar.jumps(), victim.end, {}, &Jump::at);
  if (jump != calendar.jumps().end() && jump->at - jump->stretch <= victim.end) {
    victim.weight *= 1 + jump->work();
  }
  const Duration lead = calendar.date_of(victim.end) - victim.end;
  victim.start += lead;
  victim.end += lead;
  for (VictimStop& stop : victim.stops) {
    stop.since += lead;
    stop.until += lead;
  }
  if (victim.timed_out) {
    victim.timed_out->since += lead;
    victim.timed_out->until += lead;
  }
}

void date_trace(const Calendar& calendar, Trace& trace) {
  const Duration lead = calendar.date_of(trace.start) - trace.start;
  trace.start += lead;
  for (TraceSpan& span : trace.spans) {
    span.start += lead;
    span.end += lead;
  }
}

void date_move(const Calendar& calendar, DataMove& move) {
  move.since = calendar.date_of(move.since);
  for (std::optional<Time>* const time :
       {&move.caught_up_at, &move.stopped_at, &move.switched_at, &move.ended_at}) {
    *time = *time ? std::optional(calendar.date_of(**time)) : std::nullopt;
  }
  for (CopyStream& stream : move.streams) {
    stream.began = calendar.date_of(stream.began);
    stream.advanced = calendar.date_of(stream.advanced);
  }
}

/// The failures of the operation already have the mishaps of the skipped time.
Mishaps dated_mishaps(const Calendar& calendar, const Mishaps& mishaps) {
  Mishaps dated;
  dated.counts = on_calendar(mishaps.counts, calendar, false);
  for (const SpanSeries::Span& span : mishaps.spans.spans()) {
    if (!span.empty()) {
      dated.spans.add({calendar.date_of(span.since), calendar.date_of(span.until)});
    }
  }
  return dated;
}

}  // namespace

void put_on_calendar(const Calendar& calendar, RunResult& result) {
  for (ComponentDecision& decision : result.decisions) {
    decision.time = calendar.date_of(decision.time);
    decision.last_time = calendar.date_of(decision.last_time);
  }
  for (Victim& victim : result.victims) {
    date_victim(calendar, victim);
  }
  for (Trace& trace : result.traces) {
    date_trace(calendar, trace);
  }
  for (OperationResult& operation : result.operations) {
    operation.undelivered = dated_mishaps(calendar, operation.undelivered);
  }
  for (ComponentResult& component : result.components) {
    for (DataMove& move : component.moves) {
      date_move(calendar, move);
    }
    for (Sender& sender : component.senders) {
      sender.sample = on_calendar(sender.sample, calendar, true);
    }
    for (auto& [callee, waits] : component.awaited) {
      waits = on_calendar(waits, calendar, true);
    }
  }
  result.skipping.skipped = calendar.skipped();
  for (const Jump& jump : calendar.jumps()) {
    result.skipping.spans.push_back({jump.since, jump.until(), 1 + jump.work()});
  }
}

}  // namespace napkin
