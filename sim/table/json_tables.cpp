#include "sim/table/json_tables.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/base/text.h"
#include "sim/table/prometheus_series.h"
#include "sim/table/table_mistake.h"
#include "sim/table/text_lines.h"

namespace napkin {
namespace {

constexpr std::size_t kSeriesMax = 200;
constexpr std::size_t kSeriesBytesMax = std::size_t{16} << 20U;

class SeriesTable {
 public:
  void add_series(std::string name) {
    if (names_.size() == kSeriesMax) {
      throw TableMistake{.message = "the file has more than 200 series",
                         .hint = "sum them in the query"};
    }
    std::erase_if(name, [](char letter) { return letter == '"' || letter == '\n'; });
    names_.push_back(name.empty() ? "value" : std::move(name));
  }

  void add_point(const JsonValue& time, const JsonValue& value) {
    constexpr std::size_t kPunctuation = 6;
    bytes_ += time.text.size() + value.text.size() + kPunctuation;
    if (bytes_ > kSeriesBytesMax) {
      throw TableMistake{.message = "the JSON file is too large",
                         .hint = "at most 16MiB of samples"};
    }
    rows_[time.text][names_.size() - 1] = value.text;
  }

  [[nodiscard]] bool empty() const { return rows_.empty(); }

  [[nodiscard]] std::string csv() const {
    std::string text = "timestamp";
    for (const std::string& name : names_) {
      text += ",\"" + name + "\"";
    }
    for (const auto& [time, values] : rows_) {
      text += "\n" + time;
      for (std::size_t index = 0; index < names_.size(); ++index) {
        const auto value = values.find(index);
        text += "," + (value == values.end() ? "" : value->second);
      }
    }
    return text;
  }

 private:
  std::size_t bytes_ = 0;
  std::vector<std::string> names_;
  std::map<std::string, std::map<std::size_t, std::string>> rows_;  // by time and series
};

void add_prometheus(const PrometheusSeries& series, SeriesTable& table) {
  std::string name;
  for (const auto& [label, value] : series.labels) {
    name.append(name.empty() ? "{" : ",").append(label).append(":").append(value);
  }
  table.add_series(name.empty() ? "" : name + "}");
  for (const PrometheusSeries::Sample& sample : series.samples) {
    table.add_point(sample.time, sample.value);
  }
}

void add_metric_data(const JsonValue& series, SeriesTable& table) {
  const std::vector<JsonValue>& times = series["Timestamps"].members;
  const std::vector<JsonValue>& values = series["Values"].members;
  if (values.size() < times.size()) {
    throw TableMistake{.message = "a series has fewer values than times"};
  }
  table.add_series(series["Label"].text);
  for (std::size_t index = 0; index < times.size(); ++index) {
    table.add_point(times[index], values[index]);
  }
}

void add_statistics(const std::vector<JsonValue>& points, SeriesTable& table) {
  for (const char* statistic : {"Sum", "SampleCount", "Average", "Maximum", "Minimum"}) {
    if (!points.empty() && points.front().find(statistic) != nullptr) {
      const bool is_rate = points.front()["Unit"].text == "Count/Second";
      table.add_series(std::string(statistic) + (is_rate ? " (/s)" : ""));
      for (const JsonValue& point : points) {
        table.add_point(point["Timestamp"], point[statistic]);
      }
    }
  }
}

}  // namespace

bool is_json(std::istream& input) {
  TextLines lines(input);
  for (std::string line; lines.next(line);) {
    if (const std::string_view text = trimmed(line); !text.empty()) {
      const std::string_view rest = trimmed(text.substr(1));
      return (text.starts_with('{') || text.starts_with('[')) &&
             (rest.empty() || rest.starts_with('"') || rest.starts_with('{'));
    }
  }
  return false;
}

std::string series_as_csv(std::istream& input, std::string& warning) {
  SeriesTable table;
  const auto take = [&](const JsonValue& object, std::string_view list) {
    if (const std::string error = prometheus_error(object); !error.empty()) {
      throw TableMistake{.message = object.find("errorType") != nullptr
                                        ? error
                                        : "the query of this file has failed"};
    }
    warning += prometheus_warning(object);
    if (const PrometheusSeries series = prometheus_series(object); series.is_range) {
      add_prometheus(series, table);
    } else if (list == "MetricDataResults") {
      add_metric_data(object, table);
    }
    add_statistics(object["Datapoints"].members, table);
    return list != "Datapoints";
  };
  if (const std::optional<std::uint32_t> cut = read_json(input, "a file of rates", take)) {
    throw TableMistake{*cut, 1, "the JSON ends within a document"};
  }
  if (table.empty()) {
    throw TableMistake{.message = "the JSON has no series over time",
                       .hint = "expected a range query of Prometheus, or metrics of CloudWatch"};
  }
  return table.csv();
}

}  // namespace napkin
