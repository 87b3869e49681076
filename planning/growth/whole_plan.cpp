#include "planning/growth/whole_plan.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "planning/changing_load.h"
#include "planning/growth/plan_steps.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/system_model.h"
#include "sim/scenario/places.h"
#include "sim/spec/part_owner.h"

namespace napkin::planning {

namespace {

double workload_rate(const CompiledScenario& scenario) {
  double rate = 0;
  for (const auto& [name, operation] : scenario.tree.workload->operations()) {
    rate += scenario.tree.workload->average_rate(operation);
  }
  return rate;
}

/// The busiest instance of each resource, by names such as "web (cores)". The cores of an
/// autoscaled fleet are those of its largest size.
std::map<std::string, double> resource_levels(const ScenarioPlan& plan, const RunResult& result) {
  std::map<std::string, double> levels;
  for (const ComponentResult& component : result.components) {
    for (const InstanceResult& instance : component.instances) {
      for (const ResourceResult& resource : instance.resources) {
        double& level = levels[fmt::format("{} ({})", component.name, resource.name)];
        level = std::max(level, level_of(result, resource));
      }
    }
    if (const Control* const scaler = autoscaler_of(plan, component.name)) {
      levels[component.name + " (cores)"] =
          busy_instances(Traffic::at_peak(plan), *plan.find_part(component.name)) / scaler->to;
    }
  }
  return levels;
}

/// Copies of a store have all its data, and take all its writes, so only shards spread those.
ResourceOutlook::Relief relief_of(const SystemModel& model,
                                  const RunResult& run,
                                  const ResourceOutlook& resource) {
  using Relief = ResourceOutlook::Relief;
  const ComponentModel* const owner = model.find(resource.name.substr(0, resource.name.find(" (")));
  if (owner == nullptr || owner->sizes.empty()) {
    return Relief::kNone;
  }
  const ComponentResult* const measured =
      find_in(run.components, owner->name(), &ComponentResult::name);
  const auto is_shared = [&](const ResourceResult& one) {
    const ComponentModel* const callee = model.find(one.waits_for);
    const auto grows = [&](const Fact<const Profile::Limit*>& limit) {
      return limit.value->name == one.name && limit.value->grows_with(callee->profile()) &&
             limit.key.ends_with(one.key.path);
    };
    return one.spans_instances && resource.name.ends_with("(" + one.name + ")") &&
           (callee == nullptr || std::ranges::none_of(owner->limits, grows));
  };
  if (measured != nullptr && !measured->instances.empty() &&
      std::ranges::any_of(measured->instances.front().resources, is_shared)) {
    return Relief::kNone;
  }
  const std::string& first = owner->sizes.front().key;
  return !owner->shards.key.empty() && (owner->is_database || first == owner->shards.key) &&
                 !first.ends_with(".nodes")
             ? Relief::kShards
             : Relief::kServers;
}

/// The parts of the plan that describe its fleets.
class PlanDetails {
 public:
  PlanDetails(Trials& trials, const PriceBook& prices, WholePlan& plan)
      : trials_(trials), prices_(prices), plan_(plan) {}

  void add_outlook() {
    constexpr double kWorthARow = 0.01;
    CompiledScenario today = trials_.load_at_peak({});
    plan_.today = std::make_shared<RunResult>(trials_.measure(today));
    add_work(today.plan);
    for (const auto& [name, level] : resource_levels(today.plan, *plan_.today)) {
      if (level >= kWorthARow) {
        add_resource({name, level}, [&, busy = level](const MonthDemand& month) {
          return busy >= kAlwaysBusy ? 1 : busy * month.peak / plan_.parameter.value();
        });
      }
    }
    const std::vector<StoredData> all = stored_data(today.plan);
    for (std::size_t index = 0; index < all.size(); ++index) {
      if (all[index].room) {
        add_resource({all[index].name(), all[index].level(), {}, true},
                     [&](const MonthDemand& month) {
                       return stored_data(today.plan, month.data)[index].level();
                     });
      }
    }
    const SystemModel model(today.plan);
    for (ResourceOutlook& resource : plan_.resources) {
      resource.relief = relief_of(model, *plan_.today, resource);
    }
    std::ranges::sort(plan_.resources, {}, [this](const ResourceOutlook& one) {
      return std::tuple(one.full_in.value_or(plan_.keys.months + 1), -one.level, one.name);
    });
  }

