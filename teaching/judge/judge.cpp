#include "teaching/judge/judge.h"

#include <algorithm>
#include <atomic>
#include <functional>
#include <utility>

#include "planning/run_size.h"
#include "sim/base/parallel.h"
#include "sim/base/ranges.h"
#include "teaching/judge/deciding_step.h"
#include "teaching/judge/round_hints.h"
#include "teaching/judge/round_verdict.h"
#include "teaching/judge/survivors.h"
#include "teaching/questions/answer_loading.h"
#include "teaching/questions/design_rules.h"

namespace napkin::planning {

namespace {

class DesignJudge {
 public:
  explicit DesignJudge(const JudgeRequest& request)
      : request_(request),
        question_(*request.question),
        fleet_(load({.question = request.question, .is_for_bill = true})),
        model_(fleet_.plan),
        machines_(fleet_cost(fleet_.plan, request.prices)),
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

  DesignVerdict judge() {
    const ScenarioPlan& plan = scenarios_.front().plan;
    DesignVerdict verdict{.question = request_.question,
                          .seed = plan.keys.run.seed,
                          .budget = plan.keys.run.budget,
                          .warnings = plan.warnings};
    run_without_losses();
    if (const RunResult* const day = healthy()) {
      verdict.stores = real_stores(model_, question_, *day);
      if (question_.real) {
        add_room(SystemModel(plan), machines_, *question_.real, verdict.stores);
      }
    }
    verdict.rounds = judged_rounds(verdict);
    verdict.bill = bill_of_design(fleet_.plan, question_, request_.prices, verdict.stores);
    if (has_data() && healthy() == nullptr) {
      verdict.bill.left_out.emplace_back("disks, because a run was stopped");
    }
    if (is_wanted(questions::kBudgetRound)) {
      const bool fits =
          verdict.bill.without_price.empty() && verdict.bill.dollars <= question_.budget;
      verdict.rounds.push_back({.name = std::string(questions::kBudgetRound),
                                .title = "The budget",
                                .verdict = fits ? Verdict::kMet : Verdict::kMissed,
                                .flaw = fits ? RoundFlaw::kNone : RoundFlaw::kPrice,
                                .grade = "cheap"});
      if (fits && has_data() && healthy() == nullptr) {
        decide(verdict.rounds.back(), RoundFlaw::kStopped);
      }
    }
    return verdict;
  }

 private:
  using Job = std::function<void()>;

  [[nodiscard]] bool is_wanted(std::string_view round) const {
    const auto* const named =
        find_in(question_.rounds, round, &questions::Named<questions::Round>::value_type::first);
    return request_.round.empty() ? named == nullptr || !named->second.is_follow_up
                                  : request_.round == round;
  }

  [[nodiscard]] bool has_data() const { return question_.real && question_.real->data; }

  /// The first round; null if it did not run to its end.
  [[nodiscard]] const RunResult* healthy() const {
    const RunResult* const day = runs_.front().front().result.get();
    return day != nullptr && day->complete ? day : nullptr;
  }

  static void decide(JudgedRound& round, RoundFlaw flaw) {
    round.flaw = flaw;
    round.verdict = flaw == RoundFlaw::kStopped ? Verdict::kInconclusive : Verdict::kMissed;
  }

  [[nodiscard]] JudgedRound judged(std::size_t index, const DesignVerdict& verdict) {
    const auto& [name, keys] = question_.rounds[index];
    JudgedRound round{.name = name,
                      .title = keys.title,
                      .fault_at = keys.lose ? keys.lose->at : Time(0),
                      .grade = keys.times || keys.is_after_years ? "scales"
                               : keys.lose                       ? "survives"
                                                                 : "works",
                      .is_after_years = keys.is_after_years,
                      .is_outage = keys.is_outage(),
                      .busy_max = question_.real ? question_.real->busy : 1};
    judge_round(runs_[index], round);
    round.lacks_victim = keys.lose && round.fault.target.empty();
    const bool is_open = round.verdict != Verdict::kMissed && round.flaw != RoundFlaw::kStopped;
    if (const auto& real = question_.real;
        real && keys.times && round.flaw != RoundFlaw::kStopped) {
      add_real_loads(index, round);
    } else if (real && real->data && is_open && keys.is_after_years &&
               (!keep_all(verdict.stores) ||
                verdict.stores.front().bytes_each() > verdict.stores.front().room)) {
      decide(round, RoundFlaw::kRealData);
    } else if (real && is_open && (keys.lose || keys.timeline)) {
      add_full_queues(index, round);
      if (round.loads.empty() && has_survivors(keys) && peak_) {
        add_survivors(index, *peak_, round);
      }
    }
    if (is_open && !round.loads.empty() && round.loads.front().busy > round.busy_max) {
      decide(round, RoundFlaw::kRealLoad);
      round.view = round.loads.front().component;
    }
    return round;
  }

