// The answer of `check --mutate`.

#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/checked_scenario.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::reports {

struct Removal {
  enum class Outcome : std::uint8_t {
    kUnnoticed,
    kUndecided,
    kUntried,
    kNoticed,
    kNeeded,  ///< the scenario is invalid without it
  };

  std::string what;
  std::string path;
  SourcePosition position;
  Outcome outcome = Outcome::kUntried;
  std::string reason{};  ///< the objective that was missed or undecided, or the mistake
};

struct MutatedScenario {
  std::string file;
  std::vector<Removal> removals{};
  std::string error{};  ///< why nothing was removed

  [[nodiscard]] std::ptrdiff_t count(Removal::Outcome outcome) const;
};

[[nodiscard]] Findings findings_of(const MutatedScenario& report);

[[nodiscard]] Json json_of(const std::vector<MutatedScenario>& reports);

/// Each removal is an objective, for `junit_xml`.
[[nodiscard]] std::vector<CheckedScenario> as_checked(const std::vector<MutatedScenario>& reports);

}  // namespace napkin::reports