  /// The run of a step gives the bytes of all its months. A fleet whose size arithmetic cannot give
  /// needs a run for each month.
  void add_bills(const PlanStep& step) {
    const double first_workload = workload_rate(trials_.written(step.settings));
    RunResult run = *step.run;
    double run_load = step.confirmed_load;
    ScenarioPlan of_run = *step.run_plan;
    for (std::int64_t month = step.first_month; month <= step.last_month; ++month) {
      const MonthDemand& demand = plan_.demand[static_cast<std::size_t>(month)];
      const double load = month == 0 ? demand.load : plan_.parameter.at_least(demand.load);
      const CompiledScenario scenario = trials_.written(at_load(step, load));
      const bool has_rates = requests_of(traffic_of_month(scenario.plan)) > 0;
      const bool has_grown = workload_rate(scenario) != first_workload;
      const auto bill = [&] {
        return monthly_bill(scenario,
                            prices_,
                            {.run = &run,
                             .run_plan = &of_run,
                             .traffic = demand.load / (has_rates ? load : run_load),
                             .workload = demand.load / (has_grown ? load : plan_.parameter.value()),
                             .data = demand.data});
      };
      if (bill().may_save > 0 && load != run_load) {
        CompiledScenario whole = trials_.load(at_load(step, load));
        run = trials_.run(whole);
        of_run = std::move(whole.plan);
        run_load = load;
      }
      plan_.bills.push_back(bill());
    }
  }

  /// A resource causes a purchase if the purchase relieves it, and it would be the fullest one of
  /// its component otherwise.
  void add_courses() {
    const PlanStep today{.confirmed_load = plan_.parameter.value(), .run = plan_.today};
    const PlanStep* before = &today;
    for (PlanStep& step : plan_.steps) {
      auto old = levels_in(*std::exchange(before, &step), step.last_month);
      for (const auto& [name, level] : levels_in(step, step.last_month)) {
        const auto is_fuller = [component = name.substr(0, name.find('(')),
                                own = old[name]](const auto& other) {
          return other.first.starts_with(component) && other.second > own && own < 1;
        };
        if (step.reason && old[name] > std::max(0.3, 1.08 * level) &&
            std::ranges::none_of(old, is_fuller) &&
            find_in(plan_.courses, name, &ResourceCourse::name) == nullptr) {
          plan_.courses.push_back({name});
        }
      }
      for (const auto& [name, level] :
           resource_levels(trials_.whole_plan(at_load(step, step.confirmed_load)), *step.run)) {
        if (level > 0) {
          step.full_at = std::min(step.full_at.value_or(HUGE_VAL), step.confirmed_load / level);
        }
      }
    }
    for (const PlanStep& step : plan_.steps) {
      for (std::int64_t month = step.first_month; month <= step.last_month; ++month) {
        auto with = levels_in(step, month);
        auto without = levels_in(today, month);
        for (ResourceCourse& course : plan_.courses) {
          course.levels.push_back(with[course.name]);
          course.without_purchase.push_back(without[course.name]);
        }
      }
    }
  }

