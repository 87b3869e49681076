#include "import/formats/prometheus.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "import/formats/input_file.h"
#include "sim/base/text.h"
#include "sim/random/math.h"
#include "sim/table/json_stream.h"
#include "sim/table/prometheus_series.h"
#include "sim/table/table_mistake.h"
#include "sim/table/text_lines.h"

namespace napkin::traced {

namespace {

/// Prometheus itself takes a sample as current for this time.
constexpr double kLookBackSeconds = 300;

struct Sample {
  double time = 0;
  double value = 0;
};

/// The samples within the window, and the nearest one on each side.
std::vector<Sample> samples_near(const PrometheusSeries& series, TimeWindow window) {
  std::vector<Sample> samples;
  for (const PrometheusSeries::Sample& written : series.samples) {
    const std::optional<double> time = written.time.number();
    const std::optional<double> value = written.value.number();
    if (!time || !value) {
      continue;
    }
    const Sample sample{*time, *value};
    if (sample.time <= window.from) {
      samples.clear();
    }
    if (sample.time >= window.from - kLookBackSeconds &&
        sample.time <= window.to + kLookBackSeconds &&
        (samples.empty() || samples.back().time < window.to)) {
      samples.push_back(sample);
    }
  }
  return samples;
}

/// A counter starts again at 0 when its process does.
double increase_of(const std::vector<Sample>& samples) {
  double increase = 0;
  for (std::size_t index = 1; index < samples.size(); ++index) {
    const double step = samples[index].value - samples[index - 1].value;
    increase += step < 0 ? samples[index].value : step;
  }
  return increase;
}

bool is_counter(const Metric& metric) {
  return metric.name.ends_with("_total") || metric.name.ends_with("seconds_count");
}

std::vector<std::pair<double, double>> totals_of(const PrometheusSeries& series) {
  const std::vector<Sample> all = samples_near(series, {-HUGE_VAL, HUGE_VAL});
  std::vector<std::pair<double, double>> totals;
  for (std::size_t index = 0; index < all.size(); ++index) {
    if (index == 0 || all[index].time > totals.back().first) {
      totals.emplace_back(
          all[index].time,
          index == 0 ? 0 : totals.back().second + increase_of({all[index - 1], all[index]}));
    }
  }
  return totals;
}

double total_until(const std::vector<Metric>& counters, double time) {
  double sum = 0;
  for (const Metric& counter : counters) {
    const auto next =
        std::ranges::lower_bound(counter.totals, time, {}, &std::pair<double, double>::first);
    if (next != counter.totals.begin()) {
      const auto [since, total] = *(next - 1);
      sum += next == counter.totals.end()
                 ? total
                 : total + (next->second - total) * (time - since) / (next->first - since);
    }
  }
  return sum;
}

Metric metric_of(const PrometheusSeries& series, const std::vector<Sample>& samples) {
  const auto name = series.labels.find("__name__");
  Metric metric{.name = name == series.labels.end() ? "" : name->second, .labels = series.labels};
  for (const Sample& sample : samples) {
    metric.value += sample.value / static_cast<double>(samples.size());
  }
  return metric;
}

}  // namespace

bool is_prometheus_answer(const std::filesystem::path& file) {
  std::ifstream input = open_input(file);
  std::string start;
  try {
    TextLines(input).next_block(start);
  } catch (const TableMistake& mistake) {
    refuse_at({file}, mistake.message, "expected YAML or JSON");
  }
  return start.find("\"resultType\"") != start.npos || start.find("\"errorType\"") != start.npos ||
         start.find("\"__name__\"") != start.npos;
}

std::vector<Metric> read_metrics(const std::filesystem::path& file,
                                 TimeWindow window,
                                 std::vector<std::string>& notes) {
  std::vector<Metric> metrics;
  std::size_t series = 0;
  bool is_near = false;
  TimeWindow counted{window.to + kLookBackSeconds, 0};  // by all counters
  read_json_file(
      file, "an answer of Prometheus", [&](const JsonValue& object, std::string_view list) {
        if (const std::string error = prometheus_error(object); !error.empty()) {
          refuse_at({file}, error);
        }
        if (const std::string warning = prometheus_warning(object); !warning.empty()) {
          notes.push_back(fmt::format("{}: {}.", file.filename().string(), warning));
        }
        series += list == "result" ? 1U : 0U;
        const PrometheusSeries read = prometheus_series(object);
        const std::vector<Sample> samples = samples_near(read, window);
        Metric metric = metric_of(read, samples);
        is_near = is_near || !samples.empty();
        if (is_counter(metric)) {
          metric.totals = totals_of(read);
          metric.value = increase_of(samples);
          counted = samples.size() < 2 ? counted
                                       : TimeWindow{std::min(counted.from, samples.front().time),
                                                    std::max(counted.to, samples.back().time)};
        }
        if (!samples.empty() || !metric.totals.empty()) {
          metrics.push_back(std::move(metric));
        }
        return true;
      });
  const std::string query = fmt::format(
      "save a range query with start={:.0f} and end={:.0f}", window.from - 1, window.to + 1);
  if (!is_near) {
    refuse_at({file},
              series == 0 ? "the answer has no series" : "no sample is from the time of the traces",
              query);
  }
  for (Metric& metric : metrics) {
    if (is_counter(metric) && counted.to <= counted.from) {
      refuse_at({file}, "a counter needs two samples from the time of the traces", query);
    }
    metric.value /= is_counter(metric) ? counted.to - counted.from : 1;
  }
  return metrics;
}

std::vector<CpuPoint> cpu_points_of(const std::vector<Metric>& requests,
                                    const std::vector<Metric>& cpus) {
  constexpr double kSimilar = 0.2;      // the distance of logarithms
  constexpr double kRequestsMin = 300;  // of a period, so that chance hardly changes its load
  const auto traced = std::ranges::find_if(
      cpus, [](const Metric& one) { return one.value > 0 && one.totals.size() > 2; });
  if (traced == cpus.end()) {
    return {};
  }
  const auto& times = traced->totals;
  const double step = std::min(times[1].first - times[0].first, times[2].first - times[1].first);
  std::map<long, CpuPoint> sums;  // the weight has the seconds
  double since = times.front().first;
  for (std::size_t index = 1; index < times.size(); ++index) {
    const double until = times[index].first;
    const double count = total_until(requests, until) - total_until(requests, since);
    const bool is_covered =
        until - times[index - 1].first < 3 * step &&
        total_until(requests, until) > total_until(requests, times[index - 1].first) &&
        std::ranges::all_of(cpus, [&](const Metric& one) {
          // With other replicas than the traced ones, each has another share of the load.
          return !one.totals.empty() &&
                 (one.value > 0
                      ? one.totals.front().first <= since && one.totals.back().first >= until
                      : one.totals.front().first > until || one.totals.back().first < since);
        });
    if (is_covered && count >= kRequestsMin) {
      CpuPoint& sum = sums.try_emplace(std::lround(math::log(count / (until - since)) / kSimilar),
                                       CpuPoint{.weight = 0})
                          .first->second;
      sum = {sum.load + count,
             sum.busy + total_until(cpus, until) - total_until(cpus, since),
             false,
             sum.weight + until - since};
    }
    since = !is_covered || count >= kRequestsMin ? until : since;
  }
  std::vector<CpuPoint> points;
  for (const auto& [level, sum] : sums) {
    if (sum.busy > 0) {
      points.push_back(
          {sum.load / sum.weight, sum.busy / sum.weight, false, sum.load / kRequestsMin});
    }
  }
  return points;
}

}  // namespace napkin::traced
