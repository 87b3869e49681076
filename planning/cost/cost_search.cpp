#include "planning/cost/cost_search.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "planning/cost/exclusions.h"
#include "planning/faults/recovery.h"
#include "planning/load_parameter.h"
#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

constexpr std::size_t kWanted = 3;
/// Every configuration is read before the first run.
constexpr std::size_t kPointsMax = 2000;

using State = Configuration::State;

/// `web.cores` for `components.web.cores`.
std::string without_section(const std::string& path) {
  constexpr std::string_view kOptional = "components.";
  return path.substr(path.starts_with(kOptional) ? kOptional.size() : 0);
}

/// The keys for which a larger value never hurts: those that raise the capacity of hardware, and
/// the numbers of instances among which callers choose freely. Pools, timeouts and retries are not
/// among them. Empty if an objective demands busy hardware.
std::set<std::string> monotone_keys(const ScenarioPlan& plan, const RunResult& result) {
  std::set<std::string> keys;
  for (const Expectation& objective : plan.expectations) {
    const bool is_upper = objective.comparison == Comparison::kLess ||
                          objective.comparison == Comparison::kLessOrEqual;
    if (objective.measure.info.source == MeasureSource::kResource && !is_upper) {
      return keys;
    }
  }
  const SystemModel model(plan);
  for (const ComponentResult& component : result.components) {
    const ComponentModel* const part = model.find(component.name);
    if (part == nullptr || component.instances.empty()) {
      continue;
    }
    const Profile& profile = part->profile();
    const bool has_lock =
        std::ranges::any_of(profile.operations, [](const auto& one) { return one.serial_ns > 0; });
    for (const ResourceResult& resource : component.instances.front().resources) {
      if (resource.role == ResourceRole::kHardware && !has_lock) {
        keys.insert(without_section(resource.key.path));
      }
    }
    if (profile.are_instances_interchangeable && !part->sizes.empty()) {
      keys.insert(without_section(part->sizes.front().key));
    }
  }
  return keys;
}

/// The configurations of a question, the cheapest first.
class Search {
 public:
  Search(Trials& trials, const Grid& grid, CostQuestion question)
      : trials_(trials),
        grid_(grid),
        question_(std::move(question)),
        survival_(trials, question_.conditions.survive) {
    for (std::size_t point = 0; point < grid.size(); ++point) {
      const CompiledScenario scenario = trials_.load(settings(point));
      if (question_.extends == nullptr || is_extension(scenario.plan, *question_.extends)) {
        configurations_.push_back(before_its_run(point, scenario));
      }
    }
    sort();
  }

  /// Simulates the cheapest ones until `wanted` of them meet the objectives. A run may raise the
  /// cost of a configuration, so the order is renewed after each run.
  void run(std::size_t wanted) {
    const bool is_costly = question_.extends != nullptr || !question_.conditions.survive.empty();
    if (count(State::kOpen) > wanted && !is_costly) {
      // If the largest one misses the objectives, the smaller ones miss them too.
      simulate(*std::ranges::find(
          configurations_.rbegin(), configurations_.rend(), State::kOpen, &Configuration::state));
    }
    for (int tried = 1; Configuration* const next = next_of(wanted); ++tried) {
      if (next->state == State::kOpen) {
        simulate(*next);
      } else {
        confirm(*next);
      }
      if (is_costly && next->state == State::kMissed && tried > 1) {
        simulate_largest_above(*next);
      }
    }
  }

  /// The cheapest one that meets the objectives; null if none does.
  [[nodiscard]] const Configuration* cheapest() const {
    return find_in(configurations_, State::kMet, &Configuration::state);
  }

  [[nodiscard]] std::vector<std::string> settings(std::size_t point) const {
    return joined(question_.settings, grid_.settings(point));
  }

  /// Leaves out the runs of configurations that cost more than the `wanted` cheapest good ones.
  [[nodiscard]] std::vector<Configuration> take(std::size_t wanted) && {
    sort();
    std::size_t met = 0;
    for (Configuration& one : configurations_) {
      if (met >= wanted && (one.state == State::kMet || one.state == State::kUnsure)) {
        one.state = State::kOpen;
      }
      met += one.state == State::kMet ? 1 : 0;
    }
    return std::move(configurations_);
  }