  void add_curve(const PlanStep& step) {
    std::vector<double> loads;
    for (const double share : {0.25, 0.5, 0.8, 1.0, 1.1, 1.25}) {
      add_once(loads, plan_.parameter.at_least(share * step.confirmed_load));
    }
    const double confirmed = plan_.parameter.at_least(step.confirmed_load);
    plan_.curve.resize(loads.size());
    trials_.run_side_by_side(loads.size(), [&](Trials& own, std::size_t index) {
      // The loads that the plan relies on get the effort of its other runs.
      const double load = loads[index];
      const bool is_known = load == confirmed && !has_daily_load(own.whole_plan());
      const auto run = [&] {
        CompiledScenario scenario = own.load_at_peak(at_load(step, load), RunPurpose::kTrial);
        return load <= confirmed ? own.run(scenario) : own.measure(scenario);
      };
      plan_.curve[index] = load_point(load, is_known ? *step.run : run());
      return true;
    });
  }

  /// Finds the resource behind each purchase, and the one to watch.
  void add_signs() {
    const PlanStep today{.confirmed_load = plan_.parameter.value(), .run = plan_.today};
    const PlanStep* before = &today;
    for (PlanStep& step : plan_.steps) {
      const PlanStep& old = *std::exchange(before, &step);
      step.busiest = fullest_in(step, step.last_month, &MonthDemand::needed, is_processing);
      if (!step.reason) {
        continue;
      }
      auto after = levels_in(step, step.first_month);
      auto without = levels_in(old, step.first_month);
      const auto is_relieved = [&](const ResourceUse& one) {
        return without[one.name] > 1.03 * after[one.name];
      };
      step.without_it = fullest_in(old, step.first_month, &MonthDemand::needed, is_relieved);
      if (!plan_.sign && step.first_month > 0) {
        plan_.sign = fullest_in(old, old.last_month, &MonthDemand::load, is_relieved);
      }
    }
    if (!plan_.sign) {
      plan_.sign = fullest_in(*before, before->last_month, &MonthDemand::load, is_processing);
    }
  }

  [[nodiscard]] bool measures(UnaskedAvailability unasked) const {
    constexpr double kSecondsOfFaults = 3000;  // simulated, for a usual number of kinds
    constexpr double kCheapEvents = 10e6;
    const double events = kSecondsOfFaults * events_per_second(*plan_.steps.back().run);
    return unasked == UnaskedAvailability::kAlways ||
           (unasked == UnaskedAvailability::kIfCheap && events <= kCheapEvents);
  }

  void add_availability(const PlanStep& step) {
    const double load = plan_.demand[static_cast<std::size_t>(step.last_month)].load;
    plan_.availability.push_back(
        step.availability
            ? *step.availability
            : sum_faults(trials_, at_load(step, plan_.parameter.at_least(load)), true));
  }

  void add_effects(const PlanStep& step) {
    const CompiledScenario scenario = trials_.load({});
    for (const ValueRange& range : scenario.tree.ranges) {
      const auto [lowest, highest] = ends_of(range);
      plan_.effects.push_back({range.path,
                               format_quantity(range.middle()),
                               format_quantity(range.lowest),
                               format_quantity(range.highest),
                               last_level(step, lowest),
                               last_level(step, highest)});
    }
    std::ranges::sort(plan_.effects, {}, [](const AssumptionEffect& one) {
      return std::pair(-std::abs(one.at_highest - one.at_lowest), one.path);
    });
  }

  /// A fleet whose runs do not prove its objectives has no margins.
  void add_margins(const PlanStep& step) {
    constexpr std::size_t kMargins = 3;
    if (step.doubt) {
      return;
    }
    const auto months = plan_.demand.begin();
    const auto busiest = std::ranges::max_element(
        months + step.first_month, months + step.last_month + 1, {}, &MonthDemand::peak);
    plan_.margins =
        nearest_margins(trials_, at_load(step, plan_.parameter.round(busiest->peak)), kMargins);
    plan_.month_of_margins = busiest - months;
  }

 private:
  [[nodiscard]] std::vector<std::string> at_load(const PlanStep& step, double load) const {
    return joined(plan_.parameter.settings(load), step.settings);
  }

