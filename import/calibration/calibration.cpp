#include "import/calibration/calibration.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/formats/input_file.h"
#include "import/traces/cpu_trend.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/model/load_parameter.h"
#include "sim/model/system_model.h"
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

int start_of(const ValueRange& range) {
  int position = 0;
  while (position < kGridSteps && value_at(range, position).value < range.middle().value) {
    ++position;
  }
  return position;
}

/// A range to fit. The grid of unknown places ends at a number that the test cannot fill, and its
/// last position stands for no limit.
struct Axis {
  ValueRange range;
  std::optional<double> places_max{};
  std::optional<ValueRange> narrowed{};  ///< the part of the range that the grid covers
  std::string derived{};  ///< the fitted text, if measurements give it without a search

  [[nodiscard]] Quantity at(int position) const {
    ValueRange grid = narrowed.value_or(range);
    if (places_max && position < kGridSteps) {
      grid.highest = make_quantity(grid.highest.kind, *places_max);
    }
    return value_at(grid, position);
  }

  [[nodiscard]] int start() const {
    return places_max ? kGridSteps : narrowed ? kGridSteps / 2 : start_of(range);
  }
};

/// Unknown places fill what the other ranges leave, the most urgent ones first.
std::vector<Axis> axes_of(const CompiledScenario& scenario, double highest) {
  std::vector<Axis> axes;
  const EvidenceKeys evidence = evidence_keys(scenario.plan);
  const auto paths =
      collected(evidence.waits, [](const auto& one) { return "params." + one.first; });
  for (const ValueRange& range : scenario.tree.ranges) {
    const bool is_load =
        range.path == "params.load" || range.path.find(".arrivals.") != std::string::npos;
    if (!is_load && range.node.mark().origin() == Origin::kFile &&
        find_in(paths, range.path) == nullptr) {
      axes.push_back({range});
    }
  }
  for (std::size_t index = 0; index < paths.size() && axes.size() < kFittedRangesMax; ++index) {
    const ValueRange* const range = find_in(scenario.tree.ranges, paths[index], &ValueRange::path);
    if (range != nullptr && range->node.mark().origin() == Origin::kFile) {
      axes.push_back(
          {*range,
           std::min(kUnknownPlaces,
                    std::ceil(range->lowest.value *
                              std::max(1.0, 2 * highest / evidence.waits[index].second)) +
                        2)});
    }
  }
  return axes;
}

std::string letters_and_digits(std::string_view name) {
  std::string letters = lower_case(name);
  std::erase_if(letters, [](char one) { return !is_letter(one) && !is_digit(one); });
  return letters;
}

/// Gives the mix of a step the names of the scenario. It stays only if it is known and differs.
void match_mix(const SystemModel& model, LoadStep& step, std::vector<std::string>& notes) {
  constexpr double kSameMix = 0.1;
  std::map<std::string, double> written;
  for (const LoadShape* const load : model.loads()) {
    for (const LoadShape::Request& request : load->mix) {
      written[request.operation] += request.share;
    }
  }
  std::map<std::string, double> matched;
  double unknown = 0;
  for (const auto& [label, share] : step.mix) {
    const std::string whole = letters_and_digits(label);
    const std::string path = letters_and_digits(label.substr(label.find(' ') + 1));
    const auto found = std::ranges::find_if(written, [&](const auto& one) {
      const std::string name = letters_and_digits(one.first);
      return name == whole || name == path || name == "get" + whole;
    });
    (found == written.end() ? unknown : matched[found->first]) += share;
  }
  const bool differs = std::ranges::any_of(written, [&matched](const auto& one) {
    return std::abs(one.second - (matched.contains(one.first) ? matched.at(one.first) : 0)) >
           kSameMix;
  });
  const bool matters = !step.mix.empty() && std::max(written.size(), step.mix.size()) > 1;
  const bool is_known = unknown <= kSameMix && model.loads().size() == 1;
  if (matters && !is_known) {
    add_once(notes,
             "The operations of the test are not those of the scenario, so the fit assumes that "
             "both have the same mix.");
  } else if (matters && differs) {
    add_once(notes,
             "The test has another mix of operations than the scenario, and so had the runs of "
             "this fit.");
  }
  step.mix = matters && is_known && differs ? matched : std::map<std::string, double>();
}

