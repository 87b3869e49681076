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

/// Smaller loads of other resources are left out, because every host has a network card.
constexpr double kWorthALine = 0.01;

std::string limit_text(const ResourceForecast& load, double users_per_second) {
  return fmt::format("{} is full at {}, {} times this load",
                     load.name,
                     amount(reports::two_digits(users_per_second / load.load), "1/s"),
                     reports::with_prefix(reports::two_digits(1 / load.load)));
}

/// Empty for a line between regions. The names of components and of resources may contain dots.
std::string owner_of_resource(const ScenarioPlan& plan, const std::string& address) {
  std::string owner;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (part.name.size() > owner.size() && address.starts_with(part.name + ".")) {
      owner = part.name;
    }
  }
  return owner;
}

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

std::vector<EstimateLine> load_lines(const std::vector<ForecastLoad>& loads) {
  std::vector<EstimateLine> lines;
  for (const ForecastLoad& load : loads) {
    if (load.load <= 0) {
      continue;
    }
    const double work_ns = 1e9 * load.work_seconds_per_second / load.requests_per_second;
    const std::string work =
        fmt::format("{} × {}", amount(load.requests_per_second, "1/s"), reports::duration(work_ns));
    const double cores = load.work_seconds_per_second / load.load;
    lines.push_back({load.name(),
                     "busy",
                     load.load,
                     "ratio",
                     fmt::format("{} / {} cores", work, reports::with_prefix(cores)),
                     load.part->name,
                     load.in_order ? "log" : "cores"});
    if (!load.in_order) {  // else more cores do not help
      lines.push_back({load.name(),
                       "cores needed",
                       std::ceil(load.work_seconds_per_second / kAdvisedUse - 1e-9),
                       "",
                       fmt::format("{} / {}", work, reports::percent(kAdvisedUse)),
                       load.part->name,
                       "cores"});
    }
  }
  return lines;
}

std::vector<EstimateLine> resource_lines(const ScenarioPlan& plan,
                                         const std::vector<ResourceForecast>& resources) {
  std::vector<EstimateLine> lines;
  for (const ResourceForecast& one : resources) {
    if (one.load >= kWorthALine) {
      const std::string owner = owner_of_resource(plan, one.name);
      lines.push_back({one.name,
                       "busy",
                       one.load,
                       "ratio",
                       fmt::format("{} × {} / {}",
                                   amount(one.requests_per_second, "1/s"),
                                   reports::duration(one.hold_ns),
                                   reports::with_prefix(one.capacity)),
                       owner,
                       owner.empty() ? "" : one.name.substr(owner.size() + 1)});
    }
  }
  return lines;
}

std::string first_limit(const Traffic& traffic,
                        const std::vector<ForecastLoad>& cores,
                        const std::vector<ResourceForecast>& others) {
  std::vector<ResourceForecast> loads = others;
  std::erase_if(loads, [](const ResourceForecast& one) { return one.load < kWorthALine; });
  for (const ForecastLoad& one : cores) {
    if (one.load > 0) {
      loads.push_back({.name = one.name(), .load = one.load});
    }
  }
  std::ranges::sort(
      loads, {}, [](const ResourceForecast& one) { return std::pair(-one.load, one.name); });
  if (loads.empty()) {
    return "";
  }
  double rate = 0;
  for (const Traffic::Source& source : traffic.sources()) {
    rate += source.per_second;
  }
  return limit_text(loads.front(), rate) +
         (loads.size() > 1 ? ". Then " + limit_text(loads[1], rate) + "." : ".");
}

std::string missing_load(const Traffic& traffic) {
  std::vector<std::string> closed;
  std::vector<std::string> changing;
  for (const Traffic::Source& source : traffic.sources()) {
    if (source.per_second <= 0) {
      const std::optional<LoadShape>& load = source.part->plan.profile.load;
      add_once(load && !load->is_closed ? changing : closed, source.part->name);
    }
  }
  std::string text;
  if (!closed.empty()) {
    text = fmt::format(
        "The load of {} is not included: these users wait for replies before they send more. ",
        fmt::join(closed, ", "));
  }
  if (!changing.empty()) {
    text += fmt::format(
        "The load of {} is not included: it has no constant rate. napkin plan runs its peak. ",
        fmt::join(changing, ", "));
  }
  if (!traffic.is_finite()) {
    text += "A loop of calls multiplies requests; the components that get them are left out. ";
  }
  const bool is_lower_bound = std::ranges::any_of(traffic.operations(), [](const auto& operation) {
    return operation.requests > 0 &&
           operation.profile->precision == Profile::Precision::kLowerBound;
  });
  return text + (is_lower_bound
                     ? "Some loads are lower bounds: misses, retries and similar calls are known "
                       "only after a run (--run)."
                     : "");
}

}  // namespace napkin::planning
