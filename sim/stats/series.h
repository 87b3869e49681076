#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "sim/base/int128.h"
#include "sim/stats/histogram.h"

namespace napkin {

/// Divides simulated time into a limited number of equal windows. When a time is beyond the last
/// window, neighbours are merged and the width doubles, so memory does not grow with the run.
class Windows {
 public:
  using Time = std::chrono::nanoseconds;

  struct Options {
    Time start{};
    Time width = std::chrono::seconds{1};  // more than zero
    std::size_t limit = 128;               // at least two, even
  };

  /// Throws std::invalid_argument if the width or the limit is out of range.
  explicit Windows(Options options);

  /// The window of `now` (>= start). Call fold first if the result is `limit()` or more.
  [[nodiscard]] std::size_t index_of(Time now) const {
    return static_cast<std::size_t>((now - options_.start).count() / options_.width.count());
  }

  /// Whether `now` needs a fold. Requires: `now` is not before the start.
  [[nodiscard]] bool beyond_limit(Time now) const;

  /// Doubles the width. Requires: twice the width fits into 64 bits.
  void fold();

  [[nodiscard]] Time width() const { return options_.width; }

  [[nodiscard]] std::size_t limit() const { return options_.limit; }

  [[nodiscard]] Time begin_of(std::size_t index) const {
    return options_.start + options_.width * static_cast<std::int64_t>(index);
  }

  [[nodiscard]] bool same_start(const Windows& other) const {
    return options_.start == other.options_.start;
  }

  friend bool operator==(const Windows& left, const Windows& right) {
    return left.options_.start == right.options_.start &&
           left.options_.width == right.options_.width &&
           left.options_.limit == right.options_.limit;
  }

 private:
  Options options_;
};

/// Counts events in each window.
class CounterSeries {
 public:
  explicit CounterSeries(Windows::Options options = {}) : windows_(options) {}

  void add(Windows::Time now, std::int64_t count = 1);

  /// Adds another series with the same start and limit. The widths must differ by a power of two.
  void merge(CounterSeries other);

  /// The events in the windows that start in [since, until).
  [[nodiscard]] std::int64_t total(Windows::Time since, Windows::Time until) const;

  /// Merges neighbours until windows are at least `width` long, as when the limit of windows is
  /// reached.
  void widen(Windows::Time width) {
    while (windows_.width() < width) {
      fold();
    }
  }

  [[nodiscard]] const Windows& windows() const { return windows_; }

  [[nodiscard]] std::size_t size() const { return values_.size(); }

  /// 0 for a window without events, and for an index beyond size().
  [[nodiscard]] std::int64_t at(std::size_t index) const {
    return index < values_.size() ? values_[index] : 0;
  }

  friend bool operator==(const CounterSeries&, const CounterSeries&) = default;

 private:
  void fold();

  Windows windows_;
  std::vector<std::int64_t> values_;
};

/// For each window, the earliest start and the latest end of the spans of time that ended in it.
class SpanSeries {
 public:
  struct Span {
    Windows::Time since = Windows::Time::max();
    Windows::Time until = Windows::Time::min();

    [[nodiscard]] bool empty() const { return since > until; }

    void cover(const Span& other) {
      since = std::min(since, other.since);
      until = std::max(until, other.until);
    }

    friend bool operator==(const Span&, const Span&) = default;
  };

  explicit SpanSeries(Windows::Options options = {}) : windows_(options) {}

  void add(const Span& span);

  /// Adds another series with the same start and limit.
  void merge(const SpanSeries& other);

  /// Covers the spans of the windows that start in [since, until); empty if there are none.
  [[nodiscard]] Span total(Windows::Time since, Windows::Time until) const;

  /// Those of all windows, also empty ones.
  [[nodiscard]] const std::vector<Span>& spans() const { return spans_; }

  friend bool operator==(const SpanSeries&, const SpanSeries&) = default;

 private:
  void fold();

  Windows windows_;
  std::vector<Span> spans_;
};

/// The numbers and the times of harm that fails no request.
struct Mishaps {
  CounterSeries counts;
  SpanSeries spans;

