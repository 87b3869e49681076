// Expected values with ids, such as `mm1-01`, for `napkin trust --only` and `--rows`.
//
// scenarios/theory/row_ids.csv gives each id a cell in one of the tables of theory/tables. The
// chosen rows become tables of their own, which are checked like any other table.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace napkin::cli {

/// Selects rows.
struct RowChoice {
  /// Rows with the columns id, expected, tol and tol_type; empty: the shipped values.
  std::filesystem::path file;
  std::string prefix;  ///< of the ids
  bool quick = false;  ///< only the first row of each model
};

struct RowScenarios {
  std::vector<std::string> files;
  std::vector<std::string> skipped;  ///< known ids that no scenario computes
};

/// Writes scenarios for the chosen rows. Throws FileError for a mistake in the file, such as an
/// unknown id. Requires: a copy of the shipped scenarios in the working folder.
[[nodiscard]] RowScenarios write_row_scenarios(const RowChoice& choice);

}  // namespace napkin::cli
