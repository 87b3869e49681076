// An autoscaled fleet is billed with its mean size. Arithmetic gives that size if the autoscaler
// holds the utilisation at a target, and the load is steady or daily. Other controllers need a run.
// Without one, the bill takes their sizes from the steady state, and calls them a guess.

#include "planning/cost/billed_month.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/model/autoscaling.h"
#include "sim/model/forecast.h"

namespace napkin::planning {

namespace {

/// The mean number of instances after the warm-up. An instance is paid while it starts.
double mean_instances(const RunResult& result,
                      const std::string& name,
                      const Control& control,
                      double first) {
  double size = first;
  double sum = 0;
  Time since = result.warm_up;
  for (const ComponentDecision& decision : result.decisions) {
    if (decision.type == DecisionType::kScaled && decision.component == name) {
      const Time until = std::max(decision.time, since);
      const auto next = static_cast<double>(decision.value);
      sum += size * to_seconds(until - since);
      sum += until > result.warm_up ? std::max(next - size, 0.0) * to_seconds(control.takes) : 0;
      size = next;
      since = until;
    }
  }
  if (result.decisions_left_out > 0) {  // the sizes after the last known decision may be any
    const Time until = std::max(result.decisions.back().time, since);
    sum += size * to_seconds(until - since);
    size = control.to;
    since = until;
  }
  return (sum + size * to_seconds(result.duration - since)) / to_seconds(result.measured());
}

/// True if the fleet cannot stay below `from`. A controller with a target applies this limit at
/// each decision. A script or a condition applies it only with a change, which a run must show.
bool enforces_least_size(const Control& control, const std::string& name, const RunResult* run) {
  const auto resizes_it = [&name](const ComponentDecision& decision) {
    return decision.type == DecisionType::kScaled && decision.component == name;
  };
  return control.keep || ((control.script || control.add) && run != nullptr &&
                          std::ranges::any_of(run->decisions, resizes_it));
}

/// The number of instances that the work of the run kept busy.
double measured_work(const RunResult& run, const std::string& part) {
  double seconds = 0;
  for (const InstanceResult& instance :
       find_in(run.components, part, &ComponentResult::name)->instances) {
    const ResourceResult* const cores = find_in(instance.resources, "cores", &ResourceResult::name);
    seconds += cores == nullptr || cores->capacity <= 0
                   ? 0
                   : to_seconds(cores->busy_time) / static_cast<double>(cores->capacity);
  }
  return seconds * run.per_second(1);
}

/// True if the delays of an autoscaler matter, because the load changes within minutes.
bool has_quick_changes(const ScenarioPlan& plan) {
  return !has_daily_load(plan) &&
         (!plan.keys.timeline.empty() ||
          std::ranges::any_of(plan.parts, [](const ScenarioPlan::Part& part) {
            const std::optional<LoadShape>& load = part.plan.profile.load;
            return load && (load->is_closed || load->is_recorded || !load->spikes.empty() ||
                            !load->curve.empty());
          }));
}

/// The bill multiplies the requests, but the misses of a cache do not grow in proportion.
Traffic with_misses_at(const Traffic& traffic, double times) {
  if (traffic.caches().empty() || times == 1) {
    return traffic;
  }
  std::map<std::string, double> shares;
  const Traffic scaled = traffic.scaled(times);
  for (const Traffic::Cache& cache : scaled.caches()) {
    if (cache.is_known()) {
      shares[cache.name()] = cache.fetch_share;
    }
  }
  return traffic.with_misses(shares);
}

}  // namespace

MonthlyLoad::MonthlyLoad(const ScenarioPlan& plan, const BilledMonth& month)
    : plan_(plan),
      run_(month.run),
      factor_(planning_keys(plan).average * month.traffic),
      traffic_(with_misses_at(traffic_of_month(plan), factor_)) {
  if (run_ != nullptr) {
    of_run_.emplace(traffic_between(
        month.run_plan == nullptr ? plan : *month.run_plan, run_->warm_up, run_->duration));
  }
}

double MonthlyLoad::factor_of(const std::string& part) const {
  if (!of_run_) {
    return factor_;
  }
  // The requests that only a run shows follow those of the whole system.
  const double own = requests_of(*of_run_, of_run_->plan().find_part(part));
  const double in_run = own > 0 ? own : requests_of(*of_run_);
  return in_run > 0
             ? factor_ * (requests_of(traffic_, own > 0 ? plan_.find_part(part) : nullptr) / in_run)
             : factor_;
}

PaidFleet MonthlyLoad::steady_fleet(const ScenarioPlan::Part& part,
                                    const Control& control,
                                    double written) const {
  constexpr double kSteps = 48;
  constexpr double kNoise = 1.1;
  const std::vector<ForecastLoad> loads = forecast_loads(traffic_);
  const ForecastLoad* const load = find_in(loads, &part, &ForecastLoad::part);
  const double forecast = load == nullptr ? 0 : factor_ * load->busy_instances();
  const double measured =
      run_ == nullptr ? 0 : factor_of(part.name) * measured_work(*run_, part.name);
  const double mean = measured > kNoise * forecast ? measured : forecast;
  // A run also shows the work that arithmetic does not know.
  const Leeway bound = run_ == nullptr && load != nullptr ? load->work_bound : Leeway{};
  const ScenarioPlan::Part* const leading = forecast > 0 ? &part : nullptr;
  const double usual = requests_of(traffic_, leading);
  double sum = 0;
  double settled_sum = 0;
  for (int step = 0; step < kSteps; ++step) {
    const double now =
        requests_of(traffic_of_month(plan_, step / kSteps, (step + 1) / kSteps), leading);
    const double busy = usual > 0 ? mean * now / usual : mean;
    sum += steady_size(control, {busy, bound}, written).times;
    settled_sum += std::max(settled_size(control, busy).value_or(0), 1.0);
  }
  const bool has_work = run_ != nullptr || requests_of(traffic_, &part) > 0;
  return {sum / kSteps, settled_sum / kSteps, has_work && sum == settled_sum};
}

PaidFleet MonthlyLoad::fleet_of(const std::string& part, double written) const {
  const Control* const control = autoscaler_of(plan_, part);
  if (control == nullptr) {
    return {written, written};
  }
  const bool is_enforced = enforces_least_size(*control, part, run_);
  const double least = is_enforced ? control->from : std::min(written, control->from);
  if (is_enforced && least == control->to) {
    return {least, least};
  }
  const ScenarioPlan::Part& own = *plan_.find_part(part);
  if (settled_size(*control, 0) && !has_quick_changes(plan_)) {
    return steady_fleet(own, *control, written);
  }
  if (!of_run_ || run_->measured() <= Duration{0}) {
    return {steady_fleet(own, *control, written).instances, least, false};
  }
  const auto first =
      static_cast<double>(of_run_->plan().find_part(part)->plan.profile.servers.front().instances);
  const double measured = mean_instances(*run_, part, *control, first);
  const double times = factor_of(part);
  return {std::clamp(measured * times, least, std::max(measured, control->to)),
          least,
          std::abs(times - 1) < 0.05};
}

}  // namespace napkin::planning
