// The charts of searches, sweeps and plans. A table beside each chart has its numbers.
#pragma once

#include <string>
#include <vector>

#include "planning/capacity/capacity.h"
#include "planning/sweep_row.h"
#include "reports/files/json.h"
#include "reports/html/chart.h"
#include "reports/text/table.h"

namespace napkin::reports {

/// One chart for each objective about a latency, with its limit. Without such objectives, the p99.
/// `limits` are vertical lines, such as the answer.
[[nodiscard]] std::vector<html::Chart> latency_charts(
    const std::vector<planning::LoadPoint>& points,
    const LoadParameter& parameter,
    const std::vector<html::Chart::Limit>& limits);

[[nodiscard]] Table latency_table(const std::vector<planning::LoadPoint>& points,
                                  const LoadParameter& parameter);

/// The p99 over the numeric axis with the most values, with a line for each value of the others.
[[nodiscard]] std::vector<html::Chart> sweep_charts(const std::vector<planning::SweepRow>& rows,
                                                    const std::vector<std::string>& paths);

/// The value of each measure, by its name. Adds the units to `units`.
[[nodiscard]] Json measures_json(const planning::SweepRow& row, Json::Object& units);

}  // namespace napkin::reports
