#pragma once

#include <filesystem>  // path
#include <string>
#include <vector>

#include "cli/sweep/sweep_lines.h"
#include "reports/findings.h"

namespace napkin::cli {

inline constexpr const char* kSweepFile = "sweep.jsonl";

/// Saves the lines, the same values as a table for spreadsheets, and a page for a browser. Throws
/// FileError.
void write_sweep(const std::filesystem::path& folder,
                 const SweepLines& lines,
                 const Grid& grid,
                 bool force);

[[nodiscard]] reports::Findings findings_of(const SweepLines& lines, const Grid& grid);

}  // namespace napkin::cli
