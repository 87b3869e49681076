#include "import/calibration/load_periods.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/table/request_records.h"
#include "sim/table/text_lines.h"

namespace napkin::traced {

namespace {

using Second = LoadPeriods::Second;

/// Nothing if the period is too short. The first fifth is a transition.
std::optional<LoadStep> step_of(const std::vector<Second>& period) {
  constexpr std::size_t kRequestsMin = 100;
  Samples counts;
  Samples latencies;
  double failures = 0;
  double labelled = 0;
  std::map<std::string, double> mix;
  for (std::size_t index = period.size() / 5; index < period.size(); ++index) {
    counts.push_back(period[index].requests);
    latencies = joined(std::move(latencies), period[index].latencies);
    failures += period[index].failures;
    for (const auto& [label, count] : period[index].labels) {
      mix[label] += count;
      labelled += count;
    }
  }
  const double load = mean_of(counts);
  const double requests = load * static_cast<double>(counts.size());
  for (auto& [label, count] : mix) {
    count /= labelled;
  }
  if (counts.size() < 4 || requests < kRequestsMin) {
    return std::nullopt;
  }
  // For random arrivals, the changes from second to second have a median of 0.95 sqrt(load).
  Samples changes;
  for (std::size_t index = 1; index < counts.size(); ++index) {
    changes.push_back(std::abs(counts[index] - counts[index - 1]));
  }
  LoadStep step{.load = round_to_digits(load, 3),
                .is_even = quantile_of(changes, 0.5) < 0.3 * std::sqrt(load),
                .errors = failures / requests,
                .mix = mix};
  // A queue that grows makes later requests wait longer.
  const auto half = latencies.begin() + std::ssize(latencies) / 2;
  const double growth = quantile_of(Samples(half, latencies.end()), 0.5) -
                        quantile_of(Samples(latencies.begin(), half), 0.5);
  const double slope = growth / (1e9 * static_cast<double>(counts.size()) / 2);
  constexpr double kLevel = 0.02;
  step.is_throughput = slope > -kLevel && (slope < kLevel || step.errors < 0.01);
  if (step.is_throughput && slope >= kLevel) {
    step.load = round_to_digits(load / (1 + slope), 3);
  }
  for (const double share : {0.5, 0.9, 0.99}) {
    const double latency = quantile_of(latencies, share);
    if (static_cast<double>(latencies.size()) * (1 - share) >= 5 && latency > 0) {
      step.latencies.push_back({share, latency});
    }
  }
  return step.latencies.empty() && failures == 0 ? std::nullopt : std::optional(step);
}

}  // namespace

/// A period ends where two seconds in a row differ from its mean by more than chance.
std::vector<LoadStep> LoadPeriods::steps(std::vector<std::string>& notes) const {
  constexpr std::int64_t kPauseSeconds = 5;
  std::vector<Second> seconds;
  std::int64_t previous = seconds_.empty() ? 0 : seconds_.begin()->first;
  for (const auto& [time, second] : seconds_) {
    seconds.resize(seconds.size() + static_cast<std::size_t>(std::clamp<std::int64_t>(
                                        time - previous - 1, 0, kPauseSeconds)));
    seconds.push_back(second);
    previous = time;
  }
  std::vector<LoadStep> steps;
  std::vector<Second> period;
  double sum = 0;
  Second left_out;
  double all = 0;
  for (std::size_t index = 1; index < seconds.size();
       ++index) {  // the first and the last are partial
    const double mean =
        period.empty() ? seconds[index].requests : sum / static_cast<double>(period.size());
    const auto differs = [&](std::size_t at) {
      return std::abs(seconds[at].requests - mean) > std::max(0.1 * mean, 2.5 * std::sqrt(mean));
    };
    if (index + 1 == seconds.size() || (differs(index) && differs(index + 1))) {
      if (const std::optional<LoadStep> step = step_of(period)) {
        steps.push_back(*step);
      } else {
        left_out.requests += sum;
        for (const Second& second : period) {
          left_out.failures += second.failures;
        }
      }
      period.clear();
      all += sum;
      sum = 0;
    }
    period.push_back(seconds[index]);
    sum += seconds[index].requests;
  }
  if (left_out.requests > 0.2 * all || left_out.failures > 0.01 * all) {
    notes.push_back(fmt::format("Left out: {} requests while the load changed, of which {} failed.",
                                left_out.requests,
                                left_out.failures));
  }
  // Short periods seem even by chance, so the majority decides.
  const bool is_even =
      2 * static_cast<std::size_t>(std::ranges::count(steps, true, &LoadStep::is_even)) >
      steps.size();
  for (LoadStep& step : steps) {
    step.is_even = is_even;
  }
  return steps;
}

void LoadPeriods::add(const RequestRecord& record) {
  constexpr std::size_t kLabelsMax = 200;
  Second& second = seconds_[record.start / 1'000'000'000];
  ++second.requests;
  if (record.has_failed || record.is_dropped) {
    ++second.failures;
  } else if (record.duration) {
    second.latencies.push_back(static_cast<double>(*record.duration));
  }
  if (!record.target.empty() && second.labels.size() < kLabelsMax) {
    std::string label = record.method.empty()
                            ? std::string(record.target)
                            : fmt::format("{} {}", record.method, route_of(record.target));
    require_utf8(label, record.line);
    ++second.labels[std::move(label)];
  }
}

}  // namespace napkin::traced
