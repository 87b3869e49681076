#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// Layout of a summary. The caller chooses colour (see colour.h), width and characters.
struct SummaryOptions {
  std::size_t width = 80;  // columns, at least 60; from 150 on the text has two columns
  bool colour = false;
  bool ascii = false;         // use only ASCII characters
  bool details = false;       // add the details
  std::string folder{};       // folder with the results; empty: not shown
  std::size_t lines_max = 0;  // limit for each table and list; 0: use all available lines
  std::string scenario{};     // its arguments on the command line; empty: no next command
};

/// Maximum number of lines of a summary, for any scenario.
inline constexpr std::size_t kSummaryLinesMax = 200;

/// The summary of a run for a terminal. Starts with the answer, followed by objectives, load of
/// each component, the main operation over time, and all operations. No line is wider than
/// requested. Long tables and lists are cut, with "and 7 more". Texts from the scenario are
/// escaped. `performance` adds the speed of this machine to the last line. Without it the text
/// depends only on `result`.
[[nodiscard]] std::string terminal_summary(const RunResult& result,
                                           const SummaryOptions& options = {},
                                           const std::optional<RunPerformance>& performance = {});

}  // namespace napkin::reports
