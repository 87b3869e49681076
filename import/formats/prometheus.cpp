#include "import/formats/prometheus.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "import/formats/input_file.h"
#include "sim/base/text.h"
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
        if (!samples.empty()) {
          metrics.push_back(metric_of(read, samples));
        }
        if (!samples.empty() && metrics.back().name.ends_with("_total")) {
          metrics.back().value = increase_of(samples);
          counted = {std::min(counted.from, samples.front().time),
                     std::max(counted.to, samples.back().time)};
        }
        return true;
      });
  const std::string query = fmt::format(
      "save a range query with start={:.0f} and end={:.0f}", window.from - 1, window.to + 1);
  if (metrics.empty()) {
    refuse_at({file},
              series == 0 ? "the answer has no series" : "no sample is from the time of the traces",
              query);
  }
  for (Metric& metric : metrics) {
    if (metric.name.ends_with("_total") && counted.to <= counted.from) {
      refuse_at({file}, "a counter needs two samples from the time of the traces", query);
    }
    metric.value /= metric.name.ends_with("_total") ? counted.to - counted.from : 1;
  }
  return metrics;
}

}  // namespace napkin::traced
