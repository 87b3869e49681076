#include "sim/spec/occurrences.h"

#include <algorithm>

#include <fmt/format.h>

namespace napkin {

namespace {

void check_occurrences(const OccurrenceKeys& when, const KeyPlaces& places) {
  if (!when.at && !when.every && !when.mtbf) {
    places.error("at", "the time is missing", "write at, every or mtbf");
  }
  if (when.mtbf && (when.at || when.every)) {
    places.error(
        "mtbf", "mtbf cannot be combined with at or every", "write one of at, every and mtbf");
  }
  if (when.mtbf && when.mtbf->mean() < 1) {
    places.error("mtbf", "expected a time between failures above 0s");
  }
  if (when.mttr && !when.mtbf) {
    places.error("mttr", "mttr requires mtbf", "write for: 10s");
  }
  if (when.mttr && when.lasting) {
    places.error("for", "the duration is given twice", "write either for or mttr");
  }
  if (when.every && when.lasting && *when.lasting >= *when.every) {
    places.error(
        "for", "the event would start again before it ends", "make for shorter than every");
  }
  if (when.until && !when.every && !when.mtbf) {
    places.error("until", "until requires every or mtbf", "write for: 10s");
  }
}

/// With a constant time, all hosts would fail together.
Value<Law> mean_time_value() {
  Value<Law> plain = values::law(QuantityKind::kDuration);
  return {plain.info, [plain](const Node& node, const ValueInfo& info, const ReadContext& context) {
            const std::optional<Law> law = plain.read(node, info, context);
            return law && node.is_scalar() && law->is_constant() && law->mean() >= 1
                       ? Law::exponential(law->mean())
                       : law;
          }};
}

}  // namespace

void declare(Declaration<OccurrenceKeys>& keys) {
  keys.about("Time of an event");
  keys.duration("at", &OccurrenceKeys::at)
      .help("simulated time of the event; with every: of the first one");
  keys.duration("for", &OccurrenceKeys::lasting)
      .more_than("0s")
      .help("duration; afterwards the event is undone");
  keys.duration("every", &OccurrenceKeys::every)
      .more_than("0s")
      .help("repeats the event: time from one start to the next");
  keys.duration("until", &OccurrenceKeys::until)
      .help("with every and mtbf: no event starts after this time");
  keys.key("mtbf", &OccurrenceKeys::mtbf, mean_time_value())
      .help(
          "random failures: time until the next one, for each host separately; a plain duration "
          "is the mean of an exponential distribution");
  keys.law("mttr", &OccurrenceKeys::mttr).help("with mtbf: duration of a failure");
  keys.check(check_occurrences);
}

void refuse_duration(const KeyPlaces& places, std::string_view verb, std::string_view instead) {
  for (const std::string_view key : {"for", "mttr"}) {
    if (places.given(key)) {
      places.error(key,
                   fmt::format("{} takes only a moment, so it cannot have {}", verb, key),
                   fmt::format("remove {}; {}", key, instead));
    }
  }
}

std::optional<Time> Occurrences::next_start() {
  if (keys_.mtbf) {
    const Duration pause = keys_.mtbf->sample_duration(random_);
    // Prevents an endless series of failures at one instant.
    return add_checked(free_at_, std::max(pause, Duration{1}));
  }
  if (!last_start_) {
    return keys_.at ? *keys_.at : keys_.every;
  }
  return keys_.every ? std::optional(add_checked(*last_start_, *keys_.every)) : std::nullopt;
}

std::optional<Occurrences::Span> Occurrences::next() {
  const std::optional<Time> start = next_start();
  if (!start || *start == kTimeMax || (keys_.until && *start >= *keys_.until)) {
    return std::nullopt;
  }
  Span span{*start};
  if (keys_.mttr) {
    span.end = add_checked(*start, keys_.mttr->sample_duration(random_));
  } else if (keys_.lasting) {
    span.end = add_checked(*start, *keys_.lasting);
  }
  last_start_ = start;
  free_at_ = span.end.value_or(*start);
  return span;
}

}  // namespace napkin
