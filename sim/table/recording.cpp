#include "sim/table/recording.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/base/parse_number.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/table/json_tables.h"
#include "sim/table/load_tool_columns.h"
#include "sim/table/request_order.h"
#include "sim/table/request_records.h"
#include "sim/table/text_lines.h"
#include "sim/table/time_column.h"

namespace napkin {
namespace {

constexpr std::size_t kRequestsMax = 20'000'000;
constexpr std::size_t kOperationsMax = 1000;
constexpr std::size_t kOperationBytesMax = 500;
constexpr std::int64_t kRequestBytesMax = std::int64_t{4095} << 20U;
constexpr std::int64_t kRecordingSpanMax = std::int64_t{10} * 365 * 86'400 * 1'000'000'000;
constexpr std::string_view kNoColumn = "none";
constexpr std::string_view kKeyNames = "key cachekey object objid objectid lbn";
constexpr const char* kPlainForm = "write offset, operation, key, bytes: 1.25s, view, 17, 2KiB";

/// Collects requests, and gives their operations and keys numbers.
class RecordingBuilder {
 public:
  RecordingBuilder(const TableOptions& options, KeyHash hash) : options_(options), hash_(hash) {}

  /// `method` is empty, unless `operation` is the address of an HTTP request.
  Recording::Request& add(std::uint32_t line,
                          std::string_view method,
                          std::string_view operation,
                          std::string_view key) {
    if (recording.requests.size() == kRequestsMax) {
      throw TableMistake{line, 1, "the file has too many requests", "at most 20M"};
    }
    for (const std::string_view field : {method, operation, key}) {
      require_utf8(field, line);
    }
    Recording::Request request{.operation = index_of(name_of(method, operation), line),
                               .has_key = !key.empty()};
    if (request.has_key) {
      const std::optional<std::uint64_t> number = parse_number<std::uint64_t>(key);
      request.key = number ? *number : hash_(key);
    }
    return recording.requests.emplace_back(request);
  }

  [[nodiscard]] Recording finish(bool are_offsets, bool may_be_rounded) {
    std::deque<Recording::Request>& requests = recording.requests;
    if (requests.empty()) {
      throw TableMistake{.message = "the file has no requests"};
    }
    sort_by_time(requests);
    const std::int64_t start =
        are_offsets ? std::min<std::int64_t>(0, requests.front().at) : requests.front().at;
    if (requests.back().at - start > kRecordingSpanMax) {
      throw TableMistake{.message = "the last request is more than 10 years after the start",
                         .hint = "check the unit of the times: {file: FILE, time_unit: ms}"};
    }
    const bool is_on_the_second = start % 1'000'000'000 == 0;
    for (Recording::Request& request : requests) {
      request.at -= start;
    }
    recording.spread_over =
        may_be_rounded && is_on_the_second && options_.spread ? spread_rounded_times(requests) : 0;
    return std::move(recording);
  }

  Recording recording;

 private:
  [[nodiscard]] std::string name_of(std::string_view method, std::string_view operation) const {
    const std::string route = method.empty() ? std::string(operation) : route_of(operation);
    std::string label = method.empty() ? route : fmt::format("{} {}", method, route);
    for (const auto& [pattern, name] : options_.operations) {
      if (matches_pattern(label, pattern) || matches_pattern(route, pattern) ||
          matches_pattern(operation, pattern) ||
          matches_pattern(fmt::format("{} {}", method, operation), pattern)) {
        return name;
      }
    }
    if (recording.has_labels && indices_.size() >= kOperationsMax / 2 &&
        !indices_.contains(label)) {
      return method.empty() ? "*" : fmt::format("{} *", method);  // addresses may be endless
    }
    return label;
  }

  std::uint16_t index_of(std::string name, std::uint32_t line) {
    name.resize(std::min(name.size(), kOperationBytesMax));
    const auto [place, is_new] =
        indices_.try_emplace(name, static_cast<std::uint16_t>(indices_.size()));
    if (is_new) {
      recording.operations.push_back(std::move(name));
    }
    if (indices_.size() > kOperationsMax) {
      throw TableMistake{line,
                         1,
                         "there are too many different operations",
                         "at most 1000; join them with {file: FILE, operations: {PATTERN: NAME}}"};
    }
    return place->second;
  }

