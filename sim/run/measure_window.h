#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/history/history_recorder.h"
#include "sim/measure/answers_unit.h"
#include "sim/run/calendar/measure_stretch.h"
#include "sim/run/counters.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// One measure with its window and the evidence so far. Its times are dates.
class MeasureWindow {
 public:
  /// `first` is any reading of its counters.
  MeasureWindow(const ScenarioPlan& plan,
                const Measure& measure,
                const Counters& first,
                Time warm_up,
                Time duration)
      : measure_(measure), pooling_(first.pooling), stretch_(plan, measure, first) {
    set_window(warm_up, duration);
  }

  void set_window(Time warm_up, Time duration) {
    since_ = std::max(measure_.window.start.value_or(warm_up), warm_up);
    until_ = std::min(measure_.window.end.value_or(duration), duration);
    readings_ = 0;
    read_at_ = Duration{0};
    previous_.clear();
    course_ = {.name = to_text(measure_)};
    const Duration width = measure_.info.interval;
    if (width > Duration::zero()) {
      since_ = (since_ + width - Duration{1}) / width * width;
      until_ = until_ / width * width;
      intervals_ = (until_ - since_) / width;
    } else if (is_state() || pooling_ == Pooling::kHighest || pooling_ == Pooling::kLowest) {
      intervals_ = 1;
    } else {
      intervals_ = std::min((until_ - since_) / Duration{1}, kIntervals);
    }
    due_ = since_ < until_ ? since_ : kTimeMax;
  }

  void forget_evidence() {
    intervals_kept_.clear();
    by_resource_.clear();
    down_ = {};
    level_.reset();
    stretch_.forget_skipped();
  }

  [[nodiscard]] bool watches_level() const { return step_ > Duration::zero(); }

  /// Records the calls that the measure judges.
  void record_calls(World& world, const std::vector<std::unique_ptr<Component>>& components) {
    calls_.observe(world, components);
  }

  /// The time of the next reading; kTimeMax when there is none.
  [[nodiscard]] Time due() const { return due_; }

  /// From now on, it samples its level between the readings.
  void watch_level(const ScenarioPlan& plan) { step_ = sampling_step(plan); }

  /// The time of the next sample; kTimeMax when there is none.
  [[nodiscard]] Time sample_due() const { return is_open() ? sample_due_ : kTimeMax; }

  void sample(const Counters& counters, Time now) {
    if (step_ == Duration::zero()) {
      return;
    }
    sample_due_ = add_saturating(now, step_);
    if (counters.all.empty()) {
      return;
    }
    // The lag of several stores is the longest one; their backlogs add up.
    double value = 0;
    for (const Counter& counter : counters.all) {
      const double amount = counter.evidence.value.amount;
      value = measure_.kind == QuantityKind::kDuration ? std::max(value, amount) : value + amount;
    }
    level_ = {.rule = counters.rule,
              .lowest = level_ ? std::min(level_->lowest, value) : value,
              .highest = level_ ? std::max(level_->highest, value) : value,
              .step_ns = static_cast<double>(step_.count())};
    if (course_.values.empty() || now == until_ ||
        now - Time{course_.times_ns.back()} >= (until_ - since_) / kIntervals) {
      course_.times_ns.push_back(now.count());
      course_.values.push_back(value);
    }
  }

  [[nodiscard]] const NamedSeries& course() const { return course_; }

  /// True if requests were overdue at the end of a window that has closed, and a later answer would
  /// settle them. It would not for the longest or the mean latency.
  [[nodiscard]] bool awaits_requests() const {
    return !is_open() && unjudged_ > 0 &&
           (measure_.kind != QuantityKind::kDuration || measure_.quantile);
  }

  /// Those of them that have succeeded by the end of the run are judged.
  void settle_requests(const Counters& counters) {
    std::int64_t unanswered = 0;
    for (const Counter& counter : counters.all) {
      unanswered += counter.overdue + counter.evidence.failed - previous_[counter.name].failed;
    }
    unjudged_ = std::min(unjudged_, unanswered);
  }

  [[nodiscard]] bool reads_until(const Component& component, Time end) const {
    return until_ >= end && !intervals_kept_.empty() && previous_.contains(component.name());
  }

  /// Requires: it reads this component.
  void add_late_checks(const Counters& counters, const Component& component) {
    if (const Counter* const late = find_in(counters.all, component.name(), &Counter::name)) {
      intervals_kept_.back().value += late->evidence.value;
      intervals_kept_.back().value -= previous_[late->name].value;
      unjudged_ += component.open_checks();
    }
  }

