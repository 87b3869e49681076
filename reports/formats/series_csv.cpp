#include <cstdint>
#include <optional>

#include "reports/files/csv.h"
#include "reports/files/format_registry.h"
#include "sim/base/numbers.h"
#include "sim/stats/operation_windows.h"

namespace napkin::reports {

namespace {

constexpr int kMillisecondDigits = 6;

void milliseconds(Csv& csv, const std::optional<std::int64_t>& nanoseconds) {
  if (nanoseconds.has_value()) {
    csv.decimal(*nanoseconds, kMillisecondDigits);
  } else {
    csv.nothing();
  }
}

void add_row(Csv& csv,
             const Skipping& skipping,
             const OperationResult& operation,
             const OperationWindow& window) {
  csv.text(operation.name)
      .decimal(window.since.count(), kSecondDigits)
      .decimal(window.until.count(), kSecondDigits)
      .number(window.arrived)
      .number(window.completed)
      .number(window.failed)
      .number(window.rate())
      .number(window.error_ratio());
  milliseconds(csv, window.p50_ns);
  milliseconds(csv, window.p99_ns);
  csv.number(std::int64_t{window.replications});
  if (!skipping.spans.empty()) {
    csv.number(std::int64_t{skipping.weight_in(window.since, window.until) > 1 ? 1 : 0});
  }
  csv.end_row();
}

std::vector<OutputFile> render_series_csv(const RunResult& result) {
  std::vector<std::string_view> columns{"operation",
                                        "since_s",
                                        "until_s",
                                        "arrived",
                                        "completed",
                                        "failed",
                                        "rate_per_s",
                                        "error_ratio",
                                        "p50_ms",
                                        "p99_ms",
                                        "replications"};
  if (!result.skipping.spans.empty()) {
    columns.emplace_back("estimated");
  }
  Csv csv(columns);
  for (const OperationResult& operation : result.operations) {
    for (const OperationWindow& window :
         operation_windows(operation, result.duration, result.replications)) {
      add_row(csv, result.skipping, operation, window);
    }
  }
  return {{"series.csv", csv.bytes()}};
}

const FormatRegistration registration({"series_csv",
                                       "series.csv",
                                       "operations per window of time: rate, errors, p50, p99",
                                       render_series_csv});

}  // namespace

}  // namespace napkin::reports
