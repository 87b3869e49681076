#pragma once

#include <vector>

#include "import/calibration/load_test.h"
#include "sim/table/headed_table.h"

namespace napkin::traced {

/// Reads `_stats.csv` as one step, and `_stats_history.csv` as a step for each number of users that
/// lasts. `names` is the result of `locust_names`. Throws TableMistake.
[[nodiscard]] std::vector<LoadStep> read_locust(HeadedTable& table, std::size_t names);

}  // namespace napkin::traced
