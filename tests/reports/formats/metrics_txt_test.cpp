#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/files/format_registry.h"
#include "sim/base/shell_word.h"
#include "tests/hostile_texts.h"
#include "tests/reports/example_result.h"
#include "tests/source_folder.h"

namespace napkin::reports {
namespace {

std::string metrics(const RunResult& result) {
  return find_output_format("metrics_txt")->render(result).at(0).bytes;
}

struct Sample {
  double value = 0;
  double at = 0;
};

struct Metrics {
  std::map<std::string, std::string> types;             // by family
  std::map<std::string, std::vector<Sample>> series{};  // by name and labels, without the run
};

// A strict reader of the parts of OpenMetrics 1.0 that the file uses.
Metrics read(const std::string& text) {
  static const std::regex kHead("# (TYPE|UNIT|HELP) ([a-z_]+) (.+)");
  static const std::regex kSample(
      R"(([a-z_]+)(\{(?:[a-z]+="(?:[^"\\]|\\["\\n])*",?)*\}) ([0-9.e+-]+) ([0-9.]+))");
  static const std::regex kRun(R"(scenario="(?:[^"\\]|\\.)*",run="[0-9a-f]{16}",)");
  Metrics metrics;
  std::istringstream stream(text);
  std::string family;
  bool is_complete = false;
  for (std::string line; std::getline(stream, line);) {
    EXPECT_FALSE(is_complete) << "text after the end: " << line;
    std::smatch found;
    if (line == "# EOF") {
      is_complete = true;
    } else if (std::regex_match(line, found, kHead)) {
      family = found[2];
      if (found[1] == "TYPE") {
        EXPECT_TRUE(metrics.types.emplace(family, found[3]).second) << family << " comes twice";
      } else if (found[1] == "UNIT") {
        EXPECT_TRUE(family.ends_with("_" + found[3].str())) << line;
      }
    } else if (std::regex_match(line, found, kSample)) {
      EXPECT_TRUE(found[1].str().starts_with(family)) << line << " is in the family " << family;
      std::vector<Sample>& samples =
          metrics.series[found[1].str() + std::regex_replace(found[2].str(), kRun, "")];
      samples.push_back({std::stod(found[3]), std::stod(found[4])});
      EXPECT_TRUE(samples.size() == 1 || samples.back().at > samples[samples.size() - 2].at)
          << line;
    } else {
      ADD_FAILURE() << "not OpenMetrics: " << line;
    }
  }
  EXPECT_TRUE(is_complete);
  return metrics;
}

TEST(MetricsText, CountsRequestsFromTheStartOfTheRun) {
  const Metrics found = read(metrics(example_result()));
  EXPECT_EQ(found.types.at("napkin_requests"), "counter");
  const auto& completed =
      found.series.at("napkin_requests_total{operation=\"send_message\",outcome=\"completed\"}");
  ASSERT_EQ(completed.size(), 60U);
  EXPECT_EQ(completed.front().at, 946684801);  // 2000-01-01 00:00:01 UTC
  EXPECT_EQ(completed.back().value, 50 * 99);
  EXPECT_EQ(found.series.at("napkin_requests_total{operation=\"send_message\",outcome=\"failed\"}")
                .back()
                .value,
            7);
}

TEST(MetricsText, HasCumulativeBucketsOfLatency) {
  const Metrics found = read(metrics(example_result()));
  const auto last = [&found](const std::string& name, const std::string& limit) {
    return found.series
        .at("napkin_latency_seconds_" + name + "{operation=\"send_message\"" + limit + "}")
        .back()
        .value;
  };
  // One request with a latency of 10 ms, 11 ms, ..., 59 ms.
  EXPECT_EQ(last("bucket", ",le=\"0.005\""), 0);
  EXPECT_EQ(last("bucket", ",le=\"0.025\""), 16);
  EXPECT_EQ(last("bucket", ",le=\"0.1\""), 50);
  EXPECT_EQ(last("bucket", ",le=\"+Inf\""), 50);
  EXPECT_EQ(last("count", ""), 50);
  EXPECT_NEAR(last("sum", ""), 1.725, 1e-9);
}

TEST(MetricsText, ShowsTheLoadOfEachResource) {
  const Metrics found = read(metrics(example_result()));
  const std::string labels =
      "{component=\"threads\",instance=\"threads.shard[1].primary\",resource=\"cores\"}";
  EXPECT_EQ(found.series.at("napkin_busy_ratio" + labels).back().value, 0.5);  // 4 of 8 cores
  EXPECT_EQ(found.series.at("napkin_waiting_requests" + labels).back().value, 3);
}

TEST(MetricsText, CarriesAnyText) {
  for (const std::string& text : hostile_texts()) {
    RunResult result = example_result();
    result.operations[0].name = result.components[1].instances[0].address = text;
    read(metrics(result));
  }
}

TEST(MetricsText, IsReadByPrometheus) {
  // .ci/run unpacks promtool to build/tools.
  const std::string path =
      "PATH=\"$PATH\":" + shell_word((source_folder() / "build/tools").string()) + "; ";
  if (std::system((path + "test -x \"$(command -v promtool)\"").c_str()) != 0) {
    GTEST_SKIP() << "\nskipped for lack of promtool";
  }
  std::string pattern = testing::TempDir() + "napkin-metrics-XXXXXX";
  const std::filesystem::path folder = ::mkdtemp(pattern.data());
  std::ofstream(folder / "metrics.txt") << metrics(example_result());
  const std::string command =
      path + "cd " + shell_word(folder.string()) +
      " && promtool tsdb create-blocks-from openmetrics metrics.txt data > log 2>&1";
  EXPECT_EQ(std::system(command.c_str()), 0) << command;
  EXPECT_TRUE(std::filesystem::exists(folder / "data"));
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace napkin::reports
