#pragma once

#include <string>

#include "cli/options.h"
#include "reports/terminal/terminal_summary.h"

namespace napkin::cli {

/// Adds `--color auto|always|never`. `colour` must outlive the command line and contains the
/// default.
void add_colour_option(Command& command, std::string& colour);

/// Summary options for standard output. The width is that of the terminal, else $COLUMNS, else 80.
/// Colour depends on `colour` and on environment variables such as NO_COLOR.
[[nodiscard]] reports::SummaryOptions summary_options(const std::string& colour,
                                                      bool is_verbose = false);

}  // namespace napkin::cli
