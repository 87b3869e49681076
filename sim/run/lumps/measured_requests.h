// The requests of a run that a measure is about, without regard to its window.
#pragma once

#include <string>
#include <vector>

#include "sim/measure/measure.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

class MeasuredRequests {
 public:
  /// A target that is neither an operation of users nor a server has all requests of the users.
  /// `result` must outlive it.
  MeasuredRequests(const ScenarioPlan& plan, const Measure& measure, const RunResult& result);

  [[nodiscard]] double per_second() const { return per_second_; }

  /// Of the answered requests. It is 1 if there are none.
  [[nodiscard]] double share_slower_than(double limit_ns) const;

  /// True if all of them belong to these operations of users.
  [[nodiscard]] bool are_among(const std::vector<std::string>& operations) const;

 private:
  std::vector<const Histogram*> latencies_;
  std::vector<std::string> operations_;  // empty for the requests at a server
  double per_second_ = 0;
};

}  // namespace napkin
