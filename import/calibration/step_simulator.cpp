#include "import/calibration/step_simulator.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "import/traces/samples.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/model/assumptions.h"
#include "sim/model/system_model.h"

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

std::string difference_text(const ScenarioPlan& plan, const Prediction& simulated) {
  const LoadStep& step = simulated.step;
  const std::string load = format_quantity(QuantityKind::kRate, step.load);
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
  return fmt::format("at {}, the real {} was {}, and that of the model is {}",
                     load,
                     find_in(kMeasuredKeys, step.latencies[worst].share, &MeasuredKey::share)->name,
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
  return range.path == "params.cpu_saving" && !doubts_of(written_.plan).low_load_cpus.empty();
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

Prediction StepSimulator::predict(Values values, const LoadStep& step, double highest) {
  const std::optional<MeasuredLoad> traced = evidence_keys(written_.plan).traced;
  const double measured = traced ? traced->load : parameter_.value();
  const double grown =
      highest > measured ? std::clamp((step.load - measured) / (highest - measured), 0.0, 1.0) : 1;
  for (const ValueRange& range : written_.tree.ranges) {
    if (is_cpu_saving(range)) {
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
  return {
      step,
      collected(step.latencies,
                [&result](const MeasuredLatency& one) { return result.latencies.at(one.share); }),
      result.errors,
      result.is_overloaded};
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
  RunResult result = runner_.run(scenario, 0, {});
  if (const double times = times_longer_for_tail(result, step.load); times > 1 && result.complete) {
    run.duration =
        result.warm_up + Law::to_duration(times * static_cast<double>(result.measured().count()));
    result = runner_.run(scenario, 0, {});
  }
  if (!result.complete || !runner_.go_on()) {
    throw CalibrationStopped{result.incomplete_reason};
  }
  Histogram all;
  double failed = 0;
  double finished = 0;
  for (const OperationResult& operation : result.operations) {
    if (is_of_users(scenario.plan, operation.name)) {
      all.merge(operation.latency);
      failed += static_cast<double>(operation.tally.failed_total());
      finished += static_cast<double>(operation.tally.finished());
    }
  }
  Simulated simulated{.errors = failed / std::max(finished, 1.0),
                      .is_overloaded = !result.overloads.empty()};
  for (const MeasuredKey& key : kMeasuredKeys) {
    simulated.latencies[key.share] =
        all.empty()
            ? kFailedLatency
            : std::max(1.0,
                       key.share == 0 ? all.mean()
                                      : static_cast<double>(all.value_at_quantile(key.share)));
  }
  return simulated;
}

std::string StepSimulator::difference_at(const Values& values,
                                         const LoadStep& step,
                                         double highest) {
  const Prediction exact = predict(values, step, highest);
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
    if (nearest.error() <= kEvidenceErrorMax && !hides_failures(written_.plan, nearest)) {
      return "";
    }
  }
  return difference_text(written_.plan, exact);
}

std::string missed_evidence(const LoadRequest& scenario, const planning::Runner& runner) {
  const EvidenceKeys evidence = evidence_keys(runner.load(scenario).plan);
  const std::vector<MeasuredLoad> all =
      evidence.traced ? joined({*evidence.traced}, evidence.tests) : evidence.tests;
  if (all.empty()) {
    return evidence.differs.value_or("");
  }
  StepSimulator simulator(scenario, runner);
  const double highest = std::ranges::max(all, {}, &MeasuredLoad::load).load;
  for (const MeasuredLoad& measured : all) {
    if (std::string text = simulator.difference_at({}, step_from(measured), highest);
        !text.empty()) {
      return text;
    }
  }
  return "";
}

}  // namespace napkin::traced
