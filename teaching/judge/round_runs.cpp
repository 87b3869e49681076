#include "teaching/judge/round_runs.h"

#include <algorithm>
#include <atomic>
#include <utility>

#include "planning/run_size.h"
#include "sim/base/parallel.h"
#include "sim/base/ranges.h"

namespace napkin::planning {

RoundRuns::RoundRuns(const JudgeRequest& request)
    : request_(request),
      question_(*request.question),
      fleet_(load({.question = request.question, .is_for_bill = true})),
      runs_(question_.rounds.size()) {
  for (std::size_t round = 0; round < runs_.size(); ++round) {
    variants_.push_back({.question = request.question, .round = round});
    scenarios_.push_back(load(variants_.back()));
    if (const questions::Round& keys = question_.rounds[round].second;
        keys.is_after_years && (has_data() || keys.ids)) {
      const questions::RecordKeys made =
          keys.ids ? questions::RecordKeys{"", *keys.ids} : question_.real.value().data.value();
      variants_.back().share_of_records = share_of_records(scenarios_.back().plan, made);
      scenarios_.back() = load(variants_.back());
    }
  }
}

bool RoundRuns::is_wanted(std::string_view round) const {
  const auto* const named =
      find_in(question_.rounds, round, &questions::Named<questions::Round>::value_type::first);
  return request_.round.empty() ? named == nullptr || !named->second.is_follow_up
                                : request_.round == round;
}

bool RoundRuns::has_data() const {
  return question_.real && question_.real->data;
}

const RunResult* RoundRuns::healthy() const {
  const RunResult* const day = runs_.front().front().result.get();
  return day != nullptr && day->complete ? day : nullptr;
}

bool RoundRuns::has_survivors(const questions::Round& keys) {
  using Target = questions::FaultRole::Target;
  return keys.lose && !keys.lose->length && keys.lose->role.target != Target::kZoneNetwork &&
         keys.lose->role.target != Target::kEverything;
}

/// The peak also gives the load of the survivors of other rounds.
bool RoundRuns::is_needed(std::size_t round) const {
  const auto needs_peak = [this](const auto& one) {
    return has_survivors(one.second) && is_wanted(one.first);
  };
  return is_wanted(question_.rounds[round].first) ||
         (round == peak_round_of(question_) && std::ranges::any_of(question_.rounds, needs_peak));
}

/// A design may leave a zone empty. A round has the size of any other verdict.
CompiledScenario RoundRuns::read(const LoadRequest& request) const {
  CompiledScenario scenario = request_.runner.load(request);
  scenario.plan.allows_empty_places = true;
  // A round asks about its own curve of load, and has its own number of runs.
  planning::RunSize size =
      planning::size_of_run(scenario.plan, planning::RunPurpose::kVerdict, {.follows_curve = true});
  size.replications = scenario.plan.keys.run.replications;
  size.apply_to(scenario.plan);
  return scenario;
}

CompiledScenario RoundRuns::load(const questions::RoundRequest& variant) const {
  LoadRequest request = request_.answer;
  request.rewrite = questions::as_answer_in(variant);
  return read(request);
}

CompiledScenario RoundRuns::load(std::size_t round,
                                 const RoundFault& fault,
                                 std::vector<KeyChange> changes) const {
  const questions::Round& keys = question_.rounds[round].second;
  questions::RoundRequest variant = variants_[round];
  variant.away = keys.is_outage() ? fault.part : "";
  variant.changes = std::move(changes);
  LoadRequest request = request_.answer;
  request.rewrite = questions::as_answer_in(variant);
  if (const auto& loss = keys.lose; loss && !fault.faults.empty()) {
    request.experiment = {
        .faults = fault.faults, .keeps_own_faults = true, .origin = loss->role.mark()};
  }
  return read(request);
}

void RoundRuns::run_all(const std::vector<Job>& jobs) const {
  run_in_parallel(
      jobs.size(),
      request_.threads,
      [&jobs](std::size_t index) { jobs[index](); },
      [this](std::size_t) { return request_.runner.go_on(); });
}

void RoundRuns::simulate(const CompiledScenario& scenario, RoundRun& run) const {
  run.result = std::make_shared<RunResult>(request_.runner.run(scenario, kStudyOfRound, {}));
}

/// The first round also shows the busy servers and the stores with records. If it does not end,
/// no other round counts, and no further one begins.
void RoundRuns::run_without_losses() {
  const bool has_losses = std::ranges::any_of(question_.rounds, [this](const auto& round) {
    return round.second.lose && is_wanted(round.first);
  });
  std::atomic<bool> is_stopped = false;
  std::vector<Job> jobs;
  for (std::size_t round = 0; round < runs_.size(); ++round) {
    const auto& [name, keys] = question_.rounds[round];
    runs_[round].resize(1);
    if (!keys.lose && (is_needed(round) || (round == 0 && (has_losses || has_data())))) {
      jobs.emplace_back([this, round, &is_stopped] {
        if (!is_stopped) {
          simulate(scenarios_[round], runs_[round].front());
        }
        if (round == 0) {
          is_stopped = healthy() == nullptr;
        }
      });
    }
  }
  run_all(jobs);
  for (std::size_t round = 1; is_stopped && round < runs_.size(); ++round) {
    runs_[round].front().result.reset();
  }
}

void RoundRuns::add_losses(std::size_t round,
                           const questions::LossKeys& loss,
                           std::vector<Job>& jobs) {
  std::vector<RoundFault> faults = faults_of(loss, question_, scenarios_[round].plan, *healthy());
  faults.resize(std::max<std::size_t>(faults.size(), 1));  // the objectives still count
  runs_[round] =
      collected(faults, [](const RoundFault& fault) { return RoundRun{.fault = fault}; });
  for (RoundRun& run : runs_[round]) {
    jobs.emplace_back([this, round, &loss, &run] {
      simulate(load(round, run.fault), run);
      if (question_.rounds[round].second.is_outage() && run.result->complete) {
        run.tries = tries_for_each_call(loss, run.fault, scenarios_[round].plan, *run.result);
      }
    });
  }
}

}  // namespace napkin::planning
