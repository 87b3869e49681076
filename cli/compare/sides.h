#pragma once

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "cli/process/exit_status.h"
#include "cli/result_files.h"
#include "cli/simulate.h"
#include "cli/stored_result.h"
#include "sim/measure/comparison_gate.h"

namespace napkin::cli {

/// How a side differs from its file.
struct SideVariant {
  Node root{};  ///< takes the place of its tree; may be absent
  std::vector<std::string> settings{};
  bool runs_on = true;  ///< false: another run judges what follows its end
};

/// Throws ScenarioError.
[[nodiscard]] LoadedScenario load_variant(const ScenarioArguments& scenario,
                                          const SideVariant& variant);

/// Arguments of `napkin compare`. Each side is a result folder, or a scenario to run.
struct CompareArguments {
  std::string first;
  std::string second;  ///< empty: the first scenario with the settings applied
  std::vector<std::string> settings;
  std::vector<std::string> of_both;  ///< the settings of `--load`, `--duration` and `--kill`
  std::string seed;
  ResultFolderArguments folder;
  std::vector<std::string> limits;  ///< `--fail-if`
  BudgetArguments budget;
  SimulateArguments how{.study = kStudyOfComparison};
  int effort = kCheckEffort;
  bool json = false;
  std::string colour = "auto";
  std::string base{};               ///< a commit; all paths are then designs or their folders
  std::vector<std::string> more{};  ///< paths after the second one
  std::string markdown{};
  std::string junit{};
  std::string prices{};
  std::string peak{};  ///< for two recordings, like the facts
  std::vector<std::string> facts{};
  std::vector<std::string> facts_before{};
  std::vector<std::string> facts_after{};
  std::string accept{};  ///< the reason of `--accept`
  // What `--base` adds for one design.
  SideVariant of_first{};
  SideVariant of_second{};
  std::vector<std::string> objectives{};  ///< of both versions
};

/// Both sides and their differences.
struct Sides {
  ComparedSide before;
  ComparedSide after;
  std::vector<Change> changes{};
  std::vector<std::string> incomparable{};
  /// The measures of objectives and limits that both designs have, and some of their runs lack.
  std::vector<std::string> unmeasured{};
  std::uint64_t events = 0;  ///< also of the runs that these have replaced

  [[nodiscard]] int status() const { return worse_of(before.status, after.status); }

  [[nodiscard]] std::uint32_t replications() const {
    return static_cast<std::uint32_t>(
        std::max(before.values.replications.size(), after.values.replications.size()));
  }
};

/// A scenario gets as many replications as a stored result has. With 0, it chooses the number.
/// `earlier` has the same sides with fewer replications, if there are any.
[[nodiscard]] Sides sides_of(const CompareArguments& arguments,
                             std::uint32_t replications,
                             const Sides& earlier = {});

/// Adds replications until the gate is decided, or until `--effort` is spent.
void decide(const CompareArguments& arguments,
            const std::function<GateVerdict(const Sides&)>& judge,
            Sides& sides);

}  // namespace napkin::cli