  const TableOptions& options_;
  KeyHash hash_;
  std::map<std::string, std::uint16_t, std::less<>> indices_;
};

using OptionalColumn = std::optional<std::size_t>;

struct RequestColumns {
  OptionalColumn operation{};
  OptionalColumn method{};  // if the operation is an address
  OptionalColumn key{};
  OptionalColumn bytes{};
  bool has_labels = false;
  bool is_key_an_address = false;
};

RequestColumns columns_by_header(const HeadedTable& table) {
  RequestColumns columns{.operation = table.find("operation op command cmd"),
                         .key = table.find(kKeyNames)};
  columns.bytes = table.find(
      LoadToolColumns(table).has_bytes_of_replies() ? "sent" : "bytes request requestsize size",
      QuantityKind::kBytes);
  if (columns.operation) {
    return columns;
  }
  const OptionalColumn label = table.find("label");
  const OptionalColumn address = table.find("name endpoint route path uri url");
  const OptionalColumn method = table.find("method");
  columns.operation = label ? label : address ? address : method;
  columns.method = !label && address ? method : std::nullopt;
  columns.has_labels = columns.operation.has_value();
  columns.is_key_an_address = !columns.key;
  columns.key = columns.key ? columns.key : table.find("url uri path");
  return columns;
}

RequestColumns find_columns(const HeadedTable& table, const TableOptions& options) {
  refuse_statistics(table);
  const std::size_t first = table.first_column();
  RequestColumns columns =
      table.has_header()
          ? columns_by_header(table)
          : RequestColumns{.operation = first + 1, .key = first + 2, .bytes = first + 3};
  const auto choose = [&table](
                          OptionalColumn& column, std::string_view key, const std::string& name) {
    if (!name.empty()) {
      column = name == kNoColumn ? std::nullopt : std::optional(table.only_named(key, name));
    }
  };
  choose(columns.operation, "operation", options.operation);
  choose(columns.key, "key", options.key);
  choose(columns.bytes, "bytes", options.bytes);
  columns.method = options.operation.empty() ? columns.method : std::nullopt;
  columns.has_labels = columns.has_labels && options.operation.empty();
  columns.is_key_an_address = columns.is_key_an_address && options.key.empty();
  return columns;
}

std::string dropped_warning(std::size_t dropped) {
  return fmt::format(
      "iterations that k6 dropped are left out, so the load is too low; the file has {}", dropped);
}

class RequestTable {
 public:
  RequestTable(std::istream& input, const TableOptions& options, KeyHash hash)
      : options_(options),
        table_(input,
               options.decimal,
               fmt::format("{} {} operation requestcount", kTimeNames, kKeyNames)),
        columns_(find_columns(table_, options)),
        builder_(options, hash) {
    builder_.recording.has_labels = columns_.has_labels;
    const std::string unit =
        read_heading(cell(table_.header(), columns_.bytes), QuantityKind::kBytes).unit;
    bytes_unit_ = unit.empty() && table_.has_header() ? "B" : unit;
    const bool names_columns =
        !(options.time + options.operation + options.key + options.bytes).empty();
    is_plain_ = !table_.has_header() && !names_columns && !options.rate;
    if (!table_.has_header() && names_columns) {  // then only the named columns count
      columns_.operation = options.operation.empty() ? std::nullopt : columns_.operation;
      columns_.key = options.key.empty() ? std::nullopt : columns_.key;
      columns_.bytes = options.bytes.empty() ? std::nullopt : columns_.bytes;
      bytes_unit_ = "B";
    }
  }

  Recording read() {
    std::optional<TimeColumn> times;
    if (!options_.rate) {
      const OptionalColumn index = TimeColumn::find(table_, options_);
      if (!index) {
        throw table_.header().mistake(
            0,
            "the table has no column of times",
            "write {file: FILE, time: COLUMN}, or rate: 100/s for requests without times");
      }
      times.emplace(table_, *index, options_);
    }
    std::size_t dropped = 0;
    builder_.recording.warning = read_table_records(
        table_, times ? &*times : nullptr, [&](const RequestRecord& record, const TableRow& row) {
          if (record.is_dropped) {
            ++dropped;
          } else {
            add(row, times ? record.start : evenly_spaced(options_.rate.value_or(1)));
          }
        });
    if (dropped > 0) {
      builder_.recording.warning = dropped_warning(dropped);
    }
    return builder_.finish(!times || times->are_offsets(), times && times->may_be_rounded());
  }

