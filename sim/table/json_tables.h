#pragma once

#include <istream>
#include <string>

namespace napkin {

/// Whether the first line with text starts like JSON. Throws TableMistake.
[[nodiscard]] bool is_json(std::istream& input);

/// The series in a JSON document as a CSV table, with the time and one column for each series. The
/// document is the answer of Prometheus to a range query, or of CloudWatch to `get-metric-data` or
/// `get-metric-statistics`. Sets `warning` if the data may be incomplete. Throws TableMistake.
[[nodiscard]] std::string series_as_csv(std::istream& input, std::string& warning);

}  // namespace napkin