std::vector<LoadStep> read_steps(const CalibrationOptions& options,
                                 const SystemModel& model,
                                 std::vector<std::string>& notes) {
  std::vector<LoadStep> steps;
  for (LoadStep& step : read_load_test(options.measured, notes)) {
    if (!step.doubt.empty() && !options.is_even) {
      notes.push_back(fmt::format(
          "{}, so it may be a ramp, and {:.0f}% of its requests failed or were "
          "dropped. Use k6 run --out csv=FILE; or add --arrivals if the load was constant.",
          step.doubt,
          100 * step.errors.value_or(0)));
      continue;
    }
    for (const auto& [name, point] : step.cpus) {
      if (model.plan().find_part(name) == nullptr) {
        refuse_at({options.measured.front()},
                  "the scenario has no component " + quote(name),
                  suggestion(name, model.plan().part_names()));
      }
    }
    step.is_even = options.is_even ? options.is_even : step.is_even;
    match_mix(model, step, notes);
    steps.push_back(std::move(step));
  }
  std::ranges::sort(steps, {}, [](const LoadStep& step) {
    return std::pair(step.load, step.latencies.empty() ? 0 : step.latencies.front().nanoseconds);
  });
  if (steps.size() > kLoadStepsMax) {
    refuse_at(
        {options.measured.front()},
        fmt::format("expected at most {} steps of load, found {}", kLoadStepsMax, steps.size()));
  }
  if (options.fitted_max && !steps.empty() && steps.front().load > *options.fitted_max) {
    refuse_at({options.measured.front()},
              "all loads are above --fit-up-to",
              "the lowest one is " + format_quantity(QuantityKind::kRate, steps.front().load));
  }
  return steps;
}

FittedRange fitted_range(const Axis& axis, const Fit& fit, std::size_t index, bool keeps_highest) {
  const ValueRange& range = axis.range;
  if (!axis.derived.empty()) {
    return {.range = range, .text = axis.derived};
  }
  if (fit.best.empty()) {
    return {.range = range, .text = range.node.text()};
  }
  const Quantity best = axis.at(fit.best[index]);
  const Quantity lowest = axis.at(fit.lowest[index]);
  const Quantity highest = keeps_highest ? range.highest : axis.at(fit.highest[index]);
  return {.range = range,
          .text = lowest.value == highest.value ? fitted_value_text(best)
                                                : fmt::format("{} ({} to {})",
                                                              fitted_value_text(best),
                                                              fitted_value_text(lowest),
                                                              fitted_value_text(highest)),
          .is_at_end = !axis.places_max &&
                       (best.value == range.lowest.value || best.value == range.highest.value),
          .is_open = !axis.narrowed && (fit.lowest[index] == 0 || axis.places_max) &&
                     fit.highest[index] == kGridSteps};
}

