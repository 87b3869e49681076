#pragma once

#include <cstddef>
#include <string>

#include "reports/invocation.h"

namespace napkin::reports {

/// Layout of a summary. The caller chooses colour (see colour.h), width and characters.
struct SummaryOptions {
  std::size_t width = 80;  // columns, at least 60; from 150 on the text has two columns
  bool colour = false;
  bool ascii = false;         // use only ASCII characters
  bool details = false;       // add the details
  std::string folder{};       // folder with the results; empty: not shown
  std::size_t lines_max = 0;  // limit for each table and list; 0: use all available lines
  Invocation scenario{};
};

/// Maximum number of lines of a summary, for any scenario.
inline constexpr std::size_t kSummaryLinesMax = 200;

}  // namespace napkin::reports