 private:
  [[nodiscard]] Bill bill_of(const CompiledScenario& scenario, const RunResult* result) const {
    const double load = 1 / (1 + question_.conditions.reserve);
    return monthly_bill(
        scenario, question_.prices, {.run = result, .traffic = load, .data = question_.data});
  }

  [[nodiscard]] Configuration before_its_run(std::size_t point,
                                             const CompiledScenario& scenario) const {
    const Bill bill = bill_of(scenario, nullptr);
    std::string overload = lack_of_cores(scenario.plan, survival_, question_.extends != nullptr);
    if (overload.empty()) {
      overload = lack_of_room(scenario.plan, question_.data, question_.conditions.reserve);
    }
    const std::optional<MachineMisfit> misfit = lack_of_memory(scenario.plan);
    return {.point = point,
            .values = grid_.values(point),
            .cost = bill.fixed_dollars(),
            .state = !overload.empty()            ? State::kFull
                     : misfit                     ? State::kMisfit
                     : bill.without_price.empty() ? State::kOpen
                                                  : State::kUnpriced,
            .overload = overload,
            .misfit = misfit,
            .without_price = bill.without_price};
  }

  [[nodiscard]] std::size_t count(State state) const {
    return static_cast<std::size_t>(
        std::ranges::count(configurations_, state, &Configuration::state));
  }

  void sort() {
    std::ranges::sort(configurations_, {}, [](const Configuration& one) {
      return std::pair(one.cost, one.point);
    });
  }

  /// The next one to simulate, or the cheapest good one if a longer run has not confirmed it.
  [[nodiscard]] Configuration* next_of(std::size_t wanted) {
    sort();
    std::size_t met = 0;
    for (Configuration& one : configurations_) {
      const bool is_met = one.state == State::kMet;
      if (one.state == State::kOpen || (is_met && met == 0 && unconfirmed_.contains(one.point))) {
        return &one;
      }
      met += is_met ? 1 : 0;
      if (met == wanted || (met == 0 && one.state == State::kUnpriced)) {
        break;
      }
    }
    return nullptr;
  }

  static void judge(Configuration& one, const RunResult& result, const Sustained& sustained) {
    const Verdict verdict = sustained.verdict;
    one.row = sweep_row(one.point, one.values, result);
    one.shortfall = sustained.shortfall;
    one.state = verdict == Verdict::kMet      ? State::kMet
                : verdict == Verdict::kMissed ? State::kMissed
                                              : State::kUnsure;
  }

  void confirm(Configuration& one) {
    if (const auto result = trials_.confirm(settings(one.point), unconfirmed_.at(one.point))) {
      judge(one, *result, sustained_in(*result));
    } else {
      one.state = State::kUnsure;
    }
    unconfirmed_.erase(one.point);
  }

  void simulate(Configuration& next) {
    const CompiledScenario scenario = trials_.load(settings(next.point));
    const RunResult result = trials_.run(scenario);
    judge(next, result, survival_.after_failures(sustained_in(result), settings(next.point)));
    unconfirmed_[next.point] = size_of(result);
    next.bill = bill_of(scenario, &result);
    next.cost = next.bill.fixed_dollars();
    monotone_ = monotone_keys(scenario.plan, result);
    if (next.state == State::kMissed) {
      for (Configuration& other : configurations_) {
        const bool is_smaller = other.state == State::kOpen && is_below(other, next);
        other.state = is_smaller ? State::kExceeded : other.state;
      }
    } else if (next.misfit = lack_of_processor(scenario.plan, result); next.misfit) {
      next.state = State::kMisfit;
    }
  }

  /// A miss of the largest one rules out all others at once.
  void simulate_largest_above(const Configuration& missed) {
    const auto largest = std::find_if(
        configurations_.rbegin(), configurations_.rend(), [&](const Configuration& other) {
          return (other.state == State::kOpen || other.state == State::kMet) &&
                 is_below(missed, other);
        });
    if (largest != configurations_.rend() && largest->state == State::kOpen) {
      simulate(*largest);
    }
  }

  /// True if `one` cannot be better than `other`.
  [[nodiscard]] bool is_below(const Configuration& one, const Configuration& other) const {
    bool is_smaller = is_at_most(one.values, other.values);
    for (std::size_t axis = 0; axis < one.values.size(); ++axis) {
      const std::string& path = grid_.axes()[axis].path;
      is_smaller = is_smaller && (one.values[axis] == other.values[axis] ||
                                  monotone_.contains(without_section(path)));
    }
    return is_smaller;
  }

