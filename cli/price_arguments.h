#pragma once

#include <string>

#include "cli/options.h"
#include "planning/cost/price_book.h"

namespace napkin::cli {

/// Adds `--prices FILE`. `file` must outlive the command line.
void add_prices_option(Command& command, std::string& file);

/// The list prices if `file` is empty. Throws ScenarioError and FileError.
[[nodiscard]] PriceBook read_prices(const std::string& file);

}  // namespace napkin::cli
