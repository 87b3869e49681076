#include "import/calibration/calibration.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "import/formats/input_file.h"
#include "planning/load_parameter.h"
#include "sim/base/ranges.h"
#include "sim/random/math.h"
#include "sim/scenario/input_basis.h"

namespace napkin::traced {

namespace {

constexpr std::size_t kFittedRangesMax = 6;
constexpr std::size_t kLoadStepsMax = 40;

/// A wide range has a geometric grid.
Quantity value_at(const ValueRange& range, int position) {
  const double low = range.lowest.value;
  const double high = range.highest.value;
  if (position == 0 || position == kGridSteps) {
    return position == 0 ? range.lowest : range.highest;
  }
  const double share = static_cast<double>(position) / kGridSteps;
  const double value = round_to_digits(
      low > 0 && high > 3 * low ? low * math::pow(high / low, share) : low + share * (high - low),
      3);
  // Whole ends may belong to a number of instances.
  const bool are_whole = range.lowest.kind == QuantityKind::kNumber && low == std::floor(low) &&
                         high == std::floor(high);
  return make_quantity(range.lowest.kind,
                       std::clamp(are_whole ? std::round(value) : value, low, high));
}

/// Without the last digits that a share gets as a percentage: 32.8%, not 32.800000000000004%.
std::string fitted_value_text(const Quantity& value) {
  return value.kind == QuantityKind::kRatio
             ? fmt::format("{}%", round_to_digits(100 * value.value, 9))
             : format_quantity(value);
}

int start_of(const ValueRange& range) {
  int position = 0;
  while (position < kGridSteps && value_at(range, position).value < range.middle().value) {
    ++position;
  }
  return position;
}

/// Runs the scenario at the load of a step.
class StepRunner {
 public:
  explicit StepRunner(const CalibrationOptions& options)
      : options_(options), runner_(options.runner), written_(load({})) {
    Diagnostics diagnostics;
    parameter_ = LoadParameter::find(written_.plan, "load", diagnostics);
    if (parameter_) {
      static_cast<void>(parameter_->read("1/s", diagnostics));  // the measured loads are rates
    }
    diagnostics.throw_if_any();
    for (const ValueRange& range : written_.tree.ranges) {
      const bool is_load =
          range.path == "params.load" || range.path.find(".arrivals.") != std::string::npos;
      if (!is_load && range.node.mark().origin() == Origin::kFile) {
        ranges_.push_back(range);
      }
    }
  }

  [[nodiscard]] const std::vector<ValueRange>& ranges() const { return ranges_; }

  /// The parameter that `init` writes for CPU times from a low utilisation.
  [[nodiscard]] bool is_cpu_saving(const ValueRange& range) const {
    return range.path == "params.cpu_saving" && !low_load_cpus(written_.plan.root).empty();
  }

  /// The saving of CPU time is 0 at the load of the scenario, where the time was measured. It grows
  /// evenly to its fitted value at the load `highest`, and no further.
  std::vector<double> predict(const GridPoint& point, const LoadStep& step, double highest) {
    const double measured = parameter_->value();
    const double grown = highest > measured
                             ? std::clamp((step.load - measured) / (highest - measured), 0.0, 1.0)
                             : 1;
    std::vector<std::string> settings = parameter_->settings(step.load);
    for (std::size_t index = 0; index < point.size(); ++index) {
      Quantity value = value_at(ranges_[index], point[index]);
      if (is_cpu_saving(ranges_[index])) {
        value = make_quantity(value.kind, std::round(200 * grown * value.value) / 200);
      }
      settings.push_back(ranges_[index].path + "=" + fitted_value_text(value));
    }
    const bool is_even = options_.is_even.value_or(step.is_even.value_or(false));
    const auto [found, is_new] = known_.try_emplace({settings, is_even});
    if (is_new) {
      found->second = latencies_at(settings, step.load, is_even);
    }
    return collected(step.latencies, [&all = found->second](const MeasuredLatency& one) {
      return all.at(one.share);
    });
  }

 private:
  [[nodiscard]] CompiledScenario load(const std::vector<std::string>& settings) const {
    LoadRequest request = options_.scenario;
    request.settings = joined(std::move(request.settings), settings);
    return runner_.load(request);
  }

  /// By share, as in MeasuredLatency. A run has the length of the scenario, but at most 20,000
  /// requests. The latencies are those of successful requests.
  std::map<double, double> latencies_at(std::vector<std::string> settings,
                                        double rate,
                                        bool is_even) const {
    constexpr double kRequestsMax = 20'000;
    constexpr double kFailedLatency = 1e12;
    const Node components = is_even ? load(settings).plan.root.at("components") : Node();
    for (const NodeEntry& component : components.entries()) {
      if (const Node poisson = component.value.at("arrivals").at("poisson")) {
        const Node times = component.value.at("arrivals").at("times");
        const std::string path = "components." + component.key + ".arrivals";
        settings.push_back(path + "=none");  // the next map would be merged with the written one
        settings.push_back(fmt::format(
            "{}={{constant: {}, times: {}}}", path, poisson.text(), times ? times.text() : "1"));
      }
    }
    CompiledScenario scenario =
        load(joined(std::move(settings), {"timeline=[]", "expect=[]", "claims=[]"}));
    RunKeys& run = scenario.plan.keys.run;
    run.trace = false;
    run.duration = std::min(
        run.duration,
        run.warm_up.length +
            Duration(static_cast<std::int64_t>(1e9 * std::clamp(kRequestsMax / rate, 5.0, 1e8))));
    const RunResult result = runner_.run(scenario, 0);
    if (!result.complete || !runner_.go_on()) {
      throw CalibrationStopped{result.incomplete_reason};
    }
    Histogram all;
    for (const OperationResult& operation : result.operations) {
      if (is_of_users(scenario.plan, operation.name)) {
        all.merge(operation.latency);
      }
    }
    std::map<double, double> latencies;
    for (const double share : {0.0, 0.5, 0.9, 0.95, 0.99}) {
      latencies[share] =
          all.empty() ? kFailedLatency
                      : std::max(1.0,
                                 share == 0 ? all.mean()
                                            : static_cast<double>(all.value_at_quantile(share)));
    }
    return latencies;
  }

