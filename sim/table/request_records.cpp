#include "sim/table/request_records.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/base/text.h"
#include "sim/table/access_log.h"
#include "sim/table/json_tables.h"
#include "sim/table/load_tool_columns.h"
#include "sim/table/text_lines.h"

namespace napkin {

namespace {

/// A log may begin with the messages of a start, or with a line that is cut off.
constexpr std::uint32_t kLogStartLines = 500;

bool is_log_comment(std::string_view line) {
  return trimmed(line).empty() || trimmed(line).starts_with('#');
}

void refuse_unread_results(std::string_view line) {
  const auto refuse = [](const char* found, const char* hint) {
    throw TableMistake{.message = fmt::format("napkin does not read {}", found), .hint = hint};
  };
  if (line.find("<testResults") != line.npos) {
    refuse("the XML results of JMeter", "run it with -Jjmeter.save.saveservice.output_format=csv");
  } else if (line.starts_with("RUN\t") || line.starts_with("REQUEST\t")) {
    refuse("the log of Gatling",
           "write its requests as CSV with the header timeStamp,elapsed,label,success");
  } else if (line.starts_with("Running ") && line.find(" test @ ") != line.npos) {
    refuse("the summary of wrk",
           "for calibrate, write each run as a row of load (1/s),p50 (ms),p99 (ms)");
  }
}

/// Passes on the valid requests of a log, and counts the other lines.
class LogFilter {
 public:
  explicit LogFilter(const RecordTaker& take) : take_(take) {}

  /// Requires: `add` has not been called.
  void look_at(const std::optional<RequestRecord>& record) {
    is_log_ = is_log_ || record;
    is_of_sidecar_ = is_of_sidecar_ || (record && record->is_inbound);
  }

  [[nodiscard]] bool is_log() const { return is_log_; }

  void add(std::optional<RequestRecord> record, std::uint32_t line) {
    if (!record || record->method.empty()) {
      first_skipped_ = skipped_++ == 0 ? line : first_skipped_;
    } else if (record->is_inbound || !is_of_sidecar_) {
      record->line = line;
      take_(*record);
    }
  }

  [[nodiscard]] std::string warning() const {
    return skipped_ == 0
               ? ""
               : fmt::format(
                     "lines without a valid request are left out; the log has {}, first line {}",
                     skipped_,
                     first_skipped_);
  }

 private:
  const RecordTaker& take_;
  bool is_log_ = false;
  bool is_of_sidecar_ = false;
  std::size_t skipped_ = 0;
  std::uint32_t first_skipped_ = 0;
};

std::optional<std::string> read_json_log(std::istream& input, LogFilter& filter) {
  read_json(input, "a log", [&filter](const JsonValue& object, std::string_view list) {
    if (object["type"].text == "Point") {
      throw TableMistake{.message = "napkin does not read the single values of k6 in JSON",
                         .hint = "use k6 run --out csv=FILE"};
    }
    const auto record = list.empty() ? read_log_object(object) : std::nullopt;
    filter.look_at(record && !record->method.empty() ? record : std::nullopt);
    return true;
  });
  if (!filter.is_log()) {
    return std::nullopt;
  }
  std::uint32_t line = 0;
  const auto cut = read_json(input, "a log", [&](const JsonValue& object, std::string_view list) {
    if (list.empty()) {
      filter.add(read_log_object(object), ++line);
    }
    return true;
  });
  if (cut) {
    filter.add(std::nullopt, *cut);
  }
  return filter.warning();
}

}  // namespace

std::optional<std::string> read_log_records(std::istream& input, const RecordTaker& take) {
  LogFilter filter(take);
  if (is_json(input)) {
    return read_json_log(input, filter);
  }
  TextLines lines(input);
  std::string line;
  for (std::uint32_t tried = 0; tried < kLogStartLines && lines.next(line);) {
    if (!is_log_comment(line)) {
      ++tried;
      refuse_unread_results(line);
      filter.look_at(read_log_line(line));
    }
  }
  if (!filter.is_log()) {
    return std::nullopt;
  }
  for (lines.rewind(); lines.next(line);) {
    if (!is_log_comment(line)) {
      filter.add(read_log_line(line), lines.number());
    }
  }
  return filter.warning();
}

void read_table_records(HeadedTable& table,
                        TimeColumn* times,
                        const std::function<void(const RequestRecord&, const TableRow&)>& take) {
  const LoadToolColumns tool(table);
  const auto give = [&](const TableRow& row) {
    if (tool.is_request(row)) {
      take(tool.record_of(row, times == nullptr ? 0 : times->read(row)), row);
    }
  };
  TableRow held;  // until the next row shows whether it is a sum
  for (TableRow row; table.next(row);) {
    if (!tool.may_have_sums()) {
      give(row);
      continue;
    }
    if (!held.cells.empty() && !tool.is_first_part(row, held)) {
      give(held);
    }
    std::swap(held, row);
  }
  if (!held.cells.empty()) {
    give(held);
  }
}

std::string route_of(std::string_view address) {
  if (const std::size_t scheme = address.substr(0, 8).find("://"); scheme != address.npos) {
    address.remove_prefix(std::min(address.find('/', scheme + 3), address.size()));
  }
  std::string route;
  address = take_until(address, "?");
  while (!address.empty()) {
    const bool is_last = address.find('/') == address.npos;
    const std::string_view part = take_until(address, "/");
    const bool is_id = std::ranges::any_of(part, is_digit) &&
                       part.find_first_not_of("0123456789abcdefABCDEF-") == part.npos;
    route.append(is_id ? ":id" : part).append(is_last ? "" : "/");
  }
  return route.empty() ? "/" : route;
}

}  // namespace napkin
