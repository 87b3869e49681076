#include "planning/growth/plan_steps.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <numeric>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "planning/cost/exclusions.h"
#include "planning/faults/recovery.h"
#include "sim/base/ranges.h"
#include "sim/model/system_model.h"
#include "sim/spec/part_owner.h"

namespace napkin::planning {

namespace {

using Settings = std::vector<std::string>;

/// With the modulo, a key stays if both remainders are equal. Other algorithms move only the share
/// of the new shards.
double moved_share(const std::string& algorithm, std::int64_t from, std::int64_t to) {
  const std::int64_t cycle = algorithm == "modulo" ? std::lcm(from, to) : to;
  return 1 - static_cast<double>(from) / static_cast<double>(cycle);
}

std::vector<Resharding> reshardings_between(const ScenarioPlan& before,
                                            const ScenarioPlan& after,
                                            const DataGrowth& growth) {
  constexpr double kUsualCopy = 20e6;  // as for the action `reshard`
  const std::vector<StoredData> all_data = stored_data(after, growth);
  const SystemModel model(after);
  std::vector<Resharding> moves;
  for (const ScenarioPlan::Part& part : after.parts) {
    const ScenarioPlan::Part* const old = before.find_part(part.name);
    const StoredData* const data = find_in(all_data, &part, &StoredData::part);
    const ComponentModel& component = model.of(part);
    const bool has_disks =
        data == nullptr ? component.is_database && is_in_system(part) : !data->keys.is_in_memory;
    if (old == nullptr || !has_disks || part.plan.profile.are_instances_interchangeable) {
      continue;
    }
    const std::vector<InstanceStep>& steps = part.plan.profile.instance_steps;
    Resharding move{part.name, old->plan.profile.instance_steps.front().count, steps.front().count};
    if (move.to <= move.from) {
      continue;
    }
    move.moved_share = moved_share(component.placement.value, move.from, move.to);
    move.bytes_per_second = data == nullptr ? kUsualCopy : data->keys.copy_bps / 8;
    // A new shard gets its rows once, and passes them on. A new node fetches its own copies.
    const double copies = steps.size() > 1 ? 1 : static_cast<double>(component.copies.value);
    const std::optional<Fact<double>>& row = component.row_bytes;
    if (data != nullptr) {
      move.moved_bytes = data->bytes * copies * move.moved_share;
    } else if (row && part.plan.profile.rows > 0) {
      move.moved_bytes =
          static_cast<double>(part.plan.profile.rows) * row->value * copies * move.moved_share;
    }
    moves.push_back(std::move(move));
  }
  return moves;
}

/// The reason of the most expensive configuration, or of one that may be enough.
DeadEnd dead_end_of(const Grid& grid, const std::vector<Configuration>& all, std::int64_t month) {
  using State = Configuration::State;
  DeadEnd end{month, {.arithmetic = "planning.vary allows no fleet as large as the present one"}};
  for (const Configuration& one : all) {
    const bool is_open = one.state == State::kUnsure || one.state == State::kUnpriced;
    if (one.state != State::kExceeded && one.state != State::kOpen &&
        (is_open || end.limit.verdict == Verdict::kMissed)) {
      end.settings = grid.settings(one.point);
      end.limit = {is_open ? Verdict::kInconclusive : Verdict::kMissed,
                   one.overload,
                   one.shortfall,
                   one.misfit,
                   one.state == State::kUnpriced ? one.without_price : Settings()};
    }
  }
  return end;
}

class StepSearch {
 public:
  StepSearch(Trials& trials,
             const PriceBook& prices,
             const std::function<void(const std::string&)>& tell,
             WholePlan& plan)
      : trials_(trials),
        prices_(prices),
        tell_(tell),
        plan_(plan),
        grid_(read_configurations(plan.keys.vary)),
        conditions_{plan.keys.survive.value_or(""), plan.keys.reserve},
        survival_(trials, conditions_.survive) {}

  void run() {
    PlanStep step{.last_month = -1};
    while (true) {
      tell_(fmt::format("testing how long the fleet of {} is enough",
                        plan_.keys.date_of(step.first_month)));
      const std::optional<Limit> limit = extend(step);
      if (step.last_month >= step.first_month) {
        keep(step);
      }
      std::optional<PlanStep> next = limit ? purchase_after(step) : std::nullopt;
      if (!next) {
        return;
      }
      step = std::move(*next);
      step.reason = limit;
    }
  }

 private:
  [[nodiscard]] const MonthDemand& demand(std::int64_t month) const {
    return plan_.demand[static_cast<std::size_t>(month)];
  }

  [[nodiscard]] Settings load_of(std::int64_t month) const {
    return plan_.parameter.settings(demand(month).needed);
  }

  void keep(PlanStep step) {
    step.confirmed_load = demand(step.last_month).needed;
    const Settings settings = joined(load_of(step.last_month), step.settings);
    const std::optional<Burst> burst = burst_for(trials_.whole_plan(settings));
    step.stays_down = burst && !recovers(trials_, settings, *burst);
    plan_.steps.push_back(std::move(step));
  }

  [[nodiscard]] std::optional<Limit> limit_by_arithmetic(const Settings& fleet,
                                                         std::int64_t month) const {
    const ScenarioPlan plan = trials_.load(joined(load_of(month), fleet)).plan;
    Limit limit{.arithmetic = lack_of_room(plan, demand(month).data, conditions_.reserve),
                .misfit = lack_of_memory(plan)};
    if (limit.arithmetic.empty()) {
      limit.arithmetic = lack_of_cores(plan, survival_, true);
    }
    return limit.arithmetic.empty() && !limit.misfit ? std::nullopt : std::optional(limit);
  }