 private:
  static std::string_view cell(const TableRow& row, const OptionalColumn& column) {
    return column ? row.at(*column) : std::string_view();
  }

  [[nodiscard]] std::int64_t evenly_spaced(double rate) const {
    const double at = static_cast<double>(builder_.recording.requests.size()) * 1e9 / rate;
    return static_cast<std::int64_t>(std::min(at, 2.0 * kRecordingSpanMax));
  }

  void check_cells(const TableRow& row) const {
    constexpr std::size_t kPlainCells = 4;
    const bool has_operations = !cell(table_.sample().front(), columns_.operation).empty();
    if (is_plain_ && row.width() > columns_.bytes.value_or(kPlainCells) + 1) {
      throw row.mistake(
          row.width() - 1, "more than four values", "add a header, or " + std::string(kPlainForm));
    }
    if (has_operations && cell(row, columns_.operation).empty()) {
      throw is_plain_ ? row.mistake(0, "expected an offset and an operation", kPlainForm)
                      : row.mistake(0, "the row has no operation");
    }
  }

  void add(const TableRow& row, std::int64_t at) {
    check_cells(row);
    std::string_view key = cell(row, columns_.key);
    // With the tag `name`, k6 writes that name as the address.
    const bool is_template =
        tool_.are_of_k6() && (key.find("://") == key.npos || key.find("${") != key.npos);
    key = columns_.is_key_an_address && (is_template || key == "null") ? "" : key;
    Recording::Request& request =
        builder_.add(row.line, cell(row, columns_.method), cell(row, columns_.operation), key);
    request.at = at;
    if (columns_.bytes && !is_missing(row.at(*columns_.bytes))) {
      request.bytes = read_bytes(row, *columns_.bytes);
      request.has_bytes = true;
    }
  }

  [[nodiscard]] std::uint32_t read_bytes(const TableRow& row, std::size_t index) const {
    std::string text = table_.plain_number(row, index);
    text += is_digit(text.back()) ? bytes_unit_ : "";
    const Parsed<Quantity> bytes = parse_quantity(text, QuantityKind::kBytes);
    if (!bytes) {
      throw row.mistake(index, bytes.mistake.message, bytes.mistake.hint);
    }
    if (bytes->whole < 0 || bytes->whole > kRequestBytesMax) {
      throw row.mistake(index, "the size of the request is out of range", "from 0B to 4095MiB");
    }
    return static_cast<std::uint32_t>(bytes->whole);
  }

  const TableOptions& options_;
  HeadedTable table_;
  RequestColumns columns_;
  LoadToolColumns tool_{table_};
  RecordingBuilder builder_;
  std::string bytes_unit_;
  bool is_plain_ = false;  // offset, operation, key, bytes
};

}  // namespace

Recording read_recording(std::istream& input, const TableOptions& options, KeyHash hash) {
  RecordingBuilder builder(options, hash);
  builder.recording.has_labels = true;
  const bool has_operation = options.operation != kNoColumn;
  std::size_t dropped = 0;
  const auto warning = read_log_records(input, [&](const RequestRecord& record) {
    if (record.is_dropped) {
      ++dropped;
      return;
    }
    builder
        .add(record.line,
             has_operation ? record.method : "",
             has_operation ? record.target : "",
             options.key == kNoColumn ? "" : record.target)
        .at = record.start;
  });
  if (warning) {
    builder.recording.warning = dropped > 0 ? dropped_warning(dropped) : *warning;
    return builder.finish(false, true);
  }
  if (is_json(input)) {
    throw TableMistake{
        .message = "expected one row for each request, found JSON that is no access log",
        .hint = "export the requests as CSV, or log time_iso8601 and request"};
  }
  return RequestTable(input, options, hash).read();
}

}  // namespace napkin
