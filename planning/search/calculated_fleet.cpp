#include "planning/search/calculated_fleet.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/changing_load.h"
#include "planning/cost/bill.h"
#include "sim/base/ranges.h"
#include "sim/model/system_model.h"
#include "sim/model/timeline_moves.h"

namespace napkin::planning {

namespace {

/// The keys that add processors to a component, the usual one first. The size before a move is not
/// among them, because that would need another move.
std::vector<Fact<double>> ways_to_grow(const SystemModel& model, const ComponentModel& part) {
  if (const Control* const scaler = autoscaler_of(model.plan(), part.name())) {
    return {{scaler->to, model.find(scaler->name)->key + ".to"}};
  }
  if (part.sizes.empty()) {
    return {{static_cast<double>(part.instances), part.key + ".count"}};
  }
  std::vector<Fact<double>> ways{part.sizes.front()};
  if (!part.profile().are_instances_interchangeable && !part.machines &&
      !part.profile().servers.empty()) {
    ways.push_back({static_cast<double>(part.profile().servers.front().each), part.key + ".cores"});
  }
  for (const TimelineMove& move : moves_of(model.plan())) {
    std::erase_if(ways, [&move](const Fact<double>& one) { return one.key == move.size_path; });
  }
  return ways;
}

std::vector<std::string> with_setting(std::vector<std::string> settings,
                                      const std::string& key,
                                      double value) {
  std::erase_if(settings, [&key](const std::string& one) { return one.starts_with(key + "="); });
  settings.push_back(fmt::format("{}={:.0f}", key, value));
  return settings;
}

}  // namespace

std::vector<ProcessorUse> processor_uses(const ScenarioPlan& plan, const SurvivalTest& survival) {
  std::vector<ProcessorUse> uses;
  if (const std::optional<ForecastLoad> mean = survival.busiest_forecast(plan)) {
    uses.push_back({mean->name(), mean->part->name, mean->load});
  }
  for (const Traffic& traffic : traffic_at_peaks(plan)) {
    for (const auto& [one, state] : worst_loads(traffic, survival.states(plan))) {
      if (one.resource == "cores" && autoscaler_of(plan, one.part->name) == nullptr) {
        uses.push_back({one.name, one.part->name, one.load});
      } else if (one.fleet != nullptr && one.load > kBusyMost && !one.bound.may_be_less) {
        uses.push_back({one.name, one.fleet->name, one.load});  // the workers of a consumer
      }
    }
  }
  std::ranges::sort(
      uses, {}, [](const ProcessorUse& one) { return std::pair(-one.busy, one.name); });
  return uses;
}

std::optional<Guess> fleet_by_arithmetic(const Variants& variants,
                                         const SurvivalTest& survival,
                                         const std::vector<std::string>& settings,
                                         const PriceBook& prices,
                                         double level) {
  constexpr int kChangesMax = 12;
  constexpr double kNoGain = 0.99;
  Guess fleet;
  CompiledScenario scenario = variants.written(settings);
  for (int change = 0; change < kChangesMax; ++change) {
    const std::vector<ProcessorUse> uses = processor_uses(scenario.plan, survival);
    if (uses.empty() || uses.front().busy <= level) {
      return change == 0 ? std::nullopt : std::optional(fleet);
    }
    const ProcessorUse& busiest = uses.front();
    const SystemModel model(scenario.plan);
    std::optional<std::tuple<double, std::size_t, double>> least;  // what is left, and the price
    const std::vector<std::string> before = fleet.settings;
    for (const Fact<double>& way : ways_to_grow(model, *model.find(busiest.component))) {
      const std::vector<std::string> larger =
          with_setting(before, way.key, std::ceil(way.value * busiest.busy / level));
      try {
        const CompiledScenario grown = variants.written(joined(settings, larger));
        const std::vector<ProcessorUse> after = processor_uses(grown.plan, survival);
        const auto* const own = find_in(after, busiest.component, &ProcessorUse::component);
        const double left = own == nullptr ? 0 : own->busy;
        const Bill bill = monthly_bill(grown, prices);
        // A ring or the loss of a zone may need one more step.
        const std::tuple rank(
            std::max(left, 1.1 * level), bill.without_price.size(), bill.fixed_dollars());
        if (left < kNoGain * busiest.busy + (1 - kNoGain) * level && (!least || rank < *least)) {
          least = rank;
          fleet = {larger, bill.fixed_dollars()};
        }
      } catch (const ScenarioError&) {
        continue;  // the part cannot have so many
      }
    }
    if (!least) {
      return std::nullopt;
    }
    scenario = variants.written(joined(settings, fleet.settings));
  }
  return std::nullopt;
}

FullPart busiest_part(const ScenarioPlan& plan,
                      const SurvivalTest& survival,
                      const RunResult* run) {
  constexpr double kNoise = 0.05;
  const std::vector<ProcessorUse> uses = processor_uses(plan, survival);
  FullPart calculated = uses.empty() ? FullPart{} : FullPart{uses.front().name, uses.front().busy};
  if (run == nullptr || !run->bottleneck || run->bottleneck->level <= calculated.busy + kNoise) {
    return calculated;
  }
  const Bottleneck& limit = *run->bottleneck;
  if (limit.resource == "cores" && !run->steady) {
    return calculated;  // its level is that of the busiest moment
  }
  return {limit.component + (limit.resource == "cores" ? "" : "." + limit.resource), limit.level};
}

Guess unrefuted_guess(const Examiner& examiner, const Duty& duty, const PriceBook& prices) {
  Settings refuted;
  for (const double level : kCalculatedLevels) {
    const std::optional<Guess> guess =
        fleet_by_arithmetic(examiner.trials(), examiner.survival(), duty.settings, prices, level);
    if (guess && !examiner.has_refuted(guess->settings)) {
      return *guess;
    }
    refuted = guess ? guess->settings : refuted;
  }
  return {.has_run = true, .finding = so_far::NoFleet{refuted}, .runs = so_far::Runs::kAllSoFar};
}

}  // namespace napkin::planning