  /// The same test as that of a purchase: runs with and without failures, then a longer one.
  [[nodiscard]] std::optional<Limit> limit_by_runs(const Settings& fleet, std::int64_t month) {
    const auto key = std::pair(fleet, demand(month).needed);
    if (const auto known = known_.find(key); known != known_.end()) {
      return known->second;
    }
    const Settings settings = joined(load_of(month), fleet);
    const CompiledScenario scenario = trials_.load(settings);
    const RunResult result = trials_.run(scenario);
    const std::optional<MachineMisfit> misfit = lack_of_processor(scenario.plan, result);
    Sustained sustained = misfit ? Sustained{Verdict::kMissed}
                                 : survival_.after_failures(sustained_in(result), settings);
    if (sustained.verdict == Verdict::kMet) {
      const std::optional<RunResult> longer = trials_.confirm(settings, size_of(result));
      sustained = longer ? sustained_in(*longer) : Sustained{Verdict::kInconclusive};
    }
    plan_.tried.push_back({key.second, fleet, sustained.verdict});
    return known_[key] =
               sustained.verdict == Verdict::kMet
                   ? std::nullopt
                   : std::optional(Limit{sustained.verdict, "", sustained.shortfall, misfit});
  }

  /// Moves the last month of a step as far as its fleet is enough. Returns the limit in the month
  /// after it; nothing at the end of the plan.
  std::optional<Limit> extend(PlanStep& step) {
    std::int64_t bad = step.last_month + 1;
    std::optional<Limit> limit;
    for (; bad <= plan_.keys.months; ++bad) {
      limit = limit_by_arithmetic(step.settings, bad);
      if (limit) {
        break;
      }
    }
    // Arithmetic is mostly close, so the first run is just below its limit.
    for (std::int64_t month = bad - 1; month > step.last_month;
         month = (step.last_month + bad + 1) / 2) {
      if (std::optional<Limit> found = limit_by_runs(step.settings, month)) {
        limit = std::move(found);
        bad = month;
      } else {
        step.last_month = month;
      }
      if (step.last_month + 1 == bad) {
        break;
      }
    }
    return limit;
  }

  /// If no fleet is enough for a whole step, a shorter step may still be possible.
  std::optional<PlanStep> purchase_after(const PlanStep& before) {
    const std::int64_t first = before.last_month + 1;
    const CompiledScenario old = trials_.load(before.settings);
    tell_(fmt::format("searching for the fleet of {}", plan_.keys.date_of(first)));
    for (std::int64_t months = std::min(plan_.keys.step_months, plan_.keys.months + 1 - first);;
         months = (months + 1) / 2) {
      const std::int64_t last = first + months - 1;
      const std::vector<Configuration> all = search_cheapest(
          trials_, grid_, {load_of(last), conditions_, prices_, demand(last).data, &old.plan});
      note_runs(all, demand(last).needed);
      const auto found = std::ranges::find_if(all, [](const Configuration& one) {
        return one.state == Configuration::State::kMet ||
               one.state == Configuration::State::kUnpriced;
      });
      if (found != all.end() && found->state == Configuration::State::kMet) {
        known_[{grid_.settings(found->point), demand(last).needed}] = std::nullopt;
        return step_of(*found, old, first, last);
      }
      if (months == 1) {
        plan_.dead_end = dead_end_of(grid_, all, first);
        return std::nullopt;
      }
    }
  }

  void note_runs(const std::vector<Configuration>& all, double load) {
    using State = Configuration::State;
    for (const Configuration& one : all) {
      if (one.state == State::kMet || one.state == State::kMissed || one.state == State::kUnsure) {
        plan_.tried.push_back({load, grid_.settings(one.point), one.verdict()});
      }
    }
  }

  [[nodiscard]] PlanStep step_of(const Configuration& fleet,
                                 const CompiledScenario& old,
                                 std::int64_t first,
                                 std::int64_t last) const {
    PlanStep step{
        .first_month = first, .last_month = last, .settings = grid_.settings(fleet.point)};
    for (std::size_t axis = 0; axis < fleet.values.size(); ++axis) {
      const std::string& path = grid_.axes()[axis].path;
      const std::string from = SystemModel(old.plan).value_text(path);
      if (from != fleet.values[axis]) {
        step.changes.push_back({path, from, fleet.values[axis]});
      }
    }
    const CompiledScenario now = trials_.load(step.settings);
    const BilledMonth month{.data = demand(first).data};
    step.extra_dollars = monthly_bill(now, prices_, month).fixed_dollars() -
                         monthly_bill(old, prices_, month).fixed_dollars();
    step.reshardings = reshardings_between(old.plan, now.plan, month.data);
    return step;
  }

  Trials& trials_;
  const PriceBook& prices_;
  const std::function<void(const std::string&)>& tell_;
  WholePlan& plan_;
  Grid grid_;
  Conditions conditions_;
  SurvivalTest survival_;
  std::map<std::pair<Settings, double>, std::optional<Limit>> known_;  // by fleet and load
};

}  // namespace

void find_steps(Trials& trials,
                const PriceBook& prices,
                const std::function<void(const std::string&)>& tell,
                WholePlan& plan) {
  StepSearch(trials, prices, tell, plan).run();
}

}  // namespace napkin::planning