  [[nodiscard]] bool has_survivors(const questions::Round& keys) const {
    using Target = questions::FaultRole::Target;
    return question_.edition > 1 && keys.lose && !keys.lose->length &&
           keys.lose->role.target != Target::kZoneNetwork &&
           keys.lose->role.target != Target::kEverything;
  }

  /// The peak also gives the load of the survivors of other rounds.
  [[nodiscard]] bool is_needed(std::size_t round) const {
    const auto needs_peak = [this](const auto& one) {
      return has_survivors(one.second) && is_wanted(one.first);
    };
    return is_wanted(question_.rounds[round].first) ||
           (round == peak_round_of(question_) && std::ranges::any_of(question_.rounds, needs_peak));
  }

  /// The reserve of a fleet is there for a fault, so its survivors may be full.
  void add_survivors(std::size_t index, const ScaledRuns& peak, JudgedRound& round) const {
    round.busy_max = 1;
    for (const RoundRun& run : runs_[index]) {
      ScaledRuns after = peak;
      std::vector<RealLoad> loads = loads_of_survivors(
          model_,
          machines_,
          question_,
          after,
          {question_.rounds[index].second.lose.value().role.target, run.fault.part});
      if (!round.lacks_victim && !loads.empty() &&
          loads.front().busy > (round.loads.empty() ? 1 : round.loads.front().busy)) {
        round.loads = std::move(loads);
        round.caches = after.caches;
        round.result = run.result;
        round.fault = run.fault;
        round.has_survivors = true;
      }
    }
  }

  /// A check that already fails in its first round does not fail for the events of a later one.
  std::size_t first_round_with_flaw(std::size_t index, JudgedRound& round) {
    const std::string failed = failed_check(round);
    for (std::size_t first = 0; first < runs_.size() && question_.edition > 1; ++first) {
      const questions::Round& keys = question_.rounds[first].second;
      if (!keys.lose && !keys.is_follow_up && (first <= index || !keys.timeline) &&
          std::ranges::any_of(
              scenarios_[first].plan.expectations,
              [&failed](const Expectation& one) { return check_name(one.name) == failed; })) {
        RoundRun& run = runs_[first].front();
        if (!run.result && request_.explains) {
          simulate(scenarios_[first], run);
          round.events += run.result->events;
        }
        const auto is_missed = [&failed](const ExpectationResult& one) {
          return one.verdict == Verdict::kMissed && check_name(one.measure) == failed;
        };
        return run.result && std::ranges::any_of(run.result->expectations, is_missed) ? first
                                                                                      : index;
      }
    }
    return index;
  }

  /// A fault stops the consumers for as long as in the run, but more messages arrive meanwhile.
  void add_full_queues(std::size_t index, JudgedRound& round) const {
    const auto peak = peak_round_of(question_);
    const double times = peak ? question_.rounds[*peak].second.times.value_or(1) : 1;
    for (const RoundRun& run : runs_[index]) {
      for (const RealLoad& load : real_backlogs(model_, question_, *run.result, times)) {
        if (load.busy > question_.real.value().busy &&
            (round.loads.empty() || load.busy > round.loads.front().busy)) {
          round.loads = {load};
          round.result = run.result;
          round.fault = run.fault;
        }
      }
    }
  }

  void add_real_loads(std::size_t index, JudgedRound& round) {
    const questions::Round& keys = question_.rounds[index].second;
    double per_second = 0;
    for (const OperationResult& operation : round.result->operations) {
      per_second += operation.in_background ? 0 : round.result->per_second(operation.tally.arrived);
    }
    if (!keys.is_hot) {
      round.caches =
          real_hit_ratios(model_, machines_, question_, per_second * keys.times.value_or(1));
    }
    questions::RoundRequest variant{request_.question, index};
    std::vector<std::shared_ptr<const RunResult>> results;
    for (std::size_t cold = 0; cold <= round.caches.size(); ++cold) {
      if (cold > 0) {
        variant.cold_caches.push_back(round.caches[cold - 1].ttl_key);
      }
      // Each replication may have its hot key on another server, so their mean would hide it.
      results.push_back(
          cold == 0 && round.result->replications == 1
              ? round.result
              : std::make_shared<RunResult>(request_.runner.run(load(variant), {}, {})));
      round.events += results.back() == round.result ? 0 : results.back()->events;
      if (!results.back()->complete) {
        if (round.verdict != Verdict::kMissed) {
          round.result = results.back();
          decide(round, RoundFlaw::kStopped);
        }
        return;
      }
    }
    const ScaledRuns scaled{&scenarios_[index].plan, &keys, round.caches, std::move(results)};
    round.loads = joined(real_loads(model_, question_, scaled),
                         real_connections(model_, machines_, question_));
    if (question_.edition > 1 && index == peak_round_of(question_)) {
      peak_ = scaled;
      round.loads = joined(std::move(round.loads), full_structures(model_, question_, scaled));
    }
    sort_loads(round.loads);
  }