  Mishaps() = default;

  [[nodiscard]] bool empty() const { return counts.size() == 0; }

  void add(Windows::Time now) {
    counts.add(now);
    spans.add({now, now});
  }

  void merge(const Mishaps& other) {
    counts.merge(other.counts);
    spans.merge(other.spans);
  }

  friend bool operator==(const Mishaps&, const Mishaps&) = default;
};

/// Time average and maximum of a level in each window. Ignores levels that lasted for no time.
class GaugeSeries {
 public:
  explicit GaugeSeries(Windows::Options options = {}, std::int64_t level = 0);

  /// Sets the level from `now` on. Requires: `now` is not before the last change.
  void set(Windows::Time now, std::int64_t level);

  void add(Windows::Time now, std::int64_t delta) { set(now, level_ + delta); }

  /// Adds a level that was measured elsewhere: its integral over [since, until) and its maximum.
  /// Requires: the interval is within one window.
  void add_span(Windows::Time since,
                Windows::Time until,
                Int128 level_nanoseconds,
                std::int64_t maximum);

  /// Extends the current level until `now`. Call it once, before the series is read.
  void finish(Windows::Time now) { set(now, level_); }

  [[nodiscard]] const Windows& windows() const { return windows_; }

  [[nodiscard]] std::size_t size() const { return cells_.size(); }

  /// The average level in the elapsed part of the window; `index` < size().
  [[nodiscard]] double average(std::size_t index) const;

  [[nodiscard]] std::int64_t maximum(std::size_t index) const { return cells_[index].maximum; }

  friend bool operator==(const GaugeSeries&, const GaugeSeries&) = default;

 private:
  struct Cell {
    Int128 integral = 0;  // level * nanoseconds
    std::int64_t maximum = 0;

    friend bool operator==(const Cell&, const Cell&) = default;
  };

  void fold();
  Cell& cell(std::size_t index);

  Windows windows_;
  std::vector<Cell> cells_;
  Windows::Time changed_;
  std::int64_t level_;
};

/// The distribution of values in each window, with two or three significant digits.
class HistogramSeries {
 public:
  explicit HistogramSeries(Windows::Options options = {}, int precision_digits = 2)
      : windows_(options), precision_digits_(precision_digits) {}

  void record(Windows::Time now, std::int64_t value) {
    // Time moves forward, so the last window is nearly always the right one.
    if (now < last_since_ || now >= last_until_) [[unlikely]] {
      select(now);
    }
    histograms_[last_].record(value);
  }

  /// The same for several values.
  void record_all(Windows::Time now, std::span<const std::int64_t> values);

  void record_all(Windows::Time now, const Histogram& values);

  /// As CounterSeries::merge. Requires: equal number of digits.
  void merge(HistogramSeries other);

  /// All values in the windows that start in [since, until).
  [[nodiscard]] Histogram total(Windows::Time since, Windows::Time until) const;

  /// All values.
  [[nodiscard]] Histogram total() const;

  /// Merges neighbours until windows are at least `width` long, as when the limit of windows is
  /// reached.
  void widen(Windows::Time width) {
    while (windows_.width() < width) {
      fold();
    }
  }

  /// See Histogram::compact.
  void compact() {
    for (Histogram& histogram : histograms_) {
      histogram.compact();
    }
    histograms_.shrink_to_fit();
  }

  [[nodiscard]] const Windows& windows() const { return windows_; }

  [[nodiscard]] std::size_t size() const { return histograms_.size(); }

  [[nodiscard]] const Histogram& at(std::size_t index) const { return histograms_[index]; }

  friend bool operator==(const HistogramSeries& left, const HistogramSeries& right) {
    return left.windows_ == right.windows_ && left.histograms_ == right.histograms_;
  }

 private:
  void fold();
  void select(Windows::Time now);

  Windows windows_;
  int precision_digits_;
  std::vector<Histogram> histograms_;
  std::size_t last_ = 0;  // the last used window, and its bounds
  Windows::Time last_since_{};
  Windows::Time last_until_{};
};

}  // namespace napkin
