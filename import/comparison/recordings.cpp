#include "import/comparison/recordings.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/traces/facts_file.h"
#include "import/traces/open_waits.h"
#include "planning/capacity/capacity.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

/// A change fails if it certainly leaves less than the first share of the capacity, and passes if
/// it certainly leaves more than the second. The first one allows for another machine.
constexpr double kCapacityFailsBelow = 0.9;
constexpr double kCapacityPassesAbove = 0.8;

/// The same for the factor of a mean latency.
constexpr double kLatencyFailsAbove = 1.25;
constexpr double kLatencyPassesBelow = 1.6;

/// Users notice no smaller change of a latency, in nanoseconds.
constexpr double kNoticedTime = 2e6;

/// The noise of two searches with the same random numbers.
constexpr double kSearchNoise = 0.03;

/// The blocks of a smaller recording give no interval, and fewer requests no mean.
constexpr double kTracesMin = 200;
constexpr double kRootTracesMin = 50;

/// The measured requests of one run of a search, at the peak.
constexpr double kRequestsOfRun = 10'000;

/// Gives the operations of users their shares in the common mix. The `added` ones keep their share
/// of the recording.
Model with_mix(const TracedSystem& system, Mix mix, const std::vector<SpanName>& added = {}) {
  constexpr double kEntries = 1e6;
  const auto name_of = [&system](const Operation& one) {
    return SpanName{system.requests.components[one.component].name, one.span_name};
  };
  std::map<SpanName, double> traced;
  for (const Operation& operation : system.model.operations) {
    traced[name_of(operation)] += static_cast<double>(operation.entries);
  }
  Fraction common;
  for (const auto& [name, share] : mix) {
    common += {traced[name] > 0 ? share : 0, traced[name]};
  }
  for (const SpanName& name : added) {
    mix[name] = common.value() * traced[name];
  }
  Model model = system.model;
  for (Operation& operation : model.operations) {
    const auto share = mix.find(name_of(operation));
    operation.entries = share == mix.end() || operation.entries == 0
                            ? 0
                            : static_cast<std::size_t>(std::ceil(
                                  kEntries * share->second *
                                  static_cast<double>(operation.entries) / traced[share->first]));
  }
  return model;
}

double p99_of(const RunResult& result) {
  Histogram all(3);
  double ended = 0;
  for (const OperationResult& operation : result.operations) {
    if (!operation.in_background) {
      all.merge(operation.latency);
      ended += static_cast<double>(operation.tally.arrived - operation.tally.in_flight);
    }
  }
  const double level = 0.99 * ended / std::max(static_cast<double>(all.count()), 1.0);
  return level >= 1 || all.empty() || !result.overloads.empty()
             ? HUGE_VAL
             : static_cast<double>(all.value_at_quantile(level));
}

void name_limit(const RunResult& result, Outlook& outlook) {
  if (!result.bottleneck) {
    return;
  }
  const std::string& component = result.bottleneck->component;
  const std::string& resource = result.bottleneck->resource;
  outlook.component = component;
  outlook.limit = fmt::format("the {} of {}", resource == "cores" ? "CPU" : resource, component);
  for (const ComponentResult& callee : result.components) {
    if (resource.ends_with(callee.name + "_pool")) {
      outlook.component = callee.name;
      outlook.limit = "the pool of " + callee.name;
    } else if (resource.find(callee.name + "_places") != resource.npos) {
      outlook.limit = "the waits in " + callee.name;
    } else if (resource.ends_with("_threads")) {
      outlook.limit = "the threads of " + component;
    }
  }
}

/// The setting that gives a model the objectives of an older one, as far as it has their targets.
std::string objectives_of(const RunResult& older, const ScenarioPlan& plan) {
  std::vector<std::string> texts;
  for (const ExpectationResult& objective : older.expectations) {
    if (plan.find_part(objective.measure.target) != nullptr) {
      texts.push_back('"' + objective.text + '"');
    }
  }
  return fmt::format("expect=[{}]", fmt::join(texts, ", "));
}

