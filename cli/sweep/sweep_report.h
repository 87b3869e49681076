#pragma once

#include <filesystem>  // path
#include <string>
#include <vector>

#include "cli/sweep/sweep_lines.h"

namespace napkin::cli {

inline constexpr const char* kSweepFile = "sweep.jsonl";

/// Saves the lines, the same values as a table for spreadsheets, and a page for a browser. Throws
/// FileError.
void write_sweep(const std::filesystem::path& folder,
                 const SweepLines& lines,
                 const Grid& grid,
                 bool force);

/// The first warning of the points, and how many have any; empty if none has.
[[nodiscard]] std::string sweep_warning(const std::vector<SweepRow>& rows);

/// How much the points have simulated; empty if all are exact.
[[nodiscard]] std::string sweep_skipping(const std::vector<SweepRow>& rows);

}  // namespace napkin::cli
