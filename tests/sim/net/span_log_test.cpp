#include "sim/net/span_log.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <vector>

#include <gtest/gtest.h>

#include "sim/random/random.h"

namespace napkin {

namespace {

/// Notes a span that ends at `number` nanoseconds, so that a test can recognise it.
void note_numbered(SpanLog& log, const TraceRef& trace, std::int64_t number) {
  log.note(trace, {.since = Time{0}, .until = Time{number}});
}

std::vector<std::int64_t> numbers_of(const SpanLog::Collected& collected) {
  std::vector<std::int64_t> numbers;
  for (const SpanLog::Collected::Own& own : collected.own) {
    numbers.insert(numbers.begin(), own.span.until.count());
  }
  return numbers;
}

TEST(SpanLog, DoesNotGrowWithTheNumberOfShortRequests) {
  SpanLog log;
  std::deque<TraceRef> open;
  std::size_t early_capacity = 0;
  for (std::int64_t request = 1; request <= 100'000; ++request) {
    open.push_back(log.open());
    note_numbered(log, open.back(), request);
    if (open.size() > 10) {
      log.close(open.front());
      open.pop_front();
    }
    early_capacity = request == 1000 ? log.capacity() : early_capacity;
  }
  EXPECT_EQ(log.capacity(), early_capacity);
  EXPECT_LE(log.capacity(), 512U);
}

TEST(SpanLog, KeepsAllSpansOfOpenTracesWhileItGrows) {
  struct Open {
    TraceRef trace;
    std::vector<std::int64_t> numbers;
  };

  SpanLog log;
  RandomStream random(1, "spans", "test");
  std::vector<Open> open;
  for (std::int64_t number = 1; number <= 60'000; ++number) {
    if (open.size() <= static_cast<std::size_t>(number / 100)) {  // ever more and longer requests
      open.push_back({log.open(), {}});
    }
    Open& one = open[random.below(open.size())];
    note_numbered(log, one.trace, number);
    one.numbers.push_back(number);
    if (random.chance(0.2)) {
      const SpanLog::Collected collected = log.collect(one.trace);
      ASSERT_TRUE(collected.complete);
      ASSERT_EQ(numbers_of(collected), one.numbers);
      log.close(one.trace);
      one = {log.open(), {}};
    }
  }
  EXPECT_GT(log.capacity(), 8192U);
}

TEST(SpanLog, LosesTheOldestSpansAtItsLargestSize) {
  SpanLog log(4);
  const TraceRef trace = log.open();
  for (std::int64_t number = 1; number <= 6; ++number) {
    note_numbered(log, trace, number);
  }
  EXPECT_FALSE(log.collect(trace).complete);
  EXPECT_EQ(numbers_of(log.collect(trace)), (std::vector<std::int64_t>{3, 4, 5, 6}));
}

TEST(SpanLog, IgnoresTheSpansOfAClosedTrace) {
  SpanLog log(4);
  const TraceRef slow = log.open();
  const TraceRef answered = log.open();
  note_numbered(log, slow, 1);
  log.close(answered);
  for (std::int64_t number = 2; number <= 20; ++number) {
    note_numbered(log, answered, number);
  }
  EXPECT_TRUE(log.collect(slow).complete);
  EXPECT_EQ(numbers_of(log.collect(slow)), std::vector<std::int64_t>{1});
  EXPECT_TRUE(log.collect(answered).own.empty());
}

}  // namespace

}  // namespace napkin
