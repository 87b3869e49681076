#include "teaching/judge/judge.h"

#include <algorithm>
#include <utility>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "teaching/judge/cold_start.h"
#include "teaching/judge/deciding_step.h"
#include "teaching/judge/round_hints.h"
#include "teaching/judge/round_runs.h"
#include "teaching/judge/round_verdict.h"
#include "teaching/judge/survivors.h"
#include "teaching/questions/design_rules.h"

namespace napkin::planning {

namespace {

class DesignJudge {
 public:
  explicit DesignJudge(const JudgeRequest& request)
      : request_(request),
        question_(*request.question),
        runs_(request),
        model_(runs_.fleet()),
        machines_(fleet_cost(runs_.fleet(), request.prices)) {}

  DesignVerdict judge() {
    const ScenarioPlan& plan = runs_.scenario(0).plan;
    DesignVerdict verdict{.question = request_.question,
                          .seed = plan.keys.run.seed,
                          .budget = plan.keys.run.budget,
                          .warnings = plan.warnings};
    runs_.run_without_losses();
    if (const RunResult* const day = runs_.healthy()) {
      verdict.stores = real_stores(model_, question_, *day);
      if (question_.real) {
        add_room(SystemModel(plan), machines_, *question_.real, verdict.stores);
      }
    }
    verdict.rounds = judged_rounds(verdict);
    verdict.bill = bill_of_design(runs_.fleet(), question_, request_.prices, verdict.stores);
    if (runs_.has_data() && runs_.healthy() == nullptr) {
      verdict.bill.left_out.emplace_back("disks, because a run was stopped");
    }
    if (runs_.is_wanted(questions::kBudgetRound)) {
      const bool fits =
          verdict.bill.without_price.empty() && verdict.bill.dollars <= question_.budget;
      verdict.rounds.push_back({.name = std::string(questions::kBudgetRound),
                                .title = "The budget",
                                .verdict = fits ? Verdict::kMet : Verdict::kMissed,
                                .flaw = fits ? RoundFlaw::kNone : RoundFlaw::kPrice,
                                .grade = "cheap"});
      if (fits && runs_.has_data() && runs_.healthy() == nullptr) {
        decide(verdict.rounds.back(), RoundFlaw::kStopped);
      }
    }
    return verdict;
  }

 private:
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
    judge_round(runs_.of(index), round);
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
      if (round.loads.empty() && RoundRuns::has_survivors(keys) && peak_) {
        add_survivors(index, *peak_, round);
      }
    }
    if (is_open && !round.loads.empty() && round.loads.front().busy > round.busy_max) {
      decide(round, RoundFlaw::kRealLoad);
      round.view = round.loads.front().component;
    }
    return round;
  }