  /// The use of each resource of a fleet at the peak of a month.
  [[nodiscard]] std::map<std::string, double> levels_in(const PlanStep& step,
                                                        std::int64_t month) const {
    const MonthDemand& demand = plan_.demand[static_cast<std::size_t>(month)];
    const ScenarioPlan fleet = trials_.whole_plan(at_load(step, step.confirmed_load));
    std::map<std::string, double> levels = resource_levels(fleet, *step.run);
    for (auto& [name, level] : levels) {
      level *= demand.peak / step.confirmed_load;
    }
    for (const StoredData& data : stored_data(fleet, demand.data)) {
      levels[data.name()] = data.level();
    }
    return levels;
  }

  static bool is_processing(const ResourceUse& one) {
    return one.name.ends_with("(cores)") || one.name.ends_with("(disk)") ||
           one.name.ends_with("(vcpus)");
  }

  /// The fullest of the wanted resources of a fleet, at one of the loads of a month.
  [[nodiscard]] std::optional<ResourceUse> fullest_in(
      const PlanStep& step,
      std::int64_t month,
      double MonthDemand::* load,
      const std::function<bool(const ResourceUse&)>& is_wanted) const {
    const MonthDemand& demand = plan_.demand[static_cast<std::size_t>(month)];
    const std::vector<std::string> of_data =
        collected(stored_data(trials_.whole_plan(step.settings)), &StoredData::name);
    std::optional<ResourceUse> fullest;
    for (const auto& [name, level] : levels_in(step, month)) {
      const bool is_data = find_in(of_data, name) != nullptr;
      const ResourceUse use{
          name, is_data ? level : level * demand.*load / demand.peak, month, is_data};
      if (use.level > (fullest ? fullest->level : 0) && is_wanted(use)) {
        fullest = use;
      }
    }
    return fullest;
  }

  void add_work(const ScenarioPlan& today) {
    const Traffic traffic = Traffic::at_peak(today);
    for (const Traffic::Operation& operation : traffic.operations()) {
      double work = 0;
      for (const Profile::Work& piece : operation.profile->works) {
        work += piece.servers == 0 ? piece.times * piece.time.mean() : 0;
      }
      if (work > 0 && is_in_system(*operation.part) &&
          (operation.requests > 0 || requests_of(traffic, operation.part) == 0)) {
        plan_.work_ns.emplace_back(operation.part->name + "." + operation.profile->name, work);
      }
    }
  }

  void add_resource(ResourceOutlook resource,
                    const std::function<double(const MonthDemand&)>& level_in) {
    const auto full = std::ranges::find_if(
        plan_.demand, [&](const MonthDemand& month) { return level_in(month) >= 1; });
    if (full != plan_.demand.end()) {
      resource.full_in = full - plan_.demand.begin();
    }
    plan_.resources.push_back(std::move(resource));
  }

  /// The level of the busiest resource at the highest peak. A run at half of the load gives it, so
  /// that a level above 100% shows.
  [[nodiscard]] double last_level(const PlanStep& step, const std::string& end) {
    const ScenarioPlan written = trials_.load(joined(step.settings, {end})).plan;
    Diagnostics diagnostics;
    const std::optional<LoadParameter> parameter =
        LoadParameter::find(written, plan_.keys.growth.of, diagnostics);
    diagnostics.throw_if_any();
    PlanningKeys keys = planning_keys(written);
    keys.months = std::min(keys.months, step.last_month);
    const std::vector<MonthDemand> demand = demand_by_month(keys, *parameter);
    const double peak = std::ranges::max(demand, {}, &MonthDemand::peak).peak;
    const double half = plan_.parameter.at_least(step.confirmed_load / 2);
    double level = 0;
    CompiledScenario halved =
        trials_.load_at_peak(joined(joined(step.settings, {end}), parameter->settings(half)));
    for (const auto& [name, busy] : resource_levels(halved.plan, trials_.measure(halved))) {
      level = std::max(level, busy * peak / half);
    }
    for (const StoredData& data : stored_data(written, demand.back().data)) {
      level = std::max(level, data.level());
    }
    return level;
  }

