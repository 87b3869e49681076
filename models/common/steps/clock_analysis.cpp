#include "models/common/steps/clock_analysis.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "sim/base/ranges.h"

namespace napkin::components {

namespace {

/// The share of a number that its rounding errors stay below.
constexpr double kRounding = 1e-12;

/// In nanoseconds: 0, and then steps of 10% from a millisecond to ten years.
const std::vector<double>& sample_times() {
  static const std::vector<double> kTimes = [] {
    constexpr double kLastNs = 10 * 366 * 24 * 3600e9;
    std::vector<double> times{0, 1e6};
    while (times.back() < kLastNs) {
      times.push_back(1.1 * times.back());
    }
    return times;
  }();
  return kTimes;
}

/// 0 if rounding errors may be the whole difference.
double difference(double one, double other, double tolerance) {
  return std::abs(one - other) > tolerance * std::max(std::abs(one), std::abs(other)) ? one - other
                                                                                      : 0;
}

/// For a difference at the first and the last time. A last one of 0 is lost in rounding errors.
bool has_drifted(double first, double last) {
  constexpr double kTolerance = 0.5;
  return last != 0 && difference(last, first, kTolerance) != 0;
}

}  // namespace

ClockAnalysis::Course ClockAnalysis::course_of(const StepSlot& slot) const {
  using enum StepSlot::Place;
  if (slot.place == kNow) {
    return {.values = sample_times(), .others = sample_times()};
  }
  if (slot.place == kKey || slot.place == kUser || slot.place == kBytes) {
    return {.input = Input::kRequest};
  }
  // The variable of a loop has no assignment, and may be an item of a stored list.
  const auto known = slot.place == kVariable ? variables_.find(slot.index) : variables_.end();
  return known != variables_.end() ? known->second : Course{.input = Input::kStoredValue};
}

ClockAnalysis::Course ClockAnalysis::course_of(const StepNumber& number) const {
  if (!number.formula()) {
    return {.input = Input::kRequest};
  }
  const std::vector<Course> names =
      collected(number.slots(), [this](const StepSlot& slot) { return course_of(slot); });
  Course course;
  for (const Course& name : names) {
    course.input = std::max(course.input, name.input);
    course.values.resize(std::max(course.values.size(), name.values.size()));
  }
  course.others.resize(course.values.size());
  for (std::size_t index = 0; index < course.values.size(); ++index) {
    const auto compute = [&](auto at) {
      const std::vector<double> values =
          collected(names, [&](const Course& name) { return (name.*at)(index); });
      return number.formula()->compute(values).value_or(0);
    };
    course.values[index] = compute(&Course::at);
    course.others[index] = compute(&Course::other_at);
  }
  return course;
}

void ClockAnalysis::set_constant(std::uint32_t variable, double value) {
  variables_[variable] = {.values = {value}, .others = {value}};
}

/// Another assignment may be in a branch that not all requests take. So the one that reads the
/// clock counts, and two different numbers make the variable one of the request.
void ClockAnalysis::assign(std::uint32_t variable, const StepNumber& number) {
  Course course = course_of(number);
  if (const auto earlier = variables_.find(variable); earlier != variables_.end()) {
    const Course& old = earlier->second;
    if (old.reads_clock() && !course.reads_clock()) {
      return;
    }
    if (!course.reads_clock() && (course.values != old.values || old.input != Input::kNothing)) {
      course.input = std::max({course.input, old.input, Input::kRequest});
    }
  }
  variables_[variable] = std::move(course);
}

void ClockAnalysis::note_amount(const StepNumber& number) {
  constexpr double kTolerance = 1e-3;
  const Course course = course_of(number);
  const auto has_changed = [&course](double value) {
    return difference(value, course.values.front(), kTolerance) != 0;
  };
  drifts_ = drifts_ || (course.input != Input::kStoredValue &&
                        std::ranges::any_of(course.values, has_changed));
}

void ClockAnalysis::note_key(const StepNumber& number) {
  const Course course = course_of(number);
  const double first = course.others.front() - course.values.front();
  const double last = difference(course.others.back(), course.values.back(), kRounding);
  drifts_ = drifts_ || (course.input == Input::kRequest && has_drifted(first, last));
}

void ClockAnalysis::note_condition(const StepCondition& condition) {
  for (const auto& [left, right] : condition.comparisons()) {
    note_comparison(course_of(*left), course_of(*right));
  }
}

/// Between two samples, the difference of the sides is taken as a straight line. That is exact for
/// sums and multiples of `now`.
void ClockAnalysis::note_comparison(const Course& left, const Course& right) {
  const Input input = std::max(left.input, right.input);
  if (input == Input::kStoredValue || (!left.reads_clock() && !right.reads_clock())) {
    return;
  }
  const std::vector<double>& times = sample_times();
  const auto gap_at = [&](std::size_t index) {
    return difference(left.at(index), right.at(index), kRounding);
  };
  if (input == Input::kRequest) {
    drifts_ = drifts_ || has_drifted(gap_at(0), gap_at(times.size() - 1));
    return;
  }
  std::optional<std::size_t> last;  // the last sample at which the sides differ
  for (std::size_t index = 0; index < times.size(); ++index) {
    const double gap = gap_at(index);
    if (last && gap * gap_at(*last) < 0) {
      const double share = gap_at(*last) / (gap_at(*last) - gap);
      const double turn_ns = std::lerp(times[*last], times[index], share);
      add_once(turns_, Time{1000 * std::llround(turn_ns / 1000)});
    }
    last = gap != 0 ? index : last;
  }
}

}  // namespace napkin::components
