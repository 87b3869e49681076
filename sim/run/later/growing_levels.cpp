// Finds the levels, such as lags and sizes, that grow towards the limits of their objectives.
#include <algorithm>
#include <optional>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/run/later/later_objectives.h"
#include "sim/run/later/pending_phases.h"

namespace napkin {

namespace {

struct LevelGrowth {
  double per_second = 0;
  bool is_certain = false;
};

/// A lag that has never been longer, and that grows as fast as time passes, is that of a message
/// which hangs or of a replica which stands still.
std::optional<LevelGrowth> growth_at_end(const NamedSeries& lag) {
  constexpr double kLagMin = 1e9;
  constexpr double kSpeedMin = 0.9;
  const std::size_t last = lag.values.size() - 1;
  const double speed = (lag.values[last] - lag.values[last - 1]) /
                       static_cast<double>(lag.times_ns[last] - lag.times_ns[last - 1]);
  const auto [lowest, highest] = std::ranges::minmax(lag.values);
  return lag.values[last] >= highest && highest > std::max(kLagMin, 2 * lowest) && speed > kSpeedMin
             ? std::optional(LevelGrowth{1e9 * speed, true})
             : std::nullopt;
}

/// The lowest value in each of so many equal parts of the time.
std::vector<double> floors_of_level(const NamedSeries& level, std::size_t parts) {
  const std::size_t size = level.values.size();
  const auto first = level.values.begin();
  std::vector<double> floors;
  floors.reserve(parts);
  for (std::size_t part = 0; part < parts; ++part) {
    floors.push_back(
        *std::min_element(first + static_cast<std::ptrdiff_t>(part * size / parts),
                          first + static_cast<std::ptrdiff_t>((part + 1) * size / parts)));
  }
  return floors;
}

/// Four floors of a steady level can also rise by chance. Shorter parts tell that from a trend:
/// their floors then fall about as far as they rise, or have only a jump or two.
bool rises_throughout(const NamedSeries& level) {
  constexpr std::size_t kParts = 8;
  constexpr int kRisesMin = 3;
  constexpr double kTimesFall = 4;
  const std::vector<double> floors = floors_of_level(level, kParts);
  double fall = 0;
  int rises = 0;
  for (std::size_t part = 1; part < kParts; ++part) {
    fall = std::max(fall, floors[part - 1] - floors[part]);
    rises += floors[part] > floors[part - 1] ? 1 : 0;
  }
  const double rise = std::min(floors[kParts - 2], floors.back()) - std::min(floors[0], floors[1]);
  return rises >= kRisesMin && rise > kTimesFall * fall;
}

/// Noise moves the peaks of a level, and hardly its lowest values. So a level grows if the lowest
/// value of each quarter is above that of the quarter before, and the steps do not fade.
std::optional<LevelGrowth> growth_of_floor(const NamedSeries& level) {
  constexpr std::size_t kParts = 4;
  const std::vector<double> floors = floors_of_level(level, kParts);
  const double step = floors[3] - floors[2];
  const double seconds = 1e-9 * static_cast<double>(level.times_ns.back() - level.times_ns.front());
  const bool grows = floors[0] <= floors[1] && floors[1] < floors[2] &&
                     step > (floors[2] - floors[1]) / 3 && seconds > 0;
  return grows ? std::optional(LevelGrowth{step / (seconds / kParts)}) : std::nullopt;
}

/// The maximum of a kind has no samples of its own, but the kind has it over time.
std::vector<const NamedSeries*> series_for(const Measure& measure,
                                           const RunResult& result,
                                           const std::vector<NamedSeries>& courses) {
  if (const NamedSeries* const own = find_in(courses, to_text(measure), &NamedSeries::name)) {
    return {own};
  }
  std::vector<const NamedSeries*> found;
  for (const ComponentResult& component : result.components) {
    const auto* const series = find_in(component.series, measure.function, &NamedSeries::name);
    if (series != nullptr && (matches(measure.target, component.name) ||
                              measure.target.text() == component.common_name)) {
      found.push_back(series);
    }
  }
  return found;
}

}  // namespace

void add_growing_levels(const ScenarioPlan& plan,
                        const RunResult& result,
                        const std::vector<NamedSeries>& courses,
                        SlowProcesses& all) {
  constexpr std::size_t kSamplesMin = 16;
  constexpr double kBeyondLimit = 1.1;
  // A longer run can test a forecast for so many times the measured time. A later one needs more.
  constexpr double kTimesTestable = 30;
  for (const Expectation& objective : plan.expectations) {
    const Measure& measure = objective.measure;
    if (later_use_of(objective, result.steady) != LaterUse::kLevel ||
        symbol_of(objective.comparison).front() != '<') {
      continue;
    }
    for (const NamedSeries* const series : series_for(measure, result, courses)) {
      if (series->values.size() < kSamplesMin) {
        continue;
      }
      std::optional<LevelGrowth> growth =
          measure.kind == QuantityKind::kDuration ? growth_at_end(*series) : std::nullopt;
      growth = growth ? growth : growth_of_floor(*series);
      const double left = kBeyondLimit * objective.limit.value - series->values.back();
      if (growth && (growth->is_certain || rises_throughout(*series) ||
                     left < growth->per_second * kTimesTestable * to_seconds(result.measured()))) {
        all.add({.type = PhaseType::kLevelGrows,
                 .subject = objective.name.text,
                 .next_phase = time_after(all.now(), left / growth->per_second),
                 .harm_least = growth->is_certain ? 1.0 : 0.0,
                 .objective = objective.text});
      }
    }
  }
}

}  // namespace napkin