/// The capacity is that of a load test, with the objectives that `init` would write for the older
/// recording. `older` is null for that one.
Outlook outlook_of(const TracedSystem& system,
                   const Mix& mix,
                   const Outlook* older,
                   const planning::Runner& runner,
                   RecordingComparison& result) {
  const Model model =
      older == nullptr ? with_mix(system, mix) : with_mix(system, mix, result.added);
  const WrittenScenario written =
      scenario_text(system.requests, system.facts, model, {.name = "recording"});
  const auto load = [](double rate) {
    return "load=" + format_quantity(QuantityKind::kRate, rate);
  };
  LoadRequest request{
      .source = std::make_shared<Source>(Source{"recording.yaml", written.text}),
      .settings = {load(result.peak),
                   fmt::format("run={{seed: 1, {}}}",
                               run_length(system.requests, model, result.peak, kRequestsOfRun))}};
  if (older != nullptr) {
    request.settings.push_back(objectives_of(older->at_peak, runner.load(request).plan));
  }
  planning::Trials trials({.scenario = request, .runner = runner});
  Outlook outlook;
  trials.until_stopped([&] {
    outlook.at_peak = trials.measure(trials.load({}));
    outlook.p99 = p99_of(outlook.at_peak);
  });
  if (trials.stop_reason().empty()) {
    outlook.capacity = planning::load_test_capacity(trials, "load").load;
  }
  trials.until_stopped([&] {
    if (outlook.capacity) {
      name_limit(trials.measure(trials.load({load(*outlook.capacity)})), outlook);
    }
  });
  result.effort += trials.effort();
  result.stop_reason = result.stop_reason.empty() ? trials.stop_reason() : result.stop_reason;
  return outlook;
}

void add_obstacles(const TracedSystem& system,
                   const std::string& file,
                   RecordingComparison& result) {
  if (const std::vector<std::string> open = open_questions(system.facts, system.requests);
      !open.empty()) {
    result.obstacles.push_back(fmt::format("the facts of {} lack {}", file, fmt::join(open, "; ")));
  } else if (const auto differs = system.check
                                      .evidence(1,
                                                system.facts.latency_limit.limits()
                                                    ? system.facts.latency_limit.value.value_or(0)
                                                    : 0)
                                      .differs) {
    result.obstacles.push_back(
        fmt::format("the model of {} misses its traces: {}", file, *differs));
  }
}

/// The width of an interval falls with the root of the number of traces.
void need_traces(RecordingComparison& result, double width, double room) {
  constexpr double kTimesMax = 20;
  const double times = room > 0 ? std::pow(width / room, 2) : HUGE_VAL;
  result.traces_needed =
      std::max(result.traces_needed,
               round_to_digits(result.traces * std::clamp(1.2 * times, 1.5, kTimesMax), 2));
}

void judge_latencies(const RecordingPair& pair, RecordingComparison& result) {
  for (const auto& [root, weight] : pair.mix()) {
    const Ratio ratio = pair.latency(root);
    TracedLatency latency{root, pair.mean_latency(root, false), pair.mean_latency(root, true)};
    const double noticed = 1 + kNoticedTime / std::max(latency.before, 1.0);
    if (std::min(pair.requests(root, false), pair.requests(root, true)) < kRootTracesMin) {
      result.rare.push_back(root);
      continue;
    }
    if (ratio.lowest > std::max(kLatencyFailsAbove, noticed)) {
      latency.verdict = Verdict::kMissed;
    } else if (ratio.highest > std::max(kLatencyPassesBelow, noticed)) {
      latency.verdict = Verdict::kInconclusive;
      need_traces(result,
                  ratio.highest - ratio.value,
                  std::max(kLatencyPassesBelow - ratio.value, ratio.value - kLatencyFailsAbove));
    }
    result.latencies.push_back(latency);
  }
}

/// The capacity is in inverse proportion to the demand at its limit, so it has the same relative
/// interval. Only a change that the traces show can fail, because two models also differ by chance.
void judge_capacity(const RecordingPair& pair, RecordingComparison& result) {
  if (!result.before.capacity) {
    return;
  }
  const Ratio demand = pair.demand(result.after.component);
  const bool is_finite = std::isfinite(demand.highest) && demand.lowest > 0;
  const auto width = [&](double end) {
    return std::hypot(is_finite ? std::log(end / demand.value) : 0, kSearchNoise);
  };
  const double value = result.after.capacity.value_or(0) / *result.before.capacity;
  const Ratio ratio{
      value, value * std::exp(-width(demand.highest)), value * std::exp(width(demand.lowest))};
  result.capacity = ratio;
  const bool has_cause =
      (!result.changes.empty() && result.changes.front().harm > 0) || !result.added.empty();
  if (ratio.highest < kCapacityFailsBelow && has_cause) {
    result.capacity_verdict = Verdict::kMissed;
  } else if (ratio.lowest > kCapacityPassesAbove) {
    result.capacity_verdict = Verdict::kMet;
    // The fitted tails of two models differ by chance, so the demand alone may be nearer the truth.
    if (is_finite && 1 / demand.highest > kCapacityPassesAbove) {
      result.capacity = {value,
                         std::min(ratio.lowest, 1 / demand.highest),
                         std::max(ratio.highest, 1 / demand.lowest)};
    }
  } else {
    need_traces(result,
                ratio.value - ratio.lowest,
                std::max(value - kCapacityPassesAbove, kCapacityFailsBelow - value));
  }
}