  Trials& trials_;
  const Grid& grid_;
  CostQuestion question_;
  SurvivalTest survival_;
  std::set<std::string> monotone_;  // by the last run
  std::vector<Configuration> configurations_;
  std::map<std::size_t, RunSize> unconfirmed_;  // by point
};

/// The cheapest configuration at the ends of the uncertain inputs.
UncertainAnswer vary(Trials& trials, const Grid& grid, const CostQuestion& question, double cost) {
  return vary_ranges(
      trials.ranges(), cost, {cost, cost}, [&](const std::vector<std::string>& ends) {
        CostQuestion other = question;
        other.settings = joined(question.settings, ends);
        Search search(trials, grid, other);
        search.run(1);
        const Configuration* const cheapest = search.cheapest();
        return cheapest == nullptr ? std::numeric_limits<double>::infinity() : cheapest->cost;
      });
}

}  // namespace

Verdict Configuration::verdict() const {
  const bool is_open =
      state == State::kOpen || state == State::kUnsure || state == State::kUnpriced;
  return state == State::kMet ? Verdict::kMet : is_open ? Verdict::kInconclusive : Verdict::kMissed;
}

std::size_t CostReport::count(State state) const {
  return static_cast<std::size_t>(std::ranges::count(configurations, state, &Configuration::state));
}

std::vector<const Configuration*> CostReport::found() const {
  std::vector<const Configuration*> found;
  for (const Configuration& one : configurations) {
    if (one.state == State::kMet || one.state == State::kUnsure) {
      found.push_back(&one);
    }
  }
  return found;
}

const Configuration* CostReport::unranked() const {
  const auto first = std::ranges::find_if(configurations, [](const Configuration& one) {
    return one.state == State::kMet || one.state == State::kUnpriced;
  });
  return first != configurations.end() && first->state == State::kUnpriced ? &*first : nullptr;
}

Verdict CostReport::verdict() const {
  if (!stop_reason.empty() || unranked() != nullptr) {
    return Verdict::kInconclusive;
  }
  if (count(State::kMet) > 0 && (!uncertain || std::isfinite(uncertain->highest))) {
    return Verdict::kMet;
  }
  return found().empty() ? Verdict::kMissed : Verdict::kInconclusive;
}

Grid read_configurations(const std::vector<std::string>& axes) {
  Diagnostics diagnostics;
  Grid grid = Grid::read(axes, diagnostics);
  if (grid.size() > kPointsMax) {
    diagnostics.error(
        Mark{},
        fmt::format("expected at most {} configurations, found {}", kPointsMax, grid.size()),
        "vary fewer values");
  }
  diagnostics.throw_if_any();
  return grid;
}

std::vector<Configuration> search_cheapest(Trials& trials,
                                           const Grid& grid,
                                           const CostQuestion& question) {
  Search search(trials, grid, question);
  search.run(1);
  return std::move(search).take(1);
}

CostReport find_cheapest(Trials& trials,
                         const Grid& grid,
                         const std::string& target,
                         const Conditions& conditions,
                         const PriceBook& prices) {
  Diagnostics diagnostics;
  const CostQuestion question{
      load_settings(trials.load({}).plan, target, diagnostics, conditions.reserve),
      conditions,
      prices};
  diagnostics.throw_if_any();
  Search search(trials, grid, question);
  CostReport report{.grid = grid,
                    .configurations = {},
                    .conditions = conditions,
                    .currency = prices.currency(),
                    .moves_peaks = trials.moves_peaks()};
  trials.until_stopped([&] {
    search.run(kWanted);
    const Configuration* const cheapest = search.cheapest();
    if (cheapest == nullptr) {
      return;
    }
    const std::vector<std::string> settings = search.settings(cheapest->point);
    const std::optional<Burst> burst = burst_for(trials.whole_plan(settings));
    report.stays_down = burst && !recovers(trials, settings, *burst);
    if (!trials.ranges().empty()) {
      report.uncertain = vary(trials, grid, question, cheapest->cost);
    }
  });
  report.configurations = std::move(search).take(kWanted);
  report.stop_reason = trials.stop_reason();
  report.effort = trials.effort();
  return report;
}

}  // namespace napkin::planning
