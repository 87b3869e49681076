// The answers of `plan` for a scenario whose inputs are unknown, or measured at a low load.
#pragma once

#include "planning/capacity/capacity.h"
#include "reports/files/json.h"
#include "reports/findings.h"
#include "sim/spec/scenario_plan.h"

namespace napkin::cli {

/// The reason why a question gets no answer.
struct NoAnswer {
  reports::Findings findings;
  reports::Json::Object fields;
};

/// Nothing if the scenario has no unknown facts.
[[nodiscard]] std::optional<NoAnswer> for_unknown_facts(const ScenarioPlan& plan);

/// Puts a range or a lower bound before the capacity, if CPU times are from a low utilisation.
[[nodiscard]] reports::Findings with_low_load_bound(reports::Findings findings,
                                                    const ScenarioPlan& plan,
                                                    const planning::CapacityReport& report);

/// How a scenario stands to its section `evidence`.
struct EvidenceCheck {
  std::string missed{};  ///< how the model misses a measurement; empty if it does not
  std::optional<double> failed_load{};  ///< of the real system, unless `--set` has made another one
};

/// The measurements are those of the file, so `--set` may try another system. It may also mend the
/// model. Throws ScenarioError and CalibrationStopped.
[[nodiscard]] EvidenceCheck check_against_evidence(const ScenarioPlan& plan,
                                                   LoadRequest scenario,
                                                   const planning::Runner& runner);

[[nodiscard]] NoAnswer for_missed_evidence(const std::string& missed);

/// The unknown places that may be too few for the load of an answer.
struct OpenWaits {
  /// The loads are requests of users per second: the largest one that the answer confirms, and the
  /// one that its verdict is about.
  OpenWaits(const ScenarioPlan& plan, double confirmed, double asked);

  [[nodiscard]] std::string text() const;

  /// A cache with a fixed hit ratio may make the answer too low.
  [[nodiscard]] bool is_upper_bound() const { return !names.empty() && fixed_hit_ratios.empty(); }

  std::string fixed_hit_ratios;  ///< a sentence, or empty
  std::vector<std::string> names;
  double enough_for = 0;
  bool decide_verdict = false;
};

}  // namespace napkin::cli
