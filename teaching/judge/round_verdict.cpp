#include "teaching/judge/round_verdict.h"

#include <algorithm>
#include <tuple>

#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"

namespace napkin::planning {

namespace {

/// The verdict about one run.
struct RunVerdict {
  Verdict verdict = Verdict::kInconclusive;
  RoundFlaw flaw = RoundFlaw::kStopped;
  const ExpectationResult* objective = nullptr;
  const NamedValue* unseen_loss = nullptr;
  bool is_defect = false;

  /// Larger for the run that says more about the round. Lost runs keep their order.
  [[nodiscard]] std::tuple<int, double> weight() const {
    if (verdict == Verdict::kMet) {
      return {unseen_loss == nullptr ? -1 : 0, used_of_limit(*objective).value_or(0)};
    }
    return {verdict == Verdict::kMissed ? 3 : flaw == RoundFlaw::kStopped || is_defect ? 2 : 1, 0};
  }
};

bool is_about_answers(const ExpectationResult& objective) {
  const std::string& function = objective.measure.function;
  return function == "wrong_share" ||
         (function.ends_with("_answers") && function != "checked_answers");
}

/// A worker or a partition that waits for the end of an outage is occupied, but not full.
Assessment findings_in(const RunResult& result) {
  const auto has_full_hardware = [](const ComponentResult& part) {
    const auto busiest = busiest_hardware(part);
    return busiest && busiest->resource->utilisation > kBusyMost;
  };
  Assessment findings = assess(result);
  if (const std::optional<FullPart> full = full_part(result);
      full && !result.timeline.empty() &&
      std::ranges::none_of(result.components, has_full_hardware)) {
    std::erase(findings, finding_of(*full));
  }
  return findings;
}

/// A checker reads only some keys, so it may miss a lost write. Null if no answers are checked.
const NamedValue* loss_beside_checker(const RunResult& result) {
  const auto lost = std::ranges::find_if(result.values, [](const NamedValue& one) {
    return one.name.starts_with("lost(") && one.value > 0;
  });
  return lost != result.values.end() && std::ranges::any_of(result.expectations, is_about_answers)
             ? &*lost
             : nullptr;
}

/// The backlog of an outage is no overload, because the promise limits the time to catch up.
RunVerdict verdict_of_run(const RoundRun& run, bool is_outage) {
  if (!run.result || !run.result->complete) {
    return {};
  }
  const RunResult& result = *run.result;
  if (!std::ranges::all_of(result.audit, &AuditLine::ok)) {  // its figures prove nothing
    return {
        Verdict::kInconclusive, RoundFlaw::kObjective, by_urgency(result).front(), nullptr, true};
  }
  if (run.tries > kTriesMax) {
    return {Verdict::kMissed, RoundFlaw::kStorm, by_urgency(result).front()};
  }
  // The question lists the objectives that say most first.
  const auto objectives =
      collected(result.expectations, [](const ExpectationResult& one) { return &one; });
  const auto first = [&objectives](const auto& fits) {
    const auto found = std::ranges::find_if(objectives, fits);
    return found == objectives.end() ? nullptr : *found;
  };
  const auto is_missed = [](const ExpectationResult* one) {
    return one->verdict == Verdict::kMissed;
  };
  // Failed requests and overloads also delay answers, so they are the better explanation.
  const ExpectationResult* const of_service = first(
      [&](const ExpectationResult* one) { return is_missed(one) && !is_about_answers(*one); });
  if (of_service != nullptr) {
    return {Verdict::kMissed, RoundFlaw::kObjective, of_service};
  }
  if (const ExpectationResult* const missed = first(is_missed)) {
    return {Verdict::kMissed, RoundFlaw::kWrongAnswers, missed};
  }
  const ExpectationResult* const unmeasured = first([](const ExpectationResult* one) {
    return one->verdict != Verdict::kMet && !one->value && !one->failed;
  });
  if (unmeasured != nullptr) {
    return {Verdict::kMissed, RoundFlaw::kUnmeasured, unmeasured};
  }
  const ExpectationResult* const urgent = by_urgency(result).front();
  if (!is_outage && verdict_of(findings_in(result), Standard::kRound) == Verdict::kMissed) {
    return {Verdict::kMissed, RoundFlaw::kOverload, urgent};
  }
  return {urgent->verdict,
          urgent->verdict == Verdict::kMet ? RoundFlaw::kNone : RoundFlaw::kObjective,
          urgent,
          loss_beside_checker(result)};
}

/// The middle of the time in which an objective suffers most.
Time worst_moment(const RunResult& result, const ExpectationResult& objective) {
  const Time since = objective.measure.since.value_or(result.warm_up);
  const Time until = objective.measure.until.value_or(result.duration);
  Time moment = (since + until) / 2;
  const OperationResult* const operation =
      find_in(result.operations, objective.measure.target, &OperationResult::name);
  const std::size_t count = operation == nullptr ? 0 : operation->failures.size();
  std::int64_t most = 0;
  for (std::size_t index = 0; index < count; ++index) {
    const Windows& windows = operation->failures.windows();
    const Time middle = windows.begin_of(index) + windows.width() / 2;
    if (middle >= since && middle < until && operation->failures.at(index) > most) {
      most = operation->failures.at(index);
      moment = middle;
    }
  }
  return moment;
}

void choose_scene(const RunVerdict& verdict, JudgedRound& round) {
  const RunResult& result = *round.result;
  round.view = !result.overloads.empty()     ? result.overloads.front().component
               : !round.fault.target.empty() ? round.fault.part
               : result.bottleneck           ? result.bottleneck->component
                                             : "";
  const std::string first_wrong = "first_wrong_at(" + verdict.objective->measure.target + ")";
  const NamedValue* const wrong = find_in(result.values, first_wrong, &NamedValue::name);
  if (!round.fault.target.empty()) {
    round.moment = round.fault_at;
  } else if (wrong != nullptr) {
    round.moment = Time(static_cast<std::int64_t>(wrong->value));
  } else if (!result.timeline.empty()) {
    round.moment = result.timeline.front().since;
  } else if (!result.overloads.empty()) {
    round.moment = result.overloads.front().since;
  } else {
    round.moment = worst_moment(result, *verdict.objective);
  }
}

}  // namespace

void judge_round(const std::vector<RoundRun>& runs, JudgedRound& round) {
  const std::vector<RunVerdict> verdicts = collected(
      runs, [&round](const RoundRun& run) { return verdict_of_run(run, round.is_outage); });
  const auto decisive = std::ranges::max_element(verdicts, {}, &RunVerdict::weight);
  const RoundRun& run = runs.at(static_cast<std::size_t>(decisive - verdicts.begin()));
  round.verdict = decisive->verdict;
  round.flaw = decisive->flaw;
  round.runs = runs.size();
  round.runs_lost = static_cast<std::size_t>(
      std::ranges::count(verdicts, Verdict::kMissed, &RunVerdict::verdict));
  for (const RoundRun& one : runs) {
    round.events += one.result ? one.result->events : 0;
  }
  round.result = run.result;
  round.fault = run.fault;
  round.tries = run.tries;
  if (decisive->unseen_loss != nullptr) {
    round.unseen_loss = *decisive->unseen_loss;
  }
  if (decisive->objective != nullptr) {
    round.objective =
        static_cast<std::size_t>(decisive->objective - run.result->expectations.data());
    choose_scene(*decisive, round);
  }
}

}  // namespace napkin::planning
