#include "sim/table/request_records.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/parse_number.h"
#include "sim/base/text.h"
#include "sim/table/access_log.h"
#include "sim/table/json_tables.h"
#include "sim/table/load_tool_columns.h"
#include "sim/table/text_lines.h"

namespace napkin {

namespace {

/// A log may begin with the messages of a start, or with a line that is cut off.
constexpr std::uint32_t kLogStartLines = 5000;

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
    is_log_ = is_log_ || (record && (!record->method.empty() || !is_of_json_));
    has_inbound_ = has_inbound_ || (record && record->is_inbound);
    has_outbound_ = has_outbound_ || (record && record->is_outbound);
  }

  /// Many objects with a time are no requests.
  void expect_json() { is_of_json_ = true; }

  [[nodiscard]] bool is_log() const { return is_log_; }

  /// A gateway logs only outbound calls. A sidecar may do so for a long time, too.
  [[nodiscard]] bool may_be_of_sidecar() const { return has_outbound_ && !has_inbound_; }

  void add(std::optional<RequestRecord> record, std::uint32_t line) {
    if (record && record->is_other_metric) {
      return;
    }
    if (!record || record->method.empty()) {
      first_skipped_ = skipped_++ == 0 ? line : first_skipped_;
    } else if (!record->is_inbound && has_inbound_) {
      ++outbound_;
    } else if (record->is_connection) {
      ++connections_;
    } else if (record->is_probe) {
      ++probes_;
    } else {
      record->line = line;
      take_(*record);
    }
  }

  [[nodiscard]] std::string warning() const {
    std::vector<std::string> parts;
    if (skipped_ > 0) {
      parts.push_back(
          fmt::format("lines without a valid request are left out; the log has {}, first line {}",
                      skipped_,
                      first_skipped_));
    }
    for (const auto& [count, what] : {std::pair(connections_, "WebSockets and tunnels"),
                                      std::pair(probes_, "health checks and scrapes"),
                                      std::pair(outbound_, "outbound calls of a sidecar")}) {
      if (count > 0) {
        parts.push_back(fmt::format("{} are left out; the log has {}", what, count));
      }
    }
    return fmt::format("{}", fmt::join(parts, "; "));
  }

 private:
  const RecordTaker& take_;
  bool is_log_ = false;
  bool is_of_json_ = false;
  bool has_inbound_ = false;
  bool has_outbound_ = false;
  std::size_t skipped_ = 0;
  std::size_t connections_ = 0;
  std::size_t probes_ = 0;
  std::size_t outbound_ = 0;
  std::uint32_t first_skipped_ = 0;
};

/// For objects that do not have a line each.
std::optional<std::string> read_json_log(std::istream& input, LogFilter& filter) {
  read_json(input, "a log", [&filter](const JsonValue& object, std::string_view list) {
    filter.look_at(list.empty() ? read_log_object(object) : std::nullopt);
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

/// Lets the filter see the start of the file, and as much more as it needs.
void look_at_lines(TextLines& lines, LogFilter& filter) {
  LogLineReader reader;
  std::string line;
  for (std::uint32_t tried = 0; tried < kLogStartLines && lines.next(line);) {
    if (!is_log_comment(line)) {
      if (++tried < kLogStartLines / 10) {
        refuse_unread_results(line);
      }
      filter.look_at(reader.read(line));
    }
  }
  while (filter.may_be_of_sidecar() && lines.next(line)) {
    if (line.find("inbound|") != line.npos) {
      filter.look_at(reader.read(line));
    }
  }
}

bool is_json_list(std::istream& input) {
  TextLines lines(input);
  std::string line;
  while (lines.next(line) && trimmed(line).empty()) {
  }
  return trimmed(line).starts_with('[');
}

}  // namespace

std::optional<std::string> read_log_records(std::istream& input, const RecordTaker& take) {
  LogFilter filter(take);
  const bool has_json = is_json(input);
  if (has_json) {
    filter.expect_json();
  }
  if (!has_json || !is_json_list(input)) {
    TextLines lines(input);
    look_at_lines(lines, filter);
    if (filter.is_log()) {
      LogLineReader reader;
      lines.rewind();
      for (std::string line; lines.next(line);) {
        if (!is_log_comment(line)) {
          filter.add(reader.read(line), lines.number());
        }
      }
      return filter.warning();
    }
  }
  return has_json ? read_json_log(input, filter) : std::nullopt;
}

std::string read_table_records(
    HeadedTable& table,
    TimeColumn* times,
    const std::function<void(const RequestRecord&, const TableRow&)>& take) {
  const LoadToolColumns tool(table);
  const std::optional<std::size_t> samples =
      tool.are_present() ? table.find("samplecount") : std::nullopt;
  std::size_t batches = 0;
  bool has_failed_sum = false;  // an assertion fails only the sum, so its first part stands for it
  const auto give = [&](const TableRow& row) {
    if (tool.is_request(row)) {
      RequestRecord record = tool.record_of(row, times == nullptr ? 0 : times->read(row));
      record.has_failed = std::exchange(has_failed_sum, false) || record.has_failed;
      if (samples && parse_number<double>(row.at(*samples)).value_or(1) > 1) {
        ++batches;
      }
      take(record, row);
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
    } else if (!held.cells.empty()) {
      has_failed_sum = has_failed_sum || tool.has_failed_assertion(held);
    }
    std::swap(held, row);
  }
  if (!held.cells.empty()) {
    give(held);
  }
  return batches == 0 ? ""
                      : fmt::format(
                            "rows with a SampleCount above 1 count as one request each, so the "
                            "load and the times are wrong; the file has {}",
                            batches);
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
