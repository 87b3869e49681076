#include "sim/stats/calendar.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/base/assert.h"

namespace napkin {

void Calendar::add(const Jump& jump) {
  NAPKIN_ASSERT(jump.since == jump.at + skipped_ && jump.skipped > 0s && jump.stretch > 0s);
  NAPKIN_ASSERT(jumps_.empty() || jumps_.back().at <= jump.at - jump.stretch);
  jumps_.push_back(jump);
  skipped_ += jump.skipped;
}

Time Calendar::date_of(Time instant) const {
  const auto next = std::ranges::upper_bound(jumps_, instant, {}, &Jump::at);
  if (next == jumps_.begin() || instant >= kNever) {
    return instant;
  }
  return std::prev(next)->until() + (instant - std::prev(next)->at);
}

Time Calendar::instant_of(Time date) const {
  const auto next = std::ranges::upper_bound(jumps_, date, {}, &Jump::since);
  if (next == jumps_.begin() || date == kTimeMax) {
    return date;
  }
  return std::prev(next)->at + std::max(date - std::prev(next)->until(), Duration{0});
}

void Skipping::merge(const Skipping& other, std::int64_t runs) {
  skipped += (other.skipped - skipped) / (runs + 1);
  pilot_events += other.pilot_events;
  if (refusal.empty()) {
    refusal = other.refusal;
    remedy = other.remedy;
  }
  if (unseen.empty()) {
    unseen = other.unseen;
  }
  std::vector<SkippedSpan> all;
  std::ranges::merge(
      spans, other.spans, std::back_inserter(all), {}, &SkippedSpan::since, &SkippedSpan::since);
  spans.clear();
  for (const SkippedSpan& span : all) {
    if (spans.empty() || span.since > spans.back().until) {
      spans.push_back(span);
    }
    spans.back().until = std::max(spans.back().until, span.until);
    spans.back().weight = std::max(spans.back().weight, span.weight);
  }
}

double Skipping::weight_in(Time since, Time until) const {
  double weight = 1;
  for (auto span = std::ranges::upper_bound(spans, since, {}, &SkippedSpan::until);
       span != spans.end() && span->since < until;
       ++span) {
    weight = std::max(weight, span->weight);
  }
  return weight;
}

}  // namespace napkin
