// The check of one file: a scenario, or the rows of its table.
//
// Under `--max-wall`, the further runs for the faults and ranges of one scenario must not take the
// time of the next one. So all scenarios get a preliminary verdict first.
#pragma once

#include <string>
#include <vector>

#include "cli/commands/check.h"
#include "cli/process/exit_status.h"

namespace napkin::cli {

/// A scenario and the exit status for this scenario alone.
struct Checked {
  reports::CheckedScenario scenario;
  int status = kMet;
  int lesson = 0;  ///< the number of the lesson whose task this scenario is
  bool is_preliminary = false;
};

/// A scenario or row whose run did not begin, or has no results.
[[nodiscard]] Checked not_finished(const std::string& file,
                                   const std::string& row,
                                   const std::string& reason);

[[nodiscard]] bool judges_nothing(const reports::CheckedScenario& scenario);

/// Prints the mistakes of the file. `is_alone`: the command checks no other file.
[[nodiscard]] std::vector<Checked> check_file(const CheckArguments& arguments,
                                              const std::string& file,
                                              bool is_alone);

/// Replaces the preliminary verdicts of one file, as far as the time allows.
[[nodiscard]] std::vector<Checked> check_further(const CheckArguments& arguments,
                                                 const std::vector<Checked>& earlier);

}  // namespace napkin::cli
