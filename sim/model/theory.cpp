#include "sim/model/theory.h"

#include <algorithm>
#include <cmath>  // abs
#include <optional>
#include <span>

#include <fmt/format.h>

#include "sim/model/forecast.h"
#include "sim/model/queue.h"
#include "sim/model/traffic.h"

namespace napkin {

namespace {

using Discipline = Profile::Discipline;
using Precision = Profile::Precision;

/// True if the profiles determine the traffic: random arrivals at constant rates, and no calls that
/// depend on the run.
bool is_predictable(const Traffic& traffic) {
  const auto is_steady = [](const ScenarioPlan::Part& part) {
    const Profile& profile = part.plan.profile;
    return std::ranges::all_of(profile.sources, &Profile::Source::is_poisson) &&
           std::ranges::none_of(profile.servers, &Profile::Servers::are_added);
  };
  return traffic.plan().keys.timeline.empty() && traffic.is_finite() &&
         std::ranges::all_of(traffic.plan().parts, is_steady) &&
         std::ranges::none_of(traffic.operations(), [](const Traffic::Operation& operation) {
           return operation.profile->precision == Precision::kLowerBound;
         });
}

bool is_exponential(const Law& law) {
  const double mean = law.mean();
  return law.variance() > 0.999999 * mean * mean && law.variance() < 1.000001 * mean * mean;
}

/// The requests at a component where each one is a single piece of work.
struct Pieces {
  double per_second = 0;
  double seconds_per_second = 0;         // equals the mean number of busy servers
  double square_seconds_per_second = 0;  // sum of the second moments
  bool are_exponential = true;
  bool are_from_users = true;  // no request comes by way of another station
};

/// Nothing if a request does something else, too.
std::optional<Pieces> pieces_of(std::span<const Traffic::Operation> operations) {
  Pieces sum;
  for (const Traffic::Operation& operation : operations) {
    double pieces = 0;
    for (const Profile::Work& work : operation.profile->works) {
      const double rate = operation.requests * work.times;
      const double mean = work.time.mean() / 1e9;
      pieces += work.times;
      sum.per_second += rate;
      sum.seconds_per_second += rate * mean;
      sum.square_seconds_per_second += rate * (work.time.variance() / 1e18 + mean * mean);
      sum.are_exponential = sum.are_exponential && is_exponential(work.time);
    }
    sum.are_from_users =
        sum.are_from_users && operation.requests <= operation.from_sources * (1 + 1e-9);
    if (operation.profile->precision != Precision::kTimes || !operation.profile->calls.empty() ||
        pieces != 1) {
      return std::nullopt;
    }
  }
  return sum;
}

struct Prediction {
  double seconds = 0;
  std::string basis;
};

/// The predicted mean response time at one group of servers; nothing if there is no formula.
std::optional<Prediction> predict(const Profile::Servers& servers, const Pieces& pieces) {
  const double rate = pieces.per_second;
  if (!(rate > 0 && pieces.seconds_per_second > 0)) {
    return std::nullopt;
  }
  const double mean = pieces.seconds_per_second / rate;
  const double variation = pieces.square_seconds_per_second / rate / (mean * mean) - 1;
  if (servers.discipline == Discipline::kShared && servers.each == 1) {
    return Prediction{analysis::shared_queue(rate, mean).response, "M/G/1, processor sharing"};
  }
  if (servers.discipline != Discipline::kFirstComeFirstServed) {
    return std::nullopt;
  }
  const analysis::QueueMeans markov = analysis::markov_queue(rate, mean, servers.each);
  if (pieces.are_exponential && std::abs(variation - 1) < 1e-6) {
    return Prediction{markov.response, fmt::format("M/M/{}", servers.each)};
  }
  if (servers.each == 1) {
    // Rounding can make the variation of a constant time slightly negative.
    const double response = analysis::general_queue(rate, mean, std::max(variation, 0.0)).response;
    return Prediction{response,
                      pieces.are_from_users ? "M/G/1, Pollaczek-Khinchine"
                                            : "approximation, Pollaczek-Khinchine"};
  }
  return Prediction{mean + markov.wait * (1 + variation) / 2, "approximation, Allen-Cunneen"};
}

/// Of the servers that work, not of a disk.
double measured_utilisation(const ComponentResult& component) {
  double sum = 0;
  double count = 0;
  for (const InstanceResult& instance : component.instances) {
    if (!instance.resources.empty()) {
      sum += instance.resources.front().utilisation;
      count += 1;
    }
  }
  return count > 0 ? sum / count : 0;
}

/// Mean time of a request from its arrival at the component to its answer, in nanoseconds.
std::optional<double> measured_time(const ComponentResult& component) {
  double sum = 0;
  double count = 0;
  for (const InstanceResult& instance : component.instances) {
    for (const InstanceOperation& operation : instance.operations) {
      sum += operation.latency.mean() * static_cast<double>(operation.latency.count());
      count += static_cast<double>(operation.latency.count());
    }
  }
  return count > 0 ? std::optional(sum / count) : std::nullopt;
}

}  // namespace

std::vector<TheoryResult> compare_with_theory(const ScenarioPlan& plan, const RunResult& result) {
  const Traffic traffic(plan);
  const std::vector<ForecastLoad> loads = forecast_loads(traffic);
  if (!is_predictable(traffic) ||
      std::ranges::any_of(loads, [](const ForecastLoad& load) { return load.load >= 1; })) {
    return {};  // an overloaded component sends less, so the rates behind it are wrong
  }
  std::vector<TheoryResult> lines;
  for (const ForecastLoad& load : loads) {
    const std::string& name = load.part->name;
    const auto component = std::ranges::find(result.components, name, &ComponentResult::name);
    const bool has_roles = std::ranges::count(loads, load.part, &ForecastLoad::part) > 1;
    // Threads on a shared machine have no constant speed.
    const bool shares_machine = !load.part->machines.empty();
    if (component == result.components.end() || has_roles || shares_machine || load.load <= 0) {
      continue;
    }
    lines.push_back({"utilisation(" + name + ")",
                     load.load,
                     measured_utilisation(*component),
                     "ratio",
                     "rate x work"});
    const std::optional<double> time = measured_time(*component);
    const std::optional<Pieces> pieces = pieces_of(traffic.operations_of(*load.part));
    if (load.servers->instances == 1 && pieces && time) {
      if (const auto prediction = predict(*load.servers, *pieces)) {
        lines.push_back(
            {"mean time at " + name, prediction->seconds * 1e9, *time, "ns", prediction->basis});
      }
    }
  }
  return lines;
}

}  // namespace napkin