/// The CPU times of the busiest traced component give `cpu_saving` directly. They then need no fit.
void derive_cpu_saving(const StepSimulator& simulator,
                       std::vector<LoadStep>& steps,
                       double highest,
                       Axis& axis) {
  const ScenarioPlan& plan = simulator.written().plan;
  const std::optional<std::string> follows = evidence_keys(plan).saving_follows;
  const LowLoadCpu busiest =
      std::ranges::max(measured_cpus(plan.root), {}, [&follows](const LowLoadCpu& one) {
        return one.component == follows;
      });
  const double share = simulator.share_of_saving(busiest.component);
  const ScenarioPlan::Part* const part = plan.find_part(busiest.component);
  if (part == nullptr || part->plan.profile.servers.empty() || busiest.utilisation <= 0 ||
      share < 0.01) {
    return;
  }
  const double traced =
      evidence_keys(plan).traced.value_or(MeasuredLoad{requests_of_users(plan)}).load;
  std::vector<CpuPoint> points{{traced, busiest.utilisation, true}};
  for (const LoadStep& step : steps) {
    if (step.cpus.contains(part->name) && step.load <= highest && step.errors.value_or(0) < 0.01) {
      points.push_back(step.cpus.at(part->name));
    }
  }
  const Profile::Servers& servers = part->plan.profile.servers.front();
  if (const auto trend =
          CpuTrend::fit(points, static_cast<double>(servers.instances * servers.each))) {
    const double cost = busiest.utilisation / traced;

    const auto [likely, least, most] = trend->saving(cost, trend->full_at());
    axis.derived = CpuSaving{likely / share, least / share, most / share}.text();
    ValueRange& at_highest = axis.narrowed.emplace(axis.range);
    at_highest.lowest = at_highest.highest = make_quantity(
        QuantityKind::kRatio, (follows ? likely : trend->saving(cost, highest).likely) / share);
    for (LoadStep& step : steps) {
      step.cpus.clear();
    }
  }
}

/// A throughput or a CPU time decides a value more finely than the grid of a wide range.
bool narrow_axes(const Fit& fit, std::vector<Axis>& axes) {
  const bool is_sharp = std::ranges::any_of(
      fit.predictions, [](const Prediction& one) { return one.is_saturated || one.cpu_error; });
  bool has_narrowed = false;
  for (std::size_t index = 0; is_sharp && index < fit.best.size(); ++index) {
    Axis& axis = axes[index];
    if (!axis.places_max && !axis.narrowed && fit.highest[index] - fit.lowest[index] <= 1) {
      ValueRange part = axis.range;
      part.lowest = axis.at(std::max(fit.best[index] - 1, 0));
      part.highest = axis.at(std::min(fit.best[index] + 1, kGridSteps));
      axis.narrowed = part;
      has_narrowed = true;
    }
  }
  return has_narrowed;
}

std::vector<std::size_t> times_among(const std::vector<Axis>& axes) {
  std::vector<std::size_t> times;
  for (std::size_t index = 0; index < axes.size(); ++index) {
    if (axes[index].range.lowest.kind == QuantityKind::kDuration) {
      times.push_back(index);
    }
  }
  return times;
}

/// Names the values in which each rival differs from the best fit.
std::vector<std::string> rivals_text(const Fit& fit, const std::vector<Axis>& axes) {
  return collected(fit.rivals, [&](const GridPoint& rival) {
    std::vector<std::string> values;
    for (std::size_t index = 0; index < rival.size(); ++index) {
      if (rival[index] != fit.best[index]) {
        values.push_back(axes[index].range.path + ": " +
                         fitted_value_text(axes[index].at(rival[index])));
      }
    }
    return fmt::format("{}", fmt::join(values, " with "));
  });
}

/// The earlier tests stay, unless this one repeats their loads.
EvidenceKeys evidence_after(StepSimulator& simulator,
                            const StepSimulator::Values& values,
                            const std::vector<LoadStep>& steps,
                            double highest) {
  EvidenceKeys evidence = evidence_keys(simulator.written().plan);
  evidence.differs.reset();
  std::erase_if(evidence.tests, [&steps](const MeasuredLoad& old) {
    return find_in(steps, old.load, &LoadStep::load) != nullptr;
  });
  evidence.tests = joined(std::move(evidence.tests), collected(steps, measured_from));
  for (const LoadStep& test : steps_of(evidence)) {
    if (std::string text =
            simulator.difference_at(values, test, highest, only_load(evidence).has_value());
        !text.empty()) {
      evidence.differs = std::move(text);
      return evidence;
    }
  }
  std::erase_if(evidence.waits, [&values](const auto& wait) {
    const auto found = values.find("params." + wait.first);
    return found != values.end() && found->second.value < kUnknownPlaces;
  });
  for (auto& [name, enough_for] : evidence.waits) {
    for (const LoadStep& step : steps) {
      enough_for = step.errors > 0.01 || step.is_even == true || !step.mix.empty()
                       ? enough_for
                       : std::max(enough_for, step.load);
    }
  }
  return evidence;
}

