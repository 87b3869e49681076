// Estimates the counts of a skipped time from those of a stretch. Counts stay whole numbers.
#pragma once

#include <cstdint>

#include "sim/stats/calendar.h"
#include "sim/stats/run_result.h"

namespace napkin {

[[nodiscard]] std::int64_t weighted(std::int64_t count, double times);

/// The rounding errors of the buckets do not add up.
[[nodiscard]] Histogram weighted(const Histogram& values, double times);

/// The outcomes between two states of a tally, with none in flight.
[[nodiscard]] Tally weighted_change(const Tally& before, const Tally& after, double times);

/// Spreads a count, or the values, evenly over the time from `since` to `until`.
void spread(std::int64_t count, Time since, Time until, CounterSeries& series);
void spread(const Histogram& values, Time since, Time until, HistogramSeries& series);

/// Converts a series of the event clock. With `fills`, each jump repeats the counts of its stretch.
[[nodiscard]] CounterSeries on_calendar(const CounterSeries& series,
                                        const Calendar& calendar,
                                        bool fills);

}  // namespace napkin
