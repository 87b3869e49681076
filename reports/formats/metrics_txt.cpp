#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "reports/files/epoch.h"
#include "reports/files/format_registry.h"
#include "reports/files/run_identity.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/stats/operation_windows.h"

// OpenMetrics 1.0 text: counters and histograms are cumulative, each family is in one piece, and
// the timestamps of a series increase. Prometheus and Grafana can show it:
// promtool tsdb create-blocks-from openmetrics metrics.txt data/
namespace napkin::reports {

namespace {

/// The limits that every run has: 1, 2.5 and 5 times each power of ten from 100 us to 10 s.
constexpr std::int64_t kLimits[] = {100'000,
                                    250'000,
                                    500'000,
                                    1'000'000,
                                    2'500'000,
                                    5'000'000,
                                    10'000'000,
                                    25'000'000,
                                    50'000'000,
                                    100'000'000,
                                    250'000'000,
                                    500'000'000,
                                    1'000'000'000,
                                    2'500'000'000,
                                    5'000'000'000,
                                    10'000'000'000};

/// The finer limits within a power of ten. Each is at most 8% above the one before, which bounds
/// the error of `histogram_quantile`.
constexpr std::int64_t kFineSteps[] = {100, 107, 115, 123, 130, 140, 150, 160, 170, 180, 190, 200,
                                       215, 230, 240, 250, 270, 290, 310, 330, 350, 375, 400, 430,
                                       464, 500, 540, 580, 620, 660, 700, 750, 800, 860, 927};

/// Adds the fine limits around the latencies from the median of each window upwards. All operations
/// have the same limits, so that a query can add their buckets.
std::set<std::int64_t> bucket_limits(const RunResult& result) {
  constexpr std::int64_t kPowerMax = 1'000'000'000'000'000;
  std::vector<std::int64_t> fine;
  for (std::int64_t power = 1; power <= kPowerMax; power *= 10) {
    std::ranges::transform(
        kFineSteps, std::back_inserter(fine), [power](std::int64_t step) { return step * power; });
  }
  std::set<std::int64_t> limits(std::begin(kLimits), std::end(kLimits));
  const auto surround = [&](std::int64_t value) {
    const auto above = std::lower_bound(fine.begin() + 1, fine.end() - 1, value);
    limits.insert({*(above - 1), *above});
  };
  for (const OperationResult& operation : result.operations) {
    for (std::size_t index = 0; index < operation.latencies.size(); ++index) {
      const Histogram& window = operation.latencies.at(index);
      const std::int64_t median = window.value_at_quantile(0.5);
      window.for_each_bucket([&](const Histogram::Bucket& bucket) {
        if (bucket.highest >= median) {
          surround(bucket.lowest);
        }
      });
    }
  }
  return limits;
}

/// A count of one run of the system: the mean over the replications.
std::string per_replication(std::int64_t sum, const RunResult& result) {
  return sum % result.replications == 0 ? fmt::format("{}", sum / result.replications)
                                        : shortest(static_cast<double>(sum) / result.replications);
}

std::string seconds(std::int64_t nanoseconds) {
  return exact_decimal(nanoseconds, kSecondDigits);
}

/// `name="value"`
std::string label(std::string_view name, std::string_view value) {
  std::string text = std::string(name) + "=\"";
  for (const char character : printable(value)) {
    text += character == '"' || character == '\\' ? std::string{'\\', character}
                                                  : std::string(1, character);
  }
  return text + "\"";
}

std::string run_labels(const RunResult& result) {
  return label("scenario", result.scenario.name) + "," + label("run", run_identity(result));
}

std::string family(std::string_view name,
                   std::string_view type,
                   std::string_view unit,
                   std::string_view help) {
  std::string text = fmt::format("# TYPE {} {}\n", name, type);
  text += unit.empty() ? "" : fmt::format("# UNIT {} {}\n", name, unit);
  return text + fmt::format("# HELP {} {}\n", name, help);
}

std::string sample(std::string_view name,
                   std::string_view labels,
                   std::string_view value,
                   std::chrono::nanoseconds at) {
  return fmt::format("{}{{{}}} {} {}\n", name, labels, value, seconds((kEpoch + at).count()));
}

std::string requests(const RunResult& result) {
  std::string text = family("napkin_requests", "counter", "", "Finished requests of users.");
  for (const OperationResult& operation : result.operations) {
    const auto windows = operation_windows(operation, result.duration, result.replications);
    for (const bool is_failed : {false, true}) {
      const std::string labels = run_labels(result) + "," + label("operation", operation.name) +
                                 "," + label("outcome", is_failed ? "failed" : "completed");
      std::int64_t total = 0;
      for (const OperationWindow& window : windows) {
        total += is_failed ? window.failed : window.completed;
        text +=
            sample("napkin_requests_total", labels, per_replication(total, result), window.until);
      }
    }
  }
  return text;
}

std::chrono::nanoseconds end_of(const Windows& windows,
                                std::size_t index,
                                std::chrono::nanoseconds duration) {
  const std::chrono::nanoseconds begin = windows.begin_of(index);
  return std::min(begin + windows.width(), std::max(duration, begin));
}

std::string latencies(const OperationResult& operation,
                      const std::set<std::int64_t>& limits,
                      const RunResult& result) {
  const std::string labels = run_labels(result) + "," + label("operation", operation.name);
  const HistogramSeries& series = operation.latencies;
  std::string text;
  std::map<std::int64_t, std::int64_t> within;  // by limit, the requests of all windows so far
  std::int64_t count = 0;
  Int128 sum = 0;
  for (std::size_t index = 0; index < series.size(); ++index) {
    const Histogram& window = series.at(index);
    count += window.count();
    sum += window.sum();
    const auto at = end_of(series.windows(), index, result.duration);
    const auto add = [&](std::string_view name, const std::string& value) {
      text += sample(fmt::format("napkin_latency_seconds_{}", name), labels, value, at);
    };
    for (const std::int64_t limit : limits) {
      text += sample(
          "napkin_latency_seconds_bucket",
          fmt::format(
              "{},le=\"{}{}\"", labels, seconds(limit), limit % 1'000'000'000 == 0 ? ".0" : ""),
          per_replication(within[limit] += window.count_at_or_below(limit), result),
          at);
    }
    text += sample("napkin_latency_seconds_bucket",
                   labels + ",le=\"+Inf\"",
                   per_replication(count, result),
                   at);
    add("count", per_replication(count, result));
    add("sum", seconds(static_cast<std::int64_t>(sum / result.replications)));
  }
  return text;
}

/// True if the instance has not joined yet, or has left. Null is an instance without a record.
bool is_absent_at(std::chrono::nanoseconds time,
                  const Replay::Instance* instance,
                  const Replay& replay) {
  if (instance == nullptr) {
    return false;
  }
  const auto next =
      std::ranges::upper_bound(instance->conditions, time, {}, [&replay](const auto& change) {
        return replay.times[change.first];
      });
  return next == instance->conditions.begin() ||
         std::prev(next)->second == Replay::Condition::kAbsent;
}

/// The averages over time of one level of all resources, divided by their capacity if `is_share`.
void add_levels(std::string& text,
                const RunResult& result,
                std::string_view name,
                const GaugeSeries ResourceResult::* level,
                bool is_share) {
  const std::string run = run_labels(result);
  std::map<std::string_view, const Replay::Instance*> recorded;
  for (const Replay::Part& part : result.replay.parts) {
    for (const Replay::Instance& instance : part.instances) {
      recorded[instance.address] = &instance;
    }
  }
  const auto add = [&](const std::string& labels,
                       const ResourceResult& resource,
                       const Replay::Instance* instance) {
    const GaugeSeries& series = resource.*level;
    const double unit = is_share ? static_cast<double>(resource.capacity) : 1;
    for (std::size_t index = 0; index < series.size() && unit > 0; ++index) {
      const auto at = end_of(series.windows(), index, result.duration);
      if (series.average(index) > 0 || !is_absent_at(at, instance, result.replay)) {
        text += sample(name, labels, shortest(series.average(index) / unit), at);
      }
    }
  };
  for (const ComponentResult& component : result.components) {
    for (const InstanceResult& instance : component.instances) {
      for (const ResourceResult& resource : instance.resources) {
        add(fmt::format("{},{},{},{}",
                        run,
                        label("component", component.name),
                        label("instance", instance.address),
                        label("resource", resource.name)),
            resource,
            recorded[instance.address]);
      }
    }
  }
}

std::vector<OutputFile> render_metrics_txt(const RunResult& result) {
  std::string text = requests(result);
  text += family("napkin_latency_seconds",
                 "histogram",
                 "seconds",
                 "Latency of completed requests, as their users see it.");
  const std::set<std::int64_t> limits = bucket_limits(result);
  for (const OperationResult& operation : result.operations) {
    text += latencies(operation, limits, result);
  }
  text += family("napkin_busy_ratio", "gauge", "ratio", "Busy share of a resource.");
  add_levels(text, result, "napkin_busy_ratio", &ResourceResult::busy, true);
  text +=
      family("napkin_waiting_requests", "gauge", "requests", "Requests waiting for a resource.");
  add_levels(text, result, "napkin_waiting_requests", &ResourceResult::queue, false);
  text += "# EOF\n";
  std::vector<OutputFile> files;
  files.push_back({"metrics.txt", std::move(text)});  // an initialiser list would copy it
  return files;
}

const FormatRegistration registration(
    {"metrics_txt",
     "metrics.txt",
     "rates, latency and load over time in OpenMetrics, for Prometheus and Grafana",
     render_metrics_txt});

}  // namespace

}  // namespace napkin::reports