  /// The reserve of a fleet is there for a fault, so its survivors may be full.
  void add_survivors(std::size_t index, const ScaledRuns& peak, JudgedRound& round) const {
    round.busy_max = 1;
    for (const RoundRun& run : runs_.of(index)) {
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
    for (std::size_t first = 0; first < question_.rounds.size(); ++first) {
      const questions::Round& keys = question_.rounds[first].second;
      if (!keys.lose && !keys.is_follow_up && (first <= index || !keys.timeline) &&
          std::ranges::any_of(
              runs_.scenario(first).plan.expectations,
              [&failed](const Expectation& one) { return check_name(one.name) == failed; })) {
        RoundRun& run = runs_.of(first).front();
        if (!run.result && request_.explains) {
          runs_.simulate(runs_.scenario(first), run);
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
    for (const RoundRun& run : runs_.of(index)) {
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

  /// Nothing if a run was stopped.
  std::optional<ScaledRuns> run_with_cold_caches(std::size_t index,
                                                 const std::vector<KeyChange>& changes,
                                                 JudgedRound& round) {
    questions::RoundRequest variant{request_.question, index};
    variant.changes = changes;
    ScaledRuns scaled{&runs_.scenario(index).plan, &question_.rounds[index].second, round.caches};
    for (std::size_t cold = 0; cold <= round.caches.size(); ++cold) {
      if (cold > 0) {
        variant.cold_caches.push_back(round.caches[cold - 1].ttl_key);
      }
      // Each replication may have its hot key on another server, so their mean would hide it.
      const std::shared_ptr<const RunResult> run =
          cold == 0 && round.result->replications == 1 && changes.empty()
              ? round.result
              : std::make_shared<RunResult>(request_.runner.run(runs_.load(variant), {}, {}));
      round.events += run == round.result ? 0 : run->events;
      if (!run->complete) {
        if (round.verdict != Verdict::kMissed) {
          round.result = run;
          decide(round, RoundFlaw::kStopped);
        }
        return std::nullopt;
      }
      scaled.runs.push_back(run);
    }
    return scaled;
  }

  /// While the work of a part still fades, later stretches replace the run of the round.
  std::optional<ScaledRuns> measure_work(std::size_t index, JudgedRound& round) {
    const ScenarioPlan& plan = runs_.scenario(index).plan;
    std::optional<ScaledRuns> scaled = run_with_cold_caches(index, {}, round);
    const bool is_steady = plan.keys.timeline.empty() && round.verdict == Verdict::kMet &&
                           !has_curve_of_load(plan) && highest_load_factor(plan) == 1;
    for (const int times : {4, 16}) {
      const std::vector<RealLoad> fading =
          scaled && is_steady
              ? fading_loads(
                    *scaled->runs.front(), real_loads(model_, question_, *scaled), round.busy_max)
              : std::vector<RealLoad>();
      if (fading.empty()) {
        break;
      }
      std::optional<ScaledRuns> later =
          run_with_cold_caches(index, later_measurement(plan, times), round);
      if (later && !has_faded(fading, real_loads(model_, question_, *later))) {
        break;  // it was chance
      }
      scaled = std::move(later);
    }
    return scaled;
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
    const std::optional<ScaledRuns> measured = measure_work(index, round);
    if (!measured) {
      return;
    }
    const ScaledRuns& scaled = *measured;
    round.loads = joined(real_loads(model_, question_, scaled),
                         real_connections(model_, machines_, question_));
    if (index == peak_round_of(question_)) {
      peak_ = scaled;
      round.loads = joined(std::move(round.loads), full_structures(model_, question_, scaled));
    }
    sort_loads(round.loads);
  }

  void find_step(std::size_t index, JudgedRound& round) const {
    round.step =
        deciding_step(runs_.scenario(index).plan, question_, round, [&](const KeyChange& change) {
          return request_.runner.run(runs_.load(index, round.fault, {change}), {}, {});
        });
  }

  /// A round at the real size needs further runs for its verdict. They run beside the losses.
  [[nodiscard]] std::vector<JudgedRound> judged_rounds(const DesignVerdict& verdict) {
    std::vector<std::optional<JudgedRound>> early(question_.rounds.size());
    std::vector<RoundRuns::Job> first;
    std::vector<RoundRuns::Job> losses;
    for (std::size_t round = 0; round < question_.rounds.size(); ++round) {
      const auto& [name, keys] = question_.rounds[round];
      if (runs_.is_needed(round) && !keys.lose) {
        first.emplace_back([&, round] { early[round] = judged(round, verdict); });
      } else if (runs_.is_wanted(name) && keys.lose && runs_.healthy() != nullptr) {
        runs_.add_losses(round, *keys.lose, losses);
      }
    }
    runs_.run_all(joined(std::move(first), losses));
    std::vector<JudgedRound> rounds;
    for (std::size_t round = 0; round < question_.rounds.size(); ++round) {
      if (std::optional<JudgedRound>& known = early[round];
          runs_.is_wanted(question_.rounds[round].first)) {
        rounds.push_back(known ? std::move(*known) : judged(round, verdict));
        if (request_.explains &&
            &rounds.back() == find_in(rounds, Verdict::kMissed, &JudgedRound::verdict)) {
          find_step(round, rounds.back());
        }
        explain_flaw(
            runs_.fleet(), question_, first_round_with_flaw(round, rounds.back()), rounds.back());
      }
    }
    compare_cures(question_, rounds);
    if (const auto peak = peak_round_of(question_);
        peak && !rounds.empty() && !runs_.is_wanted(question_.rounds[*peak].first)) {
      rounds.front().events += early[*peak].value_or(JudgedRound()).events;
    }
    return rounds;
  }

  const JudgeRequest& request_;
  const questions::Question& question_;
  RoundRuns runs_;
  SystemModel model_;
  FleetCost machines_;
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
