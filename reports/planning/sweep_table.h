#pragma once

#include <string>
#include <vector>

#include "planning/sweep_row.h"
#include "reports/text/table.h"

namespace napkin::reports {

/// One line for each row: its values below these headings, the verdict, the p99 of some operations,
/// and the busiest component. Further values of a row stand after the p99, below `measured`.
[[nodiscard]] Table sweep_table(const std::vector<planning::SweepRow>& rows,
                                const std::vector<std::string>& headings,
                                const std::vector<std::string>& measured = {});

}  // namespace napkin::reports
