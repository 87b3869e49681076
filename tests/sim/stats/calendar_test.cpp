#include "sim/stats/calendar.h"

#include <gtest/gtest.h>

#include "sim/stats/weighting.h"

namespace napkin {
namespace {

/// The seconds 8 to 10 stand for 100 s, and two seconds before the instant 20s for 10 s.
Calendar calendar_with_two_jumps() {
  Calendar calendar;
  calendar.add({.at = 10s, .stretch = 2s, .since = 10s, .skipped = 100s});
  calendar.add({.at = 20s, .stretch = 2s, .since = 120s, .skipped = 10s});
  return calendar;
}

TEST(Calendar, ConvertsBetweenBothClocks) {
  const Calendar calendar = calendar_with_two_jumps();
  EXPECT_EQ(calendar.skipped(), 110s);
  for (const auto& [instant, date] : {std::pair{9s, 9s}, {10s, 110s}, {19s, 119s}, {25s, 135s}}) {
    EXPECT_EQ(calendar.date_of(instant), date);
    EXPECT_EQ(calendar.instant_of(date), instant);
  }
  EXPECT_EQ(calendar.instant_of(50s), 10s);
  EXPECT_EQ(calendar.instant_of(kTimeMax), kTimeMax);
}

TEST(Calendar, ReplicationsJoinTheirSkippedSpans) {
  Skipping all{.spans = {{0s, 10s, 3}, {30s, 40s, 5}}, .skipped = 20s};
  all.merge({.spans = {{5s, 15s, 4}}, .skipped = 10s}, 1);
  EXPECT_EQ(all.spans, (std::vector<SkippedSpan>{{0s, 15s, 4}, {30s, 40s, 5}}));
  EXPECT_EQ(all.skipped, 15s);
  EXPECT_EQ(all.weight_in(15s, 30s), 1);
  EXPECT_EQ(all.weight_in(14s, 31s), 5);
}

TEST(Weighting, AHistogramKeepsItsShapeAndItsExtremes) {
  Histogram values(3);
  for (std::int64_t value = 1; value <= 1000; ++value) {
    values.record(value * 1000);
  }
  const Histogram more = weighted(values, 2.5);
  EXPECT_EQ(more.count(), 2500);
  EXPECT_EQ(more.value_at_quantile(0.99), values.value_at_quantile(0.99));
  EXPECT_GE(more.min(), values.min());
  EXPECT_LE(more.max(), values.max());
  EXPECT_EQ(weighted(values, 0.3).count(), 300);
}

TEST(Weighting, ASeriesRepeatsItsStretchesInTheSkippedTime) {
  CounterSeries series;
  for (Time time = 0s; time < 30s; time += 1s) {
    series.add(time, time < 10s ? 7 : 3);
  }
  const Calendar calendar = calendar_with_two_jumps();
  const CounterSeries filled = on_calendar(series, calendar, true);
  EXPECT_EQ(filled.total(0s, 110s), 7 * 110);
  EXPECT_EQ(filled.total(110s, 140s), 3 * 30);
  EXPECT_EQ(on_calendar(series, calendar, false).total(10s, 110s), 0);
}

}  // namespace
}  // namespace napkin