  /// A design may leave a zone empty. A round has the size of any other verdict.
  [[nodiscard]] CompiledScenario read(const LoadRequest& request) const {
    CompiledScenario scenario = request_.runner.load(request);
    scenario.plan.allows_empty_places = true;
    // A round asks about its own curve of load, and has its own number of runs.
    planning::RunSize size = planning::size_of_run(
        scenario.plan, planning::RunPurpose::kVerdict, {.follows_curve = true});
    size.replications = scenario.plan.keys.run.replications;
    size.apply_to(scenario.plan);
    return scenario;
  }

  [[nodiscard]] CompiledScenario load(const questions::RoundRequest& variant) const {
    LoadRequest request = request_.answer;
    request.rewrite = questions::as_answer_in(variant);
    return read(request);
  }

  [[nodiscard]] CompiledScenario load(std::size_t round,
                                      const RoundFault& fault,
                                      std::vector<KeyChange> changes = {}) const {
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

  void run_all(const std::vector<Job>& jobs) const {
    run_in_parallel(
        jobs.size(),
        request_.threads,
        [&jobs](std::size_t index) { jobs[index](); },
        [this](std::size_t) { return request_.runner.go_on(); });
  }

  void simulate(const CompiledScenario& scenario, RoundRun& run) const {
    run.result = std::make_shared<RunResult>(request_.runner.run(scenario, kStudyOfRound, {}));
  }

  /// The first round also shows the busy servers and the stores with records. If it does not end,
  /// no other round counts, and no further one begins.
  void run_without_losses() {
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

  void add_losses(std::size_t round, const questions::LossKeys& loss, std::vector<Job>& jobs) {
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

  void find_step(std::size_t index, JudgedRound& round) const {
    round.step =
        deciding_step(scenarios_[index].plan, question_, round, [&](const KeyChange& change) {
          return request_.runner.run(load(index, round.fault, {change}), {}, {});
        });
  }

  /// A round at the real size needs further runs for its verdict. They run beside the losses.
  [[nodiscard]] std::vector<JudgedRound> judged_rounds(const DesignVerdict& verdict) {
    std::vector<std::optional<JudgedRound>> early(runs_.size());
    std::vector<Job> first;
    std::vector<Job> losses;
    for (std::size_t round = 0; round < runs_.size(); ++round) {
      const auto& [name, keys] = question_.rounds[round];
      if (is_needed(round) && !keys.lose) {
        first.emplace_back([&, round] { early[round] = judged(round, verdict); });
      } else if (is_wanted(name) && keys.lose && healthy() != nullptr) {
        add_losses(round, *keys.lose, losses);
      }
    }
    run_all(joined(std::move(first), losses));
    std::vector<JudgedRound> rounds;
    for (std::size_t round = 0; round < runs_.size(); ++round) {
      if (std::optional<JudgedRound>& known = early[round];
          is_wanted(question_.rounds[round].first)) {
        rounds.push_back(known ? std::move(*known) : judged(round, verdict));
        if (request_.explains &&
            &rounds.back() == find_in(rounds, Verdict::kMissed, &JudgedRound::verdict)) {
          find_step(round, rounds.back());
        }
        explain_flaw(
            fleet_.plan, question_, first_round_with_flaw(round, rounds.back()), rounds.back());
      }
    }
    if (const auto peak = peak_round_of(question_);
        peak && !rounds.empty() && !is_wanted(question_.rounds[*peak].first)) {
      rounds.front().events += early[*peak].value_or(JudgedRound()).events;
    }
    return rounds;
  }

  const JudgeRequest& request_;
  const questions::Question& question_;
  CompiledScenario fleet_;  // as the answer states it
  SystemModel model_;
  FleetCost machines_;
  std::vector<questions::RoundRequest> variants_;  // by round
  std::vector<CompiledScenario> scenarios_;        // by round, without losses
  std::vector<std::vector<RoundRun>> runs_;        // by round
  std::optional<ScaledRuns> peak_;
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

std::optional<std::size_t> peak_round_of(const questions::Question& question) {
  std::optional<std::size_t> peak;
  for (std::size_t round = 0; question.real && round < question.rounds.size(); ++round) {
    if (const auto& [name, keys] = question.rounds[round];
        keys.times && (!peak || name == "peak")) {
      peak = round;
    }
  }
  return peak;
}

DesignVerdict judge_design(const JudgeRequest& request) {
  return DesignJudge(request).judge();
}

}  // namespace napkin::planning
