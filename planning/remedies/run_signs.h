#pragma once

#include <map>
#include <string>
#include <vector>

#include "planning/remedies/candidates.h"
#include "sim/model/levers.h"

namespace napkin::planning {

/// The factor of a weight for a value that someone chose, which is more often wrong than a default.
inline constexpr double kByTheAuthor = 4;

/// Below this use, a resource hardly makes a request wait.
inline constexpr double kBusyUse = 0.3;

/// The facts of a run that speak for a change.
class RunSigns {
 public:
  RunSigns(const SystemModel& model, const Shortfall& shortfall, const RunResult& result);

  [[nodiscard]] bool is_in_chain(const Lever& lever, const LeverMove& move) const;

  [[nodiscard]] bool is_of_decision(const Lever& lever, const LeverMove& move) const;

  [[nodiscard]] double weight_of(const Lever& lever, const LeverMove& move) const;

  /// True for a protection against the dead server for which the victims have waited in vain.
  [[nodiscard]] bool guards_cause(const Lever& lever, const LeverMove& move) const;

  /// Without a traced victim, each component may be on their path.
  [[nodiscard]] bool is_on_path(const Lever& lever) const;

 private:
  /// True if a notice about a component at the cause names this key, which the scenario lacks.
  [[nodiscard]] bool is_advised(const Lever& lever) const;

  [[nodiscard]] double place_of(const Lever& lever) const;

  /// Without a resource of that name, the victims have waited for the `policy`.
  void add_wait(const std::string& component, const std::string& name, const std::string& policy);

  void add_cause(const Cause& cause);

  /// The timeout that has ended a long wait in a queue or an outage is no suspect of its own, and
  /// neither is a breaker that protects a full resource.
  void add_keys(const Cause& cause);

  void add_failures(const FailureCounts& counts);

  /// The copies of a component share their keys.
  [[nodiscard]] std::string entry_of(const std::string& name) const;

  void raise(const std::string& name, double weight);

  [[nodiscard]] double nearness(const std::string& name) const;

  [[nodiscard]] bool is_awaited(const std::string& key) const;

  /// Its own resource, or if it has none, any one of its component.
  [[nodiscard]] bool is_busy(const Lever& lever) const;

  const SystemModel& model_;
  const RunResult& result_;
  bool has_fault_;
  bool has_outage_ = false;
  bool has_victims_ = false;
  bool has_timeouts_ = false;
  bool has_failures_ = false;
  std::map<std::string, double> nearness_;  // to the victims, by the entry of a component
  std::vector<std::string> awaited_;        // the keys of the resources for which they waited
  std::vector<std::string> overloaded_;     // components, by arithmetic
  std::vector<std::string> silent_;         // components with a dead server that callers still call
  std::vector<std::string> decisive_;       // those of the decisions that have stopped them
  std::vector<std::string> chain_;          // the timeouts or the retries on their way
  LeverMove::Way chain_way_ = LeverMove::Way::kMore;
};

}  // namespace napkin::planning
