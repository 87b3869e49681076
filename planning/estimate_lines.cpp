#include "planning/estimate_lines.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <functional>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/scenario/workload_figures.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

double days(Duration duration) {
  return std::chrono::duration<double>(duration).count() / kSecondsPerDay;
}

/// " × 3 copies", or nothing for one copy.
std::string copies_text(double copies) {
  return copies > 1 ? fmt::format(" × {} copies", reports::with_prefix(copies)) : "";
}

class OperationLines {
 public:
  OperationLines(const Workload& workload,
                 const std::string& name,
                 const WorkloadOperation& operation)
      : workload_(workload),
        name_(name),
        operation_(operation),
        figures_(figures_of(workload, operation)),
        average_(workload.average_rate(operation)),
        peak_(workload.peak_rate(operation)),
        per_day_(average_ * kSecondsPerDay) {}

  std::vector<EstimateLine> lines() {
    add_rates();
    add_bandwidth("received", operation_.bytes, figures_.received);
    add_bandwidth("sent", operation_.reply_bytes, figures_.sent);
    add_storage();
    add_hot_data();
    return std::move(lines_);
  }

 private:
  void add(std::string name, double value, std::string unit, std::string formula) {
    lines_.push_back({name_, std::move(name), value, std::move(unit), std::move(formula)});
  }

  void add_rates() {
    add("average",
        average_,
        "1/s",
        operation_.per_user_per_day
            ? fmt::format("{} users × {} a day / 86,400s",
                          reports::with_prefix(static_cast<double>(workload_.daily_users())),
                          reports::with_prefix(*operation_.per_user_per_day))
            : "given");
    if (operation_.peak > 1) {
      add("at peak",
          peak_,
          "1/s",
          fmt::format("{} × {}", amount(average_, "1/s"), reports::with_prefix(operation_.peak)));
    }
  }

  void add_bandwidth(const std::string& name, std::int64_t bytes, double bandwidth) {
    if (bytes > 0) {
      add(name,
          bandwidth,
          "bps",
          fmt::format("{} × {} × 8 bits, at peak", amount(peak_, "1/s"), size(bytes)));
    }
  }

  void add_storage() {
    if (operation_.stored_bytes == 0) {
      return;
    }
    const double daily = figures_.stored_a_day;
    add("stored a day",
        daily,
        "B",
        fmt::format("{} a day × {}{}",
                    reports::with_prefix(per_day_),
                    size(operation_.stored_bytes),
                    copies_text(operation_.copies)));
    add("stored a month",
        figures_.stored_a_month,
        "B",
        fmt::format("{} × {} days", amount(daily, "B"), kDaysPerMonth));
    if (operation_.kept_for.count() > 0) {
      const double kept = days(operation_.kept_for);
      add("kept",
          figures_.kept,
          "B",
          fmt::format("{} × {} days",
                      amount(daily, "B"),
                      reports::grouped(static_cast<std::uint64_t>(std::llround(kept)))));
    }
  }

  /// The memory of a cache. The usual assumption is that 20% of the data of a day answer most
  /// requests.
  void add_hot_data() {
    const std::int64_t bytes = cached_bytes(operation_);
    if (bytes > 0 && bytes < kFileBytes) {
      add("hot 20%",
          figures_.hot,
          "B",
          fmt::format("{} a day × {} × 20%", reports::with_prefix(per_day_), size(bytes)));
    }
  }

  static std::string size(std::int64_t bytes) { return amount(static_cast<double>(bytes), "B"); }

  const Workload& workload_;
  const std::string& name_;
  const WorkloadOperation& operation_;
  OperationFigures figures_;
  double average_;  // per second
  double peak_;     // per second
  double per_day_;
  std::vector<EstimateLine> lines_;
};

}  // namespace

std::string amount(double value, const std::string& unit) {
  if (unit == "B") {
    return reports::decimal_bytes(value);
  }
  if (unit == "$") {
    return "$" + reports::with_prefix(value);
  }
  return unit == "bps" ? reports::with_prefix(value) + "bps" : reports::with_unit(value, unit);
}

std::vector<EstimateLine> workload_lines(const Workload& workload) {
  std::vector<EstimateLine> lines;
  for (const auto& [name, operation] : workload.operations()) {
    std::ranges::move(OperationLines(workload, name, operation).lines(), std::back_inserter(lines));
  }
  const auto users = static_cast<double>(workload.registered_users());
  const auto of_each = static_cast<double>(workload.bytes_per_user());
  if (users * of_each > 0) {
    lines.push_back(
        {"all users",
         "stored",
         users * of_each,
         "B",
         fmt::format("{} users × {}", reports::with_prefix(users), amount(of_each, "B"))});
  }
  return lines;
}

}  // namespace napkin::planning