  /// True if the window is open or ends now.
  [[nodiscard]] bool is_open() const { return readings_ > 0 && due_ != kTimeMax; }

  /// Each reading resets the maxima of all components, so all of them are read then.
  [[nodiscard]] bool is_peak() const { return is_state() && pooling_ == Pooling::kHighest; }

  /// `measured` is the time since the end of the warm-up.
  void read(const Counters& counters, Duration measured) {
    Evidence interval;
    interval.seconds = to_seconds(measured - read_at_);
    unjudged_ = 0;
    for (const Counter& counter : counters.all) {
      Evidence evidence = counter.evidence;
      unjudged_ += counter.overdue;
      if (!is_state()) {
        evidence.subtract(previous_[counter.name]);
        previous_[counter.name] = counter.evidence;
      }
      if (is_peak()) {
        interval.value = {std::max(interval.value.amount, evidence.value.amount), 1};
      } else if (measure_.info.source == MeasureSource::kResource && readings_ > 0) {
        by_resource_[counter.name].push_back(std::move(evidence));
      } else {
        interval.merge(evidence);
      }
    }
    // An answer may be sent in one interval, and be lost in the next.
    interval.completed = std::max<std::int64_t>(interval.completed, 0);
    const bool is_down =
        !counters.all.empty() && std::ranges::all_of(counters.all, &Counter::is_down);
    if (std::exchange(was_down_, is_down) && is_down && readings_ > 0) {
      down_ += {static_cast<double>(interval.arrived), interval.seconds};
    }
    // An instance has no counter for an operation before its first request.
    if (readings_ > 0 &&
        (!counters.all.empty() || measure_.info.source == MeasureSource::kRequests)) {
      keep(std::move(interval), is_unknown(counters));
      unjudged_ = std::max(unjudged_, overdue_at_instances(counters));
    }
    read_at_ = measured;
  }

  /// Goes on to the next interval.
  void advance() {
    ++readings_;
    const auto length = static_cast<Int128>((until_ - since_).count());
    due_ = readings_ > intervals_
               ? kTimeMax
               : since_ + Duration{static_cast<std::int64_t>(length * readings_ / intervals_)};
  }

  [[nodiscard]] const Measure& measure() const { return measure_; }

  [[nodiscard]] MeasureRecord record() const {
    MeasureRecord record{to_text(measure_),
                         pooling_,
                         stretch_.with_skipped(intervals_kept_),
                         level_,
                         unjudged_,
                         uncalled_share()};
    const auto has_checks = [](const Evidence& interval) { return interval.value.size > 0; };
    const bool has_no_target =
        measure_.info.source == MeasureSource::kRequests && previous_.empty();
    if (has_no_target || !by_resource_.empty() ||
        (measure_.info.counted == kAnswersUnit &&
         std::ranges::none_of(record.intervals, has_checks))) {
      record.intervals.clear();
    }
    for (const auto& [name, simulated] : by_resource_) {  // the busiest counts
      const std::vector<Evidence> intervals = stretch_.with_skipped(simulated, name);
      if (record.intervals.empty() || ratio_over(intervals) > ratio_over(record.intervals)) {
        record.intervals = intervals;
      }
    }
    return record;
  }

  [[nodiscard]] MeasureStretch& stretch() { return stretch_; }

  /// True if no later time belongs to the window.
  [[nodiscard]] bool is_closed() const { return due_ == kTimeMax; }

  /// A jump ends at both edges of the window.
  void limit_jump(JumpLimit& limit) const {
    limit.end_at(is_open() ? until_ : due_);
    if (is_open()) {
      stretch_.limit_jump(limit);
    }
  }

  /// See MeasureStretch.
  [[nodiscard]] Duration longest_jump(double dependence) const {
    return is_open() ? stretch_.longest_jump(until_ - since_, dependence) : kNever;
  }

  void skip(const Jump& jump) {
    if (!is_open()) {
      return;
    }
    stretch_.skip(jump);
    while (due_ < jump.until()) {
      advance();
    }
    if (level_) {
      const auto [lowest, highest] = std::ranges::minmax(stretch_.levels());
      level_->lowest = std::min(level_->lowest, lowest);
      level_->highest = std::max(level_->highest, highest);
      sample_due_ = std::max(sample_due_, jump.until());
    }
  }

 private:
  /// Intervals per window: enough to estimate their spread, few enough to keep each one long.
  static constexpr std::int64_t kIntervals = 64;

