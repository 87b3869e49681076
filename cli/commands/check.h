#pragma once

#include <cstdio>
#include <string>  // string
#include <vector>  // vector

#include "cli/result_files.h"
#include "cli/scenario_arguments.h"
#include "cli/simulate.h"
#include "reports/checked_scenario.h"

namespace napkin::cli {

/// Arguments of `napkin check`.
struct CheckArguments {
  std::vector<std::string> files{};
  ScenarioArguments scenario{};  ///< without its file
  ResultFolderArguments folder{};
  std::string junit{};
  std::string markdown{};
  SimulateArguments how{.study = kStudyOfQuickCheck};
  int rows_max = 0;  ///< the first rows of each table; 0: all
  std::string colour = "auto";
  std::string without{};  ///< a name in `fails_without`
  bool json = false;
  bool mutate = false;
  int mutation_effort = 200'000'000;

  /// True if it repeats the faults of a timeline, runs on, and tries the ends of ranges.
  [[nodiscard]] bool is_thorough() const { return how.study.fault_runs == FaultRuns::kSeveral; }
};

/// Standard error if another format takes the standard output.
[[nodiscard]] std::FILE* text_stream_of(const CheckArguments& arguments);

/// The scenarios and rows of tables that were checked, and the most severe exit status.
struct CheckedFiles {
  std::vector<reports::CheckedScenario> scenarios;
  int status = 0;
};

/// Checks scenarios and prints each result as soon as it is there. A scenario with a table runs
/// once for each row, and several rows run at once.
[[nodiscard]] CheckedFiles check_files(const CheckArguments& arguments,
                                       const std::vector<std::string>& files);

/// Prints the totals and writes the files for CI.
void report(const CheckArguments& arguments,
            const std::vector<reports::CheckedScenario>& scenarios);

}  // namespace napkin::cli