/// A model gives a wait with unknown places no limit, so its capacity ignores more demand there.
/// Such a change cannot pass, unless the places that the traces show are enough for it.
void doubt_open_waits(const RecordingPair& pair,
                      const TracedSystem& now,
                      RecordingComparison& result) {
  const double needed = kCapacityPassesAbove * result.before.capacity.value_or(0);
  for (const OpenWait& wait :
       open_waits(now.requests, now.facts, now.model, rate_of(now.requests, now.facts))) {
    const std::string& name = now.requests.components[wait.component].name;
    const Ratio demand = pair.demand(name);
    if (wait.enough_for < result.after.capacity.value_or(0)) {
      result.unknown_waits.push_back(name);
    }
    if (result.capacity_verdict != Verdict::kMissed && wait.enough_for < needed &&
        demand.lowest > 1 && demand.highest > 1 / kCapacityPassesAbove) {
      result.capacity.reset();
      result.capacity_verdict = Verdict::kInconclusive;
      result.obstacles.push_back(
          fmt::format("requests now spend more time in {0}, and the facts lack how many can wait "
                      "there at once, as {0}: {{places: NUMBER or none}}",
                      name));
    }
  }
}

/// If everything is slower, the machine may be the cause. Then only further calls can fail.
void discount_common_slowdown(const RecordingPair& pair, RecordingComparison& result) {
  const double calls = std::max(pair.demand_of_calls(result.after.component).lowest,
                                pair.demand_of_calls("").lowest);
  std::erase_if(result.changes, [](const CodeChange& one) {
    return one.kind == CodeChange::Kind::kTime || one.kind == CodeChange::Kind::kCpu;
  });
  result.traces_needed = 0;
  if (calls > 1 / kCapacityFailsBelow) {
    result.capacity_verdict = Verdict::kMissed;
    return;
  }
  result.capacity_verdict = Verdict::kInconclusive;
  for (TracedLatency& latency : result.latencies) {
    latency.verdict = latency.verdict == Verdict::kMet ? Verdict::kMet : Verdict::kInconclusive;
  }
  result.before.at_peak = result.after.at_peak = {};
}

}  // namespace

RecordingComparison compare_recordings(const ImportOptions& before,
                                       const ImportOptions& after,
                                       const planning::Runner& runner,
                                       double peak) {
  constexpr double kExpectedMin = 5;  // so many requests are not absent by chance
  const TracedSystem old = traced_system(before);
  const TracedSystem now = traced_system(after);
  const RecordingPair pair(old, now);
  RecordingComparison result{
      .peak = peak,
      .added = pair.only_in(true),
      .traces = static_cast<double>(std::min(old.requests.entries, now.requests.entries))};
  for (const SpanName& root : pair.only_in(false)) {
    const double expected = pair.requests(root, false) * static_cast<double>(now.requests.entries) /
                            static_cast<double>(old.requests.entries);
    (expected >= kExpectedMin ? result.gone : result.rare).push_back(root);
  }
  if (result.traces < kTracesMin) {
    result.traces_needed = kTracesMin;
    return result;
  }
  const Model mixed = with_mix(now, pair.mix());
  if (std::ranges::all_of(mixed.operations,
                          [](const Operation& one) { return one.entries == 0; })) {
    result.obstacles.emplace_back("the recordings have no request of users in common");
    return result;
  }
  add_obstacles(old, before.traces.front(), result);
  add_obstacles(now, after.traces.front(), result);
  if (result.obstacles.empty()) {
    result.before = outlook_of(old, pair.mix(), nullptr, runner, result);
    result.after = outlook_of(now, pair.mix(), &result.before, runner, result);
    if (!result.before.capacity && result.stop_reason.empty()) {
      result.obstacles.push_back(before.traces.front() + " meets its objectives at no load");
    }
  }
  result.changes = pair.changes(result.after.component);
  result.common_slowdown = pair.common_slowdown();
  judge_latencies(pair, result);
  if (result.stop_reason.empty()) {
    judge_capacity(pair, result);
  }
  if (result.before.capacity) {
    doubt_open_waits(pair, now, result);
  }
  if (result.common_slowdown) {
    discount_common_slowdown(pair, result);
  }
  return result;
}

}  // namespace napkin::traced
