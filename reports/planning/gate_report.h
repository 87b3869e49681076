// The answer of `compare --base`.

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "reports/checked_scenario.h"
#include "reports/files/json.h"
#include "reports/planning/findings.h"

namespace napkin::reports {

/// The file at the top of a repository whose new lines accept changes.
inline constexpr const char* kAcceptedFile = "napkin.accepted";

/// A value, an operation or an objective in two versions of a design.
struct GateRow {
  std::string name;  ///< "p99(view)", "cost", "operation buy", "objective p99(view) < 60ms"
  Verdict verdict = Verdict::kMet;
  std::string change{};  ///< in words, for a row without numbers: "removed"
  std::string unit{};
  std::optional<double> before{};
  std::optional<double> after{};
  std::string accepted{};   ///< the team's reason; the verdict then does not count
  double times_longer = 0;  ///< about how much more data would decide

  [[nodiscard]] Verdict counted() const { return accepted.empty() ? verdict : Verdict::kMet; }
};

struct GatedDesign {
  enum class State : std::uint8_t { kUnchanged, kChanged, kNew, kDeleted };

  std::string file;
  std::string old_file{};  ///< if it was renamed
  State state = State::kChanged;
  std::vector<GateRow> rows{};
  std::vector<std::string> notes{};
  std::string error{};  ///< why it was not judged
  std::string doubt{};  ///< a clause for the headline

  [[nodiscard]] Verdict verdict() const;
};

struct GateReport {
  std::string ref;
  std::string commit;
  std::vector<GatedDesign> designs{};
  std::vector<std::string> notes{};

  [[nodiscard]] Verdict verdict() const;
};

[[nodiscard]] Findings findings_of(const GateReport& report);

[[nodiscard]] Json json_of(const GateReport& report);

/// Each row is an objective, for `junit_xml`.
[[nodiscard]] std::vector<CheckedScenario> as_checked(const GateReport& report);

}  // namespace napkin::reports
