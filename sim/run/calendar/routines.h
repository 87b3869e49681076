// A routine is a change that repeats and harms nobody: a deployment, or a step of an autoscaler.
//
// Its timers run on the event clock, so no jump can shorten it. Once it has been simulated in full,
// its repetitions run while the users rest. That costs few events, and the next jumps add the
// requests that are missing.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/model/system_model.h"
#include "sim/run/calendar/stretch_requests.h"

namespace napkin {

class Routines {
 public:
  /// A sort of disturbance. An empty one is never a routine.
  struct Cause {
    std::string component{};
    std::string what{};

    friend auto operator<=>(const Cause&, const Cause&) = default;
  };

  /// The arguments must outlive it.
  Routines(const SystemModel& model, const std::vector<std::unique_ptr<Component>>& components);

  /// The statistics of the run start anew. Requires: the users do not rest.
  void restart();

  void note(const std::set<Cause>& causes);

  /// True if a disturbance since the last jump could still turn out to be a routine.
  [[nodiscard]] bool may_become_proven() const;

  /// True if each disturbance since the last jump has been harmless before, in a system that was at
  /// least as busy. The run is measured until the date `end`.
  [[nodiscard]] bool are_proven(Time now, Time end, double busiest) const;

  /// A jump begins. The time since the last one proves its disturbances, or refutes them.
  void jump(const StretchRequests& usual, double busiest, double events_per_second);

  [[nodiscard]] bool users_rest() const { return users_rest_; }

  void let_users_rest(bool begins);

  /// The users have left out so many requests.
  void owe(double requests) { owed_ += requests; }

  /// The requests a second that a jump with this load adds to its own.
  [[nodiscard]] double repay(double load, Duration skipped);

 private:
  const SystemModel& model_;
  const std::vector<std::unique_ptr<Component>>& components_;
  bool can_rest_;
  bool is_costly_ = false;
  StretchRequests requests_;        // since the last jump
  bool has_begun_ = false;          // they have been counted from that jump on
  double busiest_ = 0;              // before that jump
  std::set<Cause> causes_;          // since that jump
  bool has_rested_ = false;         // likewise
  std::map<Cause, double> proven_;  // the highest utilisation; negative after any harm
  bool users_rest_ = false;
  double owed_ = 0;
};

}  // namespace napkin
