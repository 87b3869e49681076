#include "teaching/judge/judge.h"

#include <algorithm>
#include <utility>

#include "sim/base/parallel.h"
#include "sim/base/ranges.h"
#include "teaching/judge/round_verdict.h"
#include "teaching/questions/answer_loading.h"
#include "teaching/questions/design_rules.h"

namespace napkin::planning {

namespace {

/// Further events for a run whose verdict is hidden by noise.
constexpr std::uint64_t kRoundEffort = 2'000'000;

/// An event that finds no server counts as a missed objective. But a design may leave a zone empty.
void excuse_empty_zones(const ScenarioPlan& plan, RunResult& result) {
  const bool is_excused = std::ranges::all_of(result.timeline, [](const TimelineEvent& event) {
    return event.happened || event.target.find(".zone[") != std::string::npos;
  });
  if (is_excused && result.expectations.size() > plan.expectations.size()) {
    result.expectations.resize(plan.expectations.size());
  }
}

class DesignJudge {
 public:
  explicit DesignJudge(const JudgeRequest& request)
      : request_(request), question_(*request.question), runs_(question_.rounds.size()) {
    for (std::size_t round = 0; round < runs_.size(); ++round) {
      scenarios_.push_back(load(round, {}));
    }
  }

  DesignVerdict judge() {
    const ScenarioPlan& plan = scenarios_.front().plan;
    DesignVerdict verdict{.question = request_.question,
                          .cost = cost_of_design(),
                          .currency = request_.prices.currency(),
                          .seed = plan.keys.run.seed,
                          .budget = plan.keys.run.budget,
                          .warnings = plan.warnings};
    run_without_losses();
    run_losses();
    for (std::size_t index = 0; index < runs_.size(); ++index) {
      const auto& [name, round] = question_.rounds[index];
      if (is_wanted(name)) {
        verdict.rounds.push_back({.name = name,
                                  .title = round.title,
                                  .hints = round.hints,
                                  .fault_at = round.lose ? round.lose->at : Time(0)});
        judge_round(runs_[index], verdict.rounds.back());
      }
    }
    if (is_wanted(questions::kBudgetRound)) {
      const bool fits = verdict.cost.without_price.empty() &&
                        verdict.cost.dollars_per_month() <= question_.budget;
      verdict.rounds.push_back({.name = std::string(questions::kBudgetRound),
                                .title = "The budget",
                                .verdict = fits ? Verdict::kMet : Verdict::kMissed,
                                .flaw = fits ? RoundFlaw::kNone : RoundFlaw::kPrice});
    }
    return verdict;
  }

 private:
  /// A run that has not begun.
  struct Job {
    std::size_t round = 0;
    std::size_t run = 0;
    CompiledScenario scenario;
  };

  [[nodiscard]] bool is_wanted(std::string_view round) const {
    return request_.round.empty() || request_.round == round;
  }

  [[nodiscard]] CompiledScenario load(std::size_t round, const RoundFault& fault) const {
    LoadRequest request = request_.answer;
    request.rewrite = questions::as_answer_in({request_.question, round});
    if (const auto& loss = question_.rounds[round].second.lose; loss && !fault.faults.empty()) {
      request.experiment = {
          .faults = fault.faults, .keeps_own_faults = true, .origin = loss->role.mark()};
    }
    return request_.runner.load(request);
  }

  [[nodiscard]] FleetCost cost_of_design() const {
    const ScenarioPlan& plan = scenarios_.front().plan;
    const auto is_given = [&](const std::string& name) {
      return !questions::is_in_design(*plan.find_part(name), question_);
    };
    FleetCost cost = fleet_cost(plan, request_.prices);
    std::erase_if(cost.machines, [&](const MachineCost& one) { return is_given(one.name); });
    std::erase_if(cost.without_price, is_given);
    return cost;
  }

  void run_all(const std::vector<Job>& jobs) {
    run_in_parallel(
        jobs.size(),
        request_.threads,
        [&](std::size_t index) {
          const Job& job = jobs[index];
          RunResult result = request_.runner.run(job.scenario, kRoundEffort);
          excuse_empty_zones(job.scenario.plan, result);
          runs_[job.round][job.run].result = std::make_shared<RunResult>(std::move(result));
        },
        [this](std::size_t) { return request_.runner.go_on(); });
  }

  /// The first round also shows the busy servers for the losses.
  void run_without_losses() {
    const bool has_losses = std::ranges::any_of(question_.rounds, [this](const auto& round) {
      return round.second.lose && is_wanted(round.first);
    });
    std::vector<Job> jobs;
    for (std::size_t round = 0; round < runs_.size(); ++round) {
      const auto& [name, keys] = question_.rounds[round];
      runs_[round].resize(1);
      if (!keys.lose && (is_wanted(name) || (round == 0 && has_losses))) {
        jobs.push_back({round, 0, load(round, {})});
      }
    }
    run_all(jobs);
  }

  void run_losses() {
    const std::shared_ptr<const RunResult> healthy = runs_.front().front().result;
    std::vector<Job> jobs;
    for (std::size_t round = 0; healthy && round < runs_.size(); ++round) {
      const auto& [name, keys] = question_.rounds[round];
      if (!keys.lose || !is_wanted(name)) {
        continue;
      }
      std::vector<RoundFault> faults =
          faults_of(*keys.lose, question_, scenarios_[round].plan, *healthy);
      faults.resize(std::max<std::size_t>(faults.size(), 1));  // the objectives still count
      runs_[round].clear();
      for (RoundFault& fault : faults) {
        jobs.push_back({round, runs_[round].size(), load(round, fault)});
        runs_[round].push_back({.fault = std::move(fault)});
      }
    }
    run_all(jobs);
  }

  const JudgeRequest& request_;
  const questions::Question& question_;
  std::vector<CompiledScenario> scenarios_;  // by round, without losses
  std::vector<std::vector<RoundRun>> runs_;  // by round
};

}  // namespace

std::size_t DesignVerdict::passed() const {
  return static_cast<std::size_t>(std::ranges::count(rounds, Verdict::kMet, &JudgedRound::verdict));
}

Verdict DesignVerdict::verdict() const {
  if (find_in(rounds, Verdict::kMissed, &JudgedRound::verdict) != nullptr) {
    return Verdict::kMissed;
  }
  return passed() == rounds.size() ? Verdict::kMet : Verdict::kInconclusive;
}

DesignVerdict judge_design(const JudgeRequest& request) {
  return DesignJudge(request).judge();
}

}  // namespace napkin::planning