  Trials& trials_;
  const PriceBook& prices_;
  WholePlan& plan_;
};

}  // namespace

double WholePlan::total_dollars() const {
  double sum = 0;
  for (std::size_t month = 1; month < bills.size(); ++month) {
    sum += bills[month].dollars;
  }
  return sum;
}

Verdict WholePlan::verdict() const {
  std::vector<Verdict> verdicts = collected(availability, &AvailabilityReport::verdict);
  verdicts.push_back(dead_end ? dead_end->limit.verdict : Verdict::kMet);
  verdicts.push_back(unavailable ? unavailable->limit.verdict : Verdict::kMet);
  for (const PlanStep& step : steps) {
    verdicts.push_back(step.doubt ? Verdict::kInconclusive : Verdict::kMet);
  }
  const bool is_open = !stop_reason.empty() || find_in(verdicts, Verdict::kInconclusive) != nullptr;
  return find_in(verdicts, Verdict::kMissed) != nullptr ? Verdict::kMissed
         : is_open                                      ? Verdict::kInconclusive
                                                        : Verdict::kMet;
}

WholePlan make_whole_plan(Trials& trials,
                          const PriceBook& prices,
                          const std::function<void(const std::string&)>& tell,
                          UnaskedAvailability unasked) {
  const ScenarioPlan written = trials.whole_plan();
  const PlanningKeys keys = planning_keys(written);
  const PlanningPlaces places = planning_places(written);
  const LoadParameter parameter = find_parameter(trials, keys.growth.of);
  WholePlan plan{.keys = keys,
                 .parameter = parameter,
                 .currency = prices.currency(),
                 .demand = demand_by_month(keys, parameter),
                 .name = written.keys.name,
                 .price_file = prices.name(),
                 .has_own_objectives = trials.has_own_objectives()};
  PlanDetails details(trials, prices, plan);
  trials.until_stopped([&] {
    // A fleet may have too few or too many parts for the failures.
    blame(places.or_section(places.survive), [&] { find_steps(trials, prices, tell, plan); });
  });
  trials.until_stopped([&] {  // most bills need no run, so a stopped plan has them too
    for (const PlanStep& step : plan.steps) {
      details.add_bills(step);
    }
  });
  trials.until_stopped([&] {
    if (!trials.stop_reason().empty()) {
      return;
    }
    tell("measuring the resources");
    details.add_outlook();
    if (plan.steps.empty()) {
      return;
    }
    details.add_courses();
    details.add_signs();
    Diagnostics checked;
    const bool asks_availability = !monthly_objectives(written, checked).empty();
    const auto add_availability = [&] {
      tell("measuring the damage of each fault");
      details.add_availability(plan.steps.front());
      if (plan.steps.size() > 1) {
        details.add_availability(plan.steps.back());
      }
    };
    if (asks_availability) {
      add_availability();
    }
    plan.is_decided = true;
    tell("measuring the latency over the load");
    details.add_curve(plan.steps.back());
    blame(places.or_section(places.growth), [&] { details.add_effects(plan.steps.back()); });
    tell("finding the nearest margins");
    details.add_margins(plan.steps.front());
    if (!asks_availability && details.measures(unasked)) {
      add_availability();
    }
  });
  if (const std::optional<Guess> best = trials.best_so_far()) {
    plan.best_so_far = plan.guess;
    plan.finding_so_far = best->finding ? best : std::nullopt;
  }
  std::erase_if(plan.curve, [](const LoadPoint& one) { return one.load == 0; });  // not finished
  plan.stop_reason = trials.stop_reason();
  plan.effort = trials.effort();
  return plan;
}

}  // namespace napkin::planning