  /// Other operations of a result are deliveries of messages and the like.
  static bool is_of_users(const ScenarioPlan& plan, const std::string& operation) {
    return std::ranges::any_of(plan.parts, [&operation](const ScenarioPlan::Part& part) {
      return part.node.at("arrivals") && find_in(part.plan.profile.measured, operation) != nullptr;
    });
  }

  const CalibrationOptions& options_;
  planning::Runner runner_;
  CompiledScenario written_;
  std::optional<LoadParameter> parameter_;
  std::vector<ValueRange> ranges_;
  std::map<std::pair<std::vector<std::string>, bool>, std::map<double, double>> known_;
};

std::vector<LoadStep> read_steps(const CalibrationOptions& options) {
  std::vector<LoadStep> steps;
  for (const std::string& file : options.measured) {
    steps = joined(std::move(steps), read_load_test(file));
  }
  std::ranges::sort(steps, {}, [](const LoadStep& step) {
    return std::pair(step.load, step.latencies.front().nanoseconds);
  });
  if (steps.size() > kLoadStepsMax) {
    refuse_at(
        {options.measured.front()},
        fmt::format("expected at most {} steps of load, found {}", kLoadStepsMax, steps.size()));
  }
  if (options.fitted_max && steps.front().load > *options.fitted_max) {
    refuse_at({options.measured.front()},
              "all loads are above --fit-up-to",
              "the lowest one is " + format_quantity(QuantityKind::kRate, steps.front().load));
  }
  return steps;
}

FittedRange fitted_range(const ValueRange& range,
                         const Fit& fit,
                         std::size_t index,
                         bool keeps_highest) {
  const Quantity best = value_at(range, fit.best[index]);
  const Quantity lowest = value_at(range, fit.lowest[index]);
  const Quantity highest = keeps_highest ? range.highest : value_at(range, fit.highest[index]);
  return {.range = range,
          .text = lowest.value == highest.value ? fitted_value_text(best)
                                                : fmt::format("{} ({} to {})",
                                                              fitted_value_text(best),
                                                              fitted_value_text(lowest),
                                                              fitted_value_text(highest)),
          .is_at_end = best.value == range.lowest.value || best.value == range.highest.value,
          .is_open = fit.lowest[index] == 0 && fit.highest[index] == kGridSteps};
}

}  // namespace

Calibration calibrate(const CalibrationOptions& options) {
  StepRunner runner(options);
  const std::vector<ValueRange>& ranges = runner.ranges();
  if (ranges.empty() || ranges.size() > kFittedRangesMax) {
    refuse_at({options.scenario.file},
              fmt::format("expected 1 to {} ranges to fit in this file, found {}",
                          kFittedRangesMax,
                          ranges.size()),
              "write each uncertain value as a range, such as work: 2ms to 5ms");
  }
  const std::vector<LoadStep> steps = read_steps(options);
  double highest = 0;
  for (const LoadStep& step : steps) {
    highest = step.load <= options.fitted_max.value_or(step.load) ? step.load : highest;
  }
  const auto predict = [&](const GridPoint& point, const LoadStep& step) {
    return runner.predict(point, step, highest);
  };
  Calibration calibration{.fit = fit_ranges(steps, highest, collected(ranges, start_of), predict)};
  for (std::size_t index = 0; index < ranges.size(); ++index) {
    // A test below the limit cannot show how much more CPU time a service saves at its limit.
    calibration.ranges.push_back(
        fitted_range(ranges[index], calibration.fit, index, runner.is_cpu_saving(ranges[index])));
  }
  calibration.has_even_arrivals =
      options.is_even.value_or(find_in(steps, true, &LoadStep::is_even) != nullptr);
  return calibration;
}

std::string calibrated_text(const std::vector<FittedRange>& ranges) {
  const Source& source = *ranges.front().range.node.mark().source;
  std::map<std::size_t, const FittedRange*, std::greater<>> by_position;
  for (const FittedRange& fitted : ranges) {
    const Node& node = fitted.range.node;
    const std::string_view line = line_of(source, node.mark().line);
    const std::size_t column = line.find(node.text(), node.mark().column - 1);
    if (column == line.npos ||
        !by_position
             .emplace(static_cast<std::size_t>(line.data() - source.text.data()) + column, &fitted)
             .second) {
      refuse_at({source.name, node.mark().line, node.mark().column},
                "this range cannot be replaced",
                "write it on one line under params");
    }
  }
  std::string text = source.text;
  for (const auto& [position, fitted] : by_position) {
    text.replace(position, fitted->range.node.text().size(), fitted->text);
  }
  return text;
}

}  // namespace napkin::traced
