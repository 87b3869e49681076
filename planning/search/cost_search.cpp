#include "planning/search/cost_search.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "planning/cost/exclusions.h"
#include "planning/faults/recovery.h"
#include "sim/base/ranges.h"
#include "sim/model/load_parameter.h"

namespace napkin::planning {

namespace {

constexpr std::size_t kWanted = 3;

using State = Configuration::State;

/// The cheapest configuration at the ends of the uncertain inputs.
UncertainAnswer vary(const Examiner& examiner,
                     const Grid& grid,
                     const FleetQuestion& question,
                     double cost) {
  Trials& trials = examiner.trials();
  return vary_ranges(
      trials.ranges(), cost, {cost, cost}, [&](const std::vector<std::string>& ends) {
        FleetQuestion other = question;
        other.duty = {joined(question.duty.settings, ends), joined(question.duty.usual, ends)};
        Examiner own(trials, examiner.conditions());
        FleetSearch search(own, grid, other);
        search.run(1, Rigour::kConfirmed);
        const Configuration* const cheapest = search.cheapest();
        return cheapest == nullptr ? std::numeric_limits<double>::infinity() : cheapest->cost;
      });
}

}  // namespace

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
  if (grid.size() > kConfigurationsMax) {
    diagnostics.error(
        Mark{},
        fmt::format(
            "expected at most {} configurations, found {}", kConfigurationsMax, grid.size()),
        "vary fewer values");
  }
  diagnostics.throw_if_any();
  return grid;
}

CostReport find_cheapest(Trials& trials,
                         const Grid& grid,
                         const std::string& target,
                         const Conditions& conditions,
                         const PriceBook& prices) {
  const FleetQuestion question{duty_of(trials, target, conditions), prices};
  Examiner examiner(trials, conditions);
  FleetSearch search(examiner, grid, question);
  const std::optional<Guess> guess = search.guess();
  if (guess) {
    trials.announce(*guess);
  }
  CostReport report{.grid = grid,
                    .configurations = {},
                    .conditions = conditions,
                    .currency = prices.currency(),
                    .moves_peaks = trials.moves_peaks()};
  trials.until_stopped([&] {
    search.run(1, Rigour::kConfirmed);
    if (std::optional<Guess> best = search.cheapest() == nullptr ? std::nullopt : search.guess()) {
      best->is_confirmed = true;
      trials.announce(*best);
    }
    search.run(kWanted, Rigour::kConfirmed);
    const Configuration* const cheapest = search.cheapest();
    if (cheapest != nullptr && !trials.ranges().empty()) {
      report.uncertain = vary(examiner, grid, question, cheapest->cost);
    }
  });
  report.configurations = search.configurations();
  std::size_t met = 0;
  for (Configuration& one : report.configurations) {
    const bool is_half_tested = one.state == State::kMet && one.rigour < Rigour::kConditions;
    if (is_half_tested ||
        (met >= kWanted && (one.state == State::kMet || one.state == State::kUnsure))) {
      one.state = State::kOpen;
    }
    met += one.state == State::kMet ? 1 : 0;
  }
  report.best_so_far = trials.best_so_far();
  if (report.best_so_far && !report.best_so_far->is_confirmed) {
    report.best_so_far = search.guess();
  }
  report.stop_reason = trials.stop_reason();
  report.effort = trials.effort();
  return report;
}

}  // namespace napkin::planning
