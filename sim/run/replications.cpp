#include "sim/run/replications.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "sim/base/parallel.h"
#include "sim/history/history_text.h"
#include "sim/run/simulation.h"

namespace napkin {

namespace {

bool has_reached_limit(const RunResult& one) {
  return !one.complete && one.duration > Duration::zero() && one.evidence.empty();
}

}  // namespace

void Replications::run(std::uint32_t count) {
  if (options_.pacing != nullptr && results_.empty() && count > 1) {
    run(1);
    count = stopped() ? 0 : count - 1;
  }
  const std::size_t first = results_.size();
  std::vector<RunResult> added(count);
  const int threads_of_each = std::max(1, options_.threads / static_cast<int>(std::max(count, 1U)));
  run_in_parallel(count, options_.threads, [&](std::size_t index) {
    added[index] = run_one(static_cast<std::uint32_t>(first + index), threads_of_each);
  });
  std::move(added.begin(), added.end(), std::back_inserter(results_));
}

/// Built, run and destroyed on one thread: frames come from a pool of the thread.
RunResult Replications::run_one(std::uint32_t number, int threads) {
  if (const std::optional<StopCause> cause = reason_not_to_begin(number)) {
    RunResult nothing;
    nothing.scenario.name = plan_.keys.name;
    nothing.seed = options_.seed;
    nothing.complete = false;
    nothing.lacks_memory = cause == StopCause::kMemory;
    nothing.incomplete_reason = in_words(*cause, plan_.keys.run.budget);
    return nothing;
  }
  std::function<bool(Time)> go_on;
  if (options_.go_on) {
    go_on = [this, number](Time reached) { return options_.go_on(number, reached); };
  }
  const bool records = number == 0 && options_.history != nullptr;
  HistoryRecorder recorder;  // outlives the simulation
  const Pacing pacing = pacing_of(number);
  Simulation simulation(plan_,
                        {.seed = options_.seed,
                         .replication = number,
                         .go_on = go_on,
                         .machine = options_.machine,
                         .alarm = options_.alarm,
                         .warm_up = options_.warm_up,
                         .trace = number == 0,  // only its traces are kept
                         .all_traces = options_.all_traces,
                         .threads = records ? 1 : threads,
                         .replay = options_.replay && number == 0,
                         .pacing = pacing.next_pause ? &pacing : nullptr,
                         .jumps = options_.jumps,
                         .gives_up = number == 0 ? options_.gives_up : GivingUp()});
  if (records) {
    recorder.observe(simulation.world(), simulation.components());
  }
  RunResult result = simulation.simulate();
  if (records) {
    *options_.history = history_text(recorder);
  }
  if (threads > 1 && !result.complete && !simulation.was_stopped_by_machine()) {
    return run_one(number, 1);  // so that a partial result also ends at the same event
  }
  return result;
}

Pacing Replications::pacing_of(std::uint32_t number) {
  if (options_.pacing == nullptr) {
    return {};
  }
  Pacing own = *options_.pacing;
  own.next_pause = [this, number](Time now, const Pacing::Look& look) {
    if (number == 0) {
      next_pauses_[now] = options_.pacing->next_pause(now, look);
    }
    const auto next = next_pauses_.find(now);
    return next == next_pauses_.end() ? std::nullopt : next->second;
  };
  return own;
}

/// Checked before a replication starts, because building a large system takes a long time.
std::optional<StopCause> Replications::reason_not_to_begin(std::uint32_t number) const {
  if (options_.go_on && !options_.go_on(number, Time{0})) {
    return StopCause::kInterrupt;
  }
  return options_.machine ? spent(plan_.keys.run.budget, options_.machine()) : std::nullopt;
}

bool Replications::stopped() const {
  return std::ranges::any_of(results_, [](const RunResult& one) { return !one.complete; });
}

bool Replications::forget_late() {
  const auto late = std::ranges::find(results_, false, &RunResult::complete);
  if (late == results_.end() || std::ranges::any_of(results_, has_reached_limit) ||
      reason_not_to_begin(static_cast<std::uint32_t>(results_.size() - 1)) != StopCause::kWall) {
    return false;
  }
  results_.erase(late, results_.end());
  return true;
}

std::vector<RunResult> Replications::usable() && {
  if (!stopped()) {
    return std::move(results_);
  }
  const std::size_t wanted = results_.size();
  const std::string reason = std::ranges::find_if(results_, [](const RunResult& one) {
                               return !one.complete;
                             })->incomplete_reason;
  const bool is_unfair = std::ranges::any_of(results_, has_reached_limit);
  const bool lacks_memory = std::ranges::any_of(results_, &RunResult::lacks_memory);
  std::vector<RunResult> whole;
  for (RunResult& one : results_) {
    if (one.complete) {
      whole.push_back(std::move(one));
    }
  }
  if (whole.empty()) {
    // Use a single partial run, because several would have different lengths.
    const auto begun = std::ranges::find_if(
        results_, [](const RunResult& one) { return one.duration > Duration::zero(); });
    return {std::move(begun == results_.end() ? results_.front() : *begun)};
  }
  whole.front().complete = false;
  whole.front().lacks_memory = lacks_memory;
  if (is_unfair) {  // the replications that stayed below the limit are no fair sample
    whole.front().evidence.clear();
  }
  whole.front().incomplete_reason =
      fmt::format("{}; {} of {} replications are complete", reason, whole.size(), wanted);
  return whole;
}

}  // namespace napkin
