// The reader of recorded requests, for `trace`, `empirical` and `calibrate`.
//
// access_log.h and load_tool_columns.h have the adapters of the formats.
#pragma once

#include <istream>
#include <optional>
#include <string>

#include "sim/table/headed_table.h"
#include "sim/table/request_record.h"
#include "sim/table/time_column.h"

namespace napkin {

/// Reads an access log in text or JSON. Returns a warning about lines that are left out, which may
/// be empty; or nothing if the file is no such log. Throws TableMistake, also for the known formats
/// that napkin does not read.
[[nodiscard]] std::optional<std::string> read_log_records(std::istream& input,
                                                          const RecordTaker& take);

/// Reads one record for each request of a table, and gives it with its row. Without `times`, the
/// starts mean nothing. Returns a warning, which may be empty. Throws TableMistake.
[[nodiscard]] std::string read_table_records(
    HeadedTable& table,
    TimeColumn* times,
    const std::function<void(const RequestRecord&, const TableRow&)>& take);

/// `https://shop/items/17?size=2` gives `/items/:id`.
[[nodiscard]] std::string route_of(std::string_view address);

}  // namespace napkin
