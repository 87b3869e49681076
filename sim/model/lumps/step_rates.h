// How often the steps of a system run. Traffic leaves out those that follow a failure or depend on
// a condition. They are the rare ones, so here they get upper bounds.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/model/lumps/exposures.h"

namespace napkin {

struct StepRate {
  double per_second = 0;
  bool may_be_rarer = false;
  double period = 0;  ///< in seconds, if only one periodic job causes these steps

  [[nodiscard]] StepRate times(double factor) const {
    return {per_second * factor, may_be_rarer, period};
  }
};

class StepRates {
 public:
  /// `system` must outlive it.
  explicit StepRates(const Exposures& system);

  /// The requests for an operation.
  [[nodiscard]] StepRate of(const Traffic::Operation& operation) const {
    return requests_[system_.traffic().index_of(operation)];
  }

  /// A piece of work, a delay, a reply or a call, with its frequency in the steady state.
  template <class Piece>
  [[nodiscard]] StepRate of(const Traffic::Operation& operation,
                            const Piece& piece,
                            double steady) const {
    if (steady > 0) {
      return of(operation).times(steady);
    }
    const StepRate reached = piece.chance.is_rare ? failures_in(operation) : of(operation);
    return {reached.per_second * piece.written_times, true, reached.period};
  }

  /// The failed calls of an operation.
  [[nodiscard]] StepRate failures_in(const Traffic::Operation& operation) const {
    return {of(operation).per_second * failing_[system_.traffic().index_of(operation)], true};
  }

 private:
  const Exposures& system_;
  std::vector<StepRate> requests_;  // by operation
  std::vector<double> failing_;     // likewise: the failed calls for each request
};

}  // namespace napkin