  [[nodiscard]] static double ratio_over(const std::vector<Evidence>& intervals) {
    Fraction sum;
    for (const Evidence& interval : intervals) {
      sum += interval.value;
    }
    return sum.value();
  }

  /// The time between two samples of a level. A lag grows by at most this time between them, so a
  /// small limit needs a short step.
  [[nodiscard]] Duration sampling_step(const ScenarioPlan& plan) const {
    const Duration window = until_ - since_;
    constexpr std::int64_t kSamplesUsual = 20'000;
    constexpr std::int64_t kSamplesMax = 200'000;
    constexpr double kStepsOfLimit = 20;
    Duration step = std::min(std::max<Duration>(window / kSamplesUsual, 10ms), window / kIntervals);
    for (const Expectation& objective : plan.expectations) {
      if (measure_.kind == QuantityKind::kDuration && objective.limit.value > 0 &&
          to_text(objective.measure) == to_text(measure_)) {
        step = std::min(step, Law::to_duration(objective.limit.value / kStepsOfLimit));
      }
    }
    return std::max({step, window / kSamplesMax, Duration{1}});
  }

  /// A count of failures stays true if callers avoid a dead target, but a share does not.
  [[nodiscard]] double uncalled_share() const {
    constexpr double kHardlyAny = 0.25;  // of the mean rate
    Fraction all;
    for (const Evidence& interval : intervals_kept_) {
      all += {static_cast<double>(interval.arrived), interval.seconds};
    }
    return measure_.kind != QuantityKind::kCount && down_.value() < kHardlyAny * all.value()
               ? down_.size / all.size
               : 0;
  }

  /// True if a store could not judge its history, and no store has found a violation.
  [[nodiscard]] bool is_unknown(const Counters& counters) const {
    const auto is_unjudged = [](const Counter& one) { return one.evidence.value.size == 0; };
    const auto is_broken = [](const Counter& one) { return one.evidence.value.amount > 0; };
    return measure_.function == kHistoryMeasure && std::ranges::any_of(counters.all, is_unjudged) &&
           std::ranges::none_of(counters.all, is_broken);
  }

  /// Instances do not know the ages of their requests. But those beyond the recent arrivals must be
  /// overdue, see Evidence.
  [[nodiscard]] std::int64_t overdue_at_instances(const Counters& counters) const {
    std::int64_t inside = 0;
    double recent_seconds = 1;
    for (const Counter& counter : counters.all) {
      const Evidence& all = counter.evidence;
      if (all.latency.count() == all.completed) {
        inside += all.arrived - all.finished();
        recent_seconds = std::max(recent_seconds, 2 * to_seconds(Duration{all.latency.max()}));
      }
    }
    for (std::size_t left = intervals_kept_.size(); left > 0 && recent_seconds > 0; --left) {
      inside -= intervals_kept_[left - 1].arrived;
      recent_seconds -= intervals_kept_[left - 1].seconds;
    }
    return recent_seconds > 0 ? 0 : inside;
  }

  void keep(Evidence interval, bool is_without_value) {
    if (pooling_ == Pooling::kLatest) {
      interval.value.size = is_without_value ? 0 : 1;
      intervals_kept_.clear();
    }
    if (!intervals_kept_.empty()) {
      intervals_kept_.back().open = Histogram(3);  // only those open at the end of the window count
    }
    intervals_kept_.push_back(std::move(interval));
  }

  /// Read as it is, not as a difference.
  [[nodiscard]] bool is_state() const {
    return measure_.info.source != MeasureSource::kRequests &&
           (pooling_ == Pooling::kHighest || pooling_ == Pooling::kLatest);
  }

  const Measure& measure_;
  Pooling pooling_;
  MeasureStretch stretch_;
  Time since_{0};
  Time until_{0};
  std::int64_t intervals_ = 0;
  std::int64_t readings_ = 0;  // the first one begins the window
  Time due_{0};
  Duration read_at_{0};
  Duration step_{0};  // between the samples of a level; zero: it has none
  Time sample_due_ = kTimeMax;
  std::optional<LevelRange> level_;
  NamedSeries course_;  // of the level
  std::int64_t unjudged_ = 0;
  bool was_down_ = false;
  Fraction down_;  // the calls and the seconds of the intervals in which the target was down
  std::map<std::string, Evidence> previous_;
  std::vector<Evidence> intervals_kept_;
  std::map<std::string, std::vector<Evidence>> by_resource_;
  HistoryRecorder calls_;  // empty unless the measure judges them
};

}  // namespace napkin