/// Among steps in rising order, up to the limit.
double highest_load(const std::vector<LoadStep>& steps, std::optional<double> limit) {
  double highest = 0;
  for (const LoadStep& step : steps) {
    highest = step.load <= limit.value_or(step.load) ? step.load : highest;
  }
  return highest;
}

}  // namespace

Calibration calibrate(const CalibrationOptions& options) {
  StepSimulator simulator(options.scenario, options.runner);
  Calibration calibration;
  std::vector<LoadStep> steps =
      read_steps(options, SystemModel(simulator.written().plan), calibration.notes);
  if (steps.empty()) {
    return calibration;
  }
  std::vector<Axis> ranges = axes_of(simulator.written(), steps.back().load);
  if (ranges.empty() || ranges.size() > kFittedRangesMax) {
    refuse_at({options.scenario.file},
              fmt::format("expected 1 to {} ranges to fit in this file, found {}",
                          kFittedRangesMax,
                          ranges.size()),
              "write each uncertain value as a range, such as work: 2ms to 5ms");
  }
  const double highest = highest_load(steps, options.fitted_max);
  for (Axis& axis : ranges) {
    if (simulator.is_cpu_saving(axis.range)) {
      derive_cpu_saving(simulator, steps, highest, axis);
    }
  }
  const auto values_at = [&ranges](const GridPoint& point) {
    StepSimulator::Values values;
    for (std::size_t index = 0; index < point.size(); ++index) {
      values[ranges[index].range.path] = ranges[index].at(point[index]);
    }
    return values;
  };
  const auto predict = [&](const GridPoint& point, const LoadStep& step) {
    return simulator.predict(values_at(point), step, highest);
  };
  Fit& fit = calibration.fit;
  const std::vector<std::size_t> times = times_among(ranges);
  fit = fit_ranges(steps, highest, collected(ranges, &Axis::start), predict, times);
  if (narrow_axes(fit, ranges)) {
    fit = fit_ranges(steps, highest, collected(ranges, &Axis::start), predict, times);
  }
  calibration.rivals = rivals_text(fit, ranges);
  for (std::size_t index = 0; index < fit.best.size();
       ++index) {  // if no limit fits as well, it stays unknown
    fit.best[index] =
        ranges[index].places_max && fit.highest[index] == kGridSteps ? kGridSteps : fit.best[index];
  }
  if (fit.best.empty() && std::ranges::all_of(ranges, &std::string::empty, &Axis::derived)) {
    calibration.notes.emplace_back("No fit is better than the written values, so they stay.");
  }
  const auto is_at_limit = [highest](const Prediction& one) {
    return one.step.load <= highest && (one.is_saturated || one.are_both_overloaded());
  };
  calibration.evidence = evidence_after(simulator, values_at(fit.best), steps, highest);
  if (!calibration.evidence.saving_follows &&
      !std::ranges::all_of(ranges, &std::string::empty, &Axis::derived)) {
    calibration.evidence.saving_follows =
        measured_cpus(simulator.written().plan.root).front().component;
  }

  for (std::size_t index = 0; index < ranges.size(); ++index) {
    // A test below the limit cannot show how much more CPU time a service saves at its limit.
    calibration.ranges.push_back(
        fitted_range(ranges[index],
                     calibration.fit,
                     index,
                     simulator.is_cpu_saving(ranges[index].range) &&
                         std::ranges::none_of(fit.predictions, is_at_limit)));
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
