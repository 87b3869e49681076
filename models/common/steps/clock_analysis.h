// Finds out, before a run, how steps depend on `now`: when their conditions turn, and whether their
// work changes with time. It evaluates each formula at a series of times, and follows the results
// through variables. A stopwatch such as `now - began` is then constant, as it should be.
//
// A formula with the value of a request or a reply is left out, because that may be a time stamp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "models/common/steps/step_number.h"

namespace napkin::components {

class ClockAnalysis {
 public:
  /// The first variables are the settings.
  void set_constant(std::uint32_t variable, double value);

  /// Call these in the order of the steps.
  void assign(std::uint32_t variable, const StepNumber& number);
  void note_condition(const StepCondition& condition);
  /// For a number that makes load: a time, a size or a count of rounds.
  void note_amount(const StepNumber& number);
  /// Keys may move with time, as those of a time series do. Only their range counts as an amount.
  void note_key(const StepNumber& number);

  /// The times at which a condition turns for all requests.
  [[nodiscard]] const std::vector<Time>& turns() const { return turns_; }

  /// True if an amount changes with time, or a condition turns at another time for each request.
  [[nodiscard]] bool drifts() const { return drifts_; }

 private:
  /// What else a number depends on, from the least to the most uncertain.
  enum class Input : std::uint8_t { kNothing, kRequest, kStoredValue };

  /// The values of a number over time. Each input other than the clock counts as 1, and in
  /// `others`, which are those of another request, as 2.
  struct Course {
    std::vector<double> values{1};  // a single one if the number does not read the clock
    std::vector<double> others{2};
    Input input = Input::kNothing;

    [[nodiscard]] bool reads_clock() const { return values.size() > 1; }

    [[nodiscard]] double at(std::size_t index) const { return values[reads_clock() ? index : 0]; }

    [[nodiscard]] double other_at(std::size_t index) const {
      return others[reads_clock() ? index : 0];
    }
  };

  [[nodiscard]] Course course_of(const StepSlot& slot) const;
  [[nodiscard]] Course course_of(const StepNumber& number) const;
  void note_comparison(const Course& left, const Course& right);

  std::map<std::uint32_t, Course> variables_;
  std::vector<Time> turns_;
  bool drifts_ = false;
};

}  // namespace napkin::components
