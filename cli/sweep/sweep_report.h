#pragma once

#include <filesystem>  // path
#include <string>
#include <vector>

#include "cli/result_files.h"
#include "cli/sweep/sweep_lines.h"
#include "reports/findings.h"

namespace napkin::cli {

inline constexpr const char* kSweepFile = "sweep.jsonl";

/// Saves the lines, the same values as a table for spreadsheets, and a page for a browser. The
/// result is partial if it `lacks_points`, or if a budget has stopped one. Throws FileError.
[[nodiscard]] SavedFolder write_sweep(const std::filesystem::path& folder,
                                      const SweepLines& lines,
                                      const Grid& grid,
                                      const ResultFolderArguments& arguments,
                                      bool lacks_points);

[[nodiscard]] reports::Findings findings_of(const SweepLines& lines, const Grid& grid);

}  // namespace napkin::cli
