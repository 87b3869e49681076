#include "import/calibration/step_simulator.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "import/traces/samples.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/model/assumptions.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"
#include "sim/random/math.h"
#include "sim/scenario/input_basis.h"

namespace napkin::traced {

namespace {

LoadParameter rate_parameter_of(const ScenarioPlan& plan) {
  Diagnostics diagnostics;
  const std::optional<LoadParameter> parameter = LoadParameter::find(plan, "load", diagnostics);
  if (!parameter || !parameter->read("1/s", diagnostics)) {
    throw ScenarioError(diagnostics);
  }
  return *parameter;
}

/// Other operations of a result are deliveries of messages and the like.
bool is_of_users(const ScenarioPlan& plan, const std::string& operation) {
  return std::ranges::any_of(plan.parts, [&operation](const ScenarioPlan::Part& part) {
    const Profile& profile = part.plan.profile;
    return profile.load && !profile.load->is_closed &&
           find_in(profile.measured, operation) != nullptr;
  });
}

/// True if failures broke an objective in the test, and the model gives no reason for them.
bool hides_failures(const ScenarioPlan& plan, const Prediction& simulated) {
  const double real = simulated.step.errors.value_or(0);
  return !simulated.is_overloaded && simulated.errors < real / 4 &&
         std::ranges::any_of(
             plan.expectations,
             [real](const Expectation& one) {
               return one.measure.function == "error_rate" && real > one.limit.value;
             });
}

/// The factor by which a run at this load must grow, so that its p99 is more than chance.
double times_longer_for_tail(const RunResult& result, double load) {
  constexpr double kRequestsMin = 1'000;      // ten beyond p99
  constexpr double kRequestsWanted = 10'000;  // p99 is then known within about 5%
  constexpr double kEventsMax = 1e6;          // timers may cost far more than rare requests
  const double requests = load * to_seconds(result.measured()) * result.replications;
  return requests >= kRequestsMin || requests <= 0
             ? 1
             : std::min(kRequestsWanted / requests,
                        kEventsMax / std::max(static_cast<double>(result.events), 1.0));
}

std::map<std::string, std::pair<double, double>> used_cores(const ScenarioPlan& plan,
                                                            const RunResult& result) {
  std::map<std::string, std::pair<double, double>> cores;
  for (const ComponentResult& component : result.components) {
    const ScenarioPlan::Part* const part = plan.find_part(component.name);
    for (const InstanceResult& instance : component.instances) {
      const ResourceResult* const own = find_in(instance.resources, "cores", &ResourceResult::name);
      if (own != nullptr && part != nullptr && !part->plan.profile.servers.empty()) {
        const auto each = static_cast<double>(part->plan.profile.servers.front().each);
        cores[component.name].first += each * own->utilisation;
        cores[component.name].second += each;
      }
    }
  }
  return cores;
}

std::string difference_text(const ScenarioPlan& plan, const Prediction& simulated) {
  const LoadStep& step = simulated.step;
  const std::string load = format_quantity(QuantityKind::kRate, step.load);
  if (simulated.throughput_error() > 0 && simulated.busiest > 1) {
    return fmt::format(
        "the real system completed {}, and the model is full at {}",
        format_quantity(QuantityKind::kRate,
                        round_to_digits(step.load * (1 - step.errors.value_or(0)), 3)),
        format_quantity(QuantityKind::kRate, round_to_digits(step.load / simulated.busiest, 3)));
  }
  if (simulated.do_failures_differ() || hides_failures(plan, simulated)) {
    return fmt::format("at {}, {:.3g}% of the real requests failed, and {:.3g}% fail in the model",
                       load,
                       100 * step.errors.value_or(0),
                       100 * simulated.errors);
  }
  const auto error_of = [&](std::size_t index) {
    return std::abs(simulated.latencies[index] / step.latencies[index].nanoseconds - 1);
  };
  std::size_t worst = 0;
  for (std::size_t index = 1; index < step.latencies.size(); ++index) {
    worst = error_of(index) > error_of(worst) ? index : worst;
  }
  return fmt::format("at {}, the real {}{} was {}, and that of the model is {}",
                     load,
                     find_in(kMeasuredKeys, step.latencies[worst].share, &MeasuredKey::share)->name,
                     step.operation.empty() ? "" : " of " + step.operation,
                     time_text(step.latencies[worst].nanoseconds),
                     time_text(simulated.latencies[worst]));
}

}  // namespace

/// Without the last digits that a share gets as a percentage: 32.8%, not 32.800000000000004%.
std::string fitted_value_text(const Quantity& value) {
  return value.kind == QuantityKind::kRatio
             ? fmt::format("{}%", round_to_digits(100 * value.value, 9))
             : format_quantity(value);
}

StepSimulator::StepSimulator(LoadRequest scenario, planning::Runner runner)
    : scenario_(std::move(scenario)),
      runner_(std::move(runner)),
      written_(load({})),
      parameter_(rate_parameter_of(written_.plan)) {}

bool StepSimulator::is_cpu_saving(const ValueRange& range) const {
  return range.path == "params.cpu_saving" && !measured_cpus(written_.plan.root).empty();
}

double StepSimulator::share_of_saving(const std::string& component) const {
  if (evidence_keys(written_.plan).saving_follows == component) {
    return 1;
  }
  const auto work_with = [&](const std::string& saving) {
    const CompiledScenario scenario = load({"params.cpu_saving=" + saving});
    double work = 0;
    for (const ForecastLoad& one : forecast_loads(Traffic(scenario.plan))) {
      work += one.part->name == component ? one.work_seconds_per_second : 0;
    }
    return work;
  };
  const double whole = work_with("0%");
  return whole > 0 ? 2 * (1 - work_with("50%") / whole) : 0;
}

CompiledScenario StepSimulator::load(const std::vector<std::string>& settings) const {
  LoadRequest request = scenario_;
  request.settings = joined(std::move(request.settings), settings);
  return runner_.load(request);
}

/// Requests with one name, such as its fast and its slow ones, keep their proportion.
std::vector<std::string> StepSimulator::mix_settings(const LoadStep& step) const {
  const SystemModel model(written_.plan);
  std::vector<std::string> settings;
  if (step.mix.empty() || model.loads().size() != 1 || model.loads().front()->mix.empty()) {
    return settings;
  }
  const std::vector<LoadShape::Request>& requests = model.loads().front()->mix;
  std::map<std::string, double> written;
  constexpr double kLeast = 1e-9;
  for (const LoadShape::Request& request : requests) {
    written[request.operation] += request.share + kLeast;
  }
  const std::vector<std::string> shares =
      shares_text(collected(requests, [&](const LoadShape::Request& one) {
        return (step.mix.contains(one.operation) ? step.mix.at(one.operation) + kLeast : kLeast) *
               (one.share + kLeast) / written[one.operation];
      }));
  for (std::size_t index = 0; index < shares.size(); ++index) {
    settings.push_back(requests[index].share_key + "=" + shares[index]);
  }
  return settings;
}

const StepSimulator::Simulated& StepSimulator::simulated(Values values,
                                                         const LoadStep& step,
                                                         double highest) {
  const std::optional<MeasuredLoad> traced = evidence_keys(written_.plan).traced;
  const double measured = traced ? traced->load : parameter_.value();
  const double grown = highest > measured
                           ? std::clamp((step.load - measured) / (highest - measured), 0.0, 1.0)
                       : traced ? 0
                                : 1;
  for (const ValueRange& range : written_.tree.ranges) {
    if (is_cpu_saving(range) && !evidence_keys(written_.plan).saving_follows) {
      Quantity& saving = values.try_emplace(range.path, range.middle()).first->second;
      saving = make_quantity(saving.kind, std::round(200 * grown * saving.value) / 200);
    }
  }
  std::vector<std::string> settings = joined(parameter_.settings(step.load), mix_settings(step));
  for (const auto& [path, value] : values) {
    settings.push_back(path + "=" + fitted_value_text(value));
  }
  const auto [found, is_new] = known_.try_emplace({settings, step.is_even.value_or(false)});
  Simulated& result = found->second;
  if (is_new) {
    result = simulate(settings, step);
  }
  return result;
}

Prediction StepSimulator::predict(const Values& values, const LoadStep& step, double highest) {
  constexpr double kQueueFactor = 10;  // that of M/M/1 between 50% and 95% busy
  const Simulated& result = simulated(values, step, highest);
  const auto own = result.latencies.find(step.operation);
  Prediction prediction{.step = step,
                        .latencies = collected(step.latencies,
                                               [&](const MeasuredLatency& one) {
                                                 return own == result.latencies.end()
                                                            ? one.nanoseconds
                                                            : own->second.at(one.share);
                                               }),
                        .errors = result.errors,
                        .is_overloaded = result.is_overloaded,
                        .busiest = result.busiest,
                        .latency_limit = tightest_latency_limit(written_.plan)};
  if (step.is_throughput && step.errors.value_or(0) < 0.01 && !step.latencies.empty() &&
      result.busiest > 0) {
    LoadStep half = step;
    half.load = round_to_digits(step.load / std::max(2 * result.busiest, 1.0), 3);
    const MeasuredLatency& usual = step.latencies.front();
    prediction.is_saturated =
        usual.nanoseconds >
        kQueueFactor * simulated(values, half, highest).latencies.at("").at(usual.share);
  }
  for (const auto& [name, point] : step.cpus) {
    const auto [busy, all] =
        result.cores.contains(name) ? result.cores.at(name) : std::pair(0.0, 1.0);
    prediction.cpu_error =
        prediction.cpu_error.value_or(0) +
        std::abs(math::log(std::max(busy, 1e-9) / (point.is_share ? all : 1) / point.busy)) /
            static_cast<double>(step.cpus.size());
  }
  return prediction;
}

/// A run has the length of the scenario, but at most 20,000 requests. If it has too few for a p99,
/// a longer one replaces it.
StepSimulator::Simulated StepSimulator::simulate(std::vector<std::string> settings,
                                                 const LoadStep& step) const {
  constexpr double kRequestsMax = 20'000;
  constexpr double kFailedLatency = 1e12;
  if (step.is_even.value_or(false)) {
    const CompiledScenario random = load(settings);
    const SystemModel model(random.plan);
    for (const LoadShape* const shape : model.loads()) {
      settings = joined(std::move(settings), settings_of(shape->evenly));
    }
  }
  CompiledScenario scenario =
      load(joined(std::move(settings), {"timeline=[]", "expect=[]", "claims=[]"}));
  RunKeys& run = scenario.plan.keys.run;
  run.trace = false;
  run.duration = std::min(
      run.duration,
      run.warm_up.length + Law::to_duration(1e9 * std::clamp(kRequestsMax / step.load, 5.0, 1e8)));
  RunResult result = runner_.run(scenario, {}, {});
  if (const double times = times_longer_for_tail(result, step.load); times > 1 && result.complete) {
    run.duration =
        result.warm_up + Law::to_duration(times * static_cast<double>(result.measured().count()));
    result = runner_.run(scenario, {}, {});
  }
  if (!result.complete || !runner_.go_on()) {
    throw CalibrationStopped{result.incomplete_reason};
  }
  std::map<std::string, Histogram> latencies;
  latencies.try_emplace("");
  double failed = 0;
  double finished = 0;
  for (const OperationResult& operation : result.operations) {
    if (is_of_users(scenario.plan, operation.name)) {
      latencies[""].merge(operation.latency);
      if (!operation.latency.empty()) {
        latencies[operation.name].merge(operation.latency);
      }
      failed += static_cast<double>(operation.tally.failed_total());
      finished += static_cast<double>(operation.tally.finished());
    }
  }
  Simulated simulated{.errors = failed / std::max(finished, 1.0),
                      .is_overloaded = !result.overloads.empty()};
  for (const ResourceForecast& one : steady_loads(Traffic(scenario.plan)).known) {
    simulated.busiest =
        std::max(simulated.busiest, one.rejects || one.bound.may_be_less ? 0 : one.load);
  }
  simulated.cores = used_cores(scenario.plan, result);
  for (const auto& [name, all] : latencies) {
    for (const MeasuredKey& key : kMeasuredKeys) {
      simulated.latencies[name][key.share] =
          all.empty()
              ? kFailedLatency
              : std::max(1.0,
                         key.share == 0 ? all.mean()
                                        : static_cast<double>(all.value_at_quantile(key.share)));
    }
  }
  return simulated;
}

std::string StepSimulator::difference_at(const Values& values,
                                         const LoadStep& step,
                                         double highest,
                                         bool is_only_load) {
  Prediction exact = predict(values, step, highest);
  // At one load, a small difference may be a CPU time that is several times too long.
  exact.latency_limit = is_only_load ? 0 : exact.latency_limit;
  Prediction nearest = exact;
  for (const double factor : {1.0, 1.07, 0.93}) {
    LoadStep moved = step;
    moved.load = factor == 1 ? step.load : round_to_digits(factor * step.load, 3);
    const Prediction other = predict(values, moved, highest);
    for (std::size_t index = 0; index < step.latencies.size(); ++index) {
      double& latency = nearest.latencies[index];
      latency = std::clamp(step.latencies[index].nanoseconds,
                           std::min(latency, other.latencies[index] / (1 + step.unseen)),
                           std::max(latency, other.latencies[index]));
    }
    nearest.errors = std::clamp(step.errors.value_or(0),
                                std::min(nearest.errors, other.errors),
                                std::max(nearest.errors, other.errors));
    nearest.is_overloaded = nearest.is_overloaded || other.is_overloaded;
    const auto is_near = [](const MeasuredLatency& real, double model) {
      return !are_far_apart(real.nanoseconds, model);
    };
    nearest.is_saturated = exact.is_saturated && exact.relevant_error() <= kEvidenceErrorMax;
    if (step.operation.empty() ? nearest.relevant_error() <= kEvidenceErrorMax &&
                                     !hides_failures(written_.plan, nearest)
                               : std::ranges::equal(step.latencies, nearest.latencies, is_near)) {
      return "";
    }
  }
  return difference_text(written_.plan, exact);
}

std::vector<LoadStep> steps_of(const EvidenceKeys& evidence) {
  std::vector<LoadStep> steps = collected(
      evidence.traced ? joined({*evidence.traced}, evidence.tests) : evidence.tests, step_from);
  for (const auto& [name, route] : evidence.routes) {
    steps.emplace_back(step_from(route)).operation = name;
  }
  return steps;
}

std::string missed_evidence(const LoadRequest& scenario, const planning::Runner& runner) {
  const EvidenceKeys evidence = evidence_keys(runner.load(scenario).plan);
  const std::vector<LoadStep> all = steps_of(evidence);
  if (all.empty()) {
    return evidence.differs.value_or("");
  }
  StepSimulator simulator(scenario, runner);
  const double highest = std::ranges::max(all, {}, &LoadStep::load).load;
  for (const LoadStep& step : all) {
    if (std::string text =
            simulator.difference_at({}, step, highest, only_load(evidence).has_value());
        !text.empty()) {
      return text;
    }
  }
  return "";
}

}  // namespace napkin::traced
