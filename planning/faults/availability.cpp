#include "planning/faults/availability.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <utility>

#include "planning/estimate_lines.h"
#include "planning/faults/damage.h"
#include "sim/base/ranges.h"
#include "sim/model/load_parameter.h"

namespace napkin::planning {

namespace {

constexpr double kMonthSeconds = kSecondsPerDay * kDaysPerMonth;

class FaultSum {
 public:
  FaultSum(Trials& trials, const std::vector<std::string>& settings)
      : trials_(trials), damages_(trials, settings) {
    Diagnostics checked_before;
    objectives_ = monthly_objectives(damages_.plan(), checked_before);
    report_.kinds = fault_kinds(damages_.plan(), damages_.healthy());
  }

  AvailabilityReport add_up(bool is_brief) && {
    const double average = planning_keys(damages_.plan()).average;
    LostSeconds usual;
    for (const OperationResult& operation : damages_.operations()) {
      const double rate = damages_.healthy().per_second(operation.tally.arrived);
      report_.operations.push_back({operation.name, rate * average * kMonthSeconds});
      report_.has_closed_loop = report_.has_closed_loop || operation.closed_loop;
      usual.push_back(operation.tally.error_ratio());
    }
    if (std::ranges::any_of(usual, [](double share) { return share > 0; })) {
      add("no fault", 1, joined(usual, {0.0}), true).per_month = 0;
    }
    std::vector<Damage> damages(2 * report_.kinds.size());  // of each kind: refusing, and silent
    trials_.run_side_by_side(damages.size(), [&](Trials& own, std::size_t index) {
      const FaultKind& kind = report_.kinds[index / 2];
      const HostFault manner = index % 2 == 0 ? HostFault::kCrash : HostFault::kPowerFailure;
      if (manner == HostFault::kCrash || kind.actions.empty()) {
        damages[index] = damages_.measure(own, {kind.fault_at(0, manner, 0s, kind.keys.mttr)});
      }
      return true;
    });
    for (std::size_t kind = 0; kind < report_.kinds.size(); ++kind) {
      const bool has_one_manner = !report_.kinds[kind].actions.empty();
      add_single(
          report_.kinds[kind], damages[2 * kind], damages[2 * kind + (has_one_manner ? 0 : 1)]);
    }
    add_pairs(is_brief);
    for (const Expectation& objective : objectives_) {
      report_.objectives.push_back(judged(objective));
    }
    std::ranges::sort(report_.faults, {}, [](const FaultCost& one) {
      return std::pair(-one.failed_requests, one.name);
    });
    return std::move(report_);
  }

 private:
  FaultCost& add(std::string name, double per_second, const LostSeconds& lost, bool recovers) {
    FaultCost cost{.name = std::move(name),
                   .per_month = per_second * kMonthSeconds,
                   .unavailable = {},
                   .outage_minutes = per_second * lost.back() * kMonthSeconds / 60,
                   .recovers = recovers};
    for (std::size_t index = 0; index < report_.operations.size(); ++index) {
      cost.unavailable.push_back(per_second * lost[index]);
      cost.failed_requests += cost.unavailable.back() * report_.operations[index].requests;
      report_.operations[index].unavailable += cost.unavailable.back();
    }
    return report_.faults.emplace_back(std::move(cost));
  }

  static LostSeconds weighted(LostSeconds lost, double weight) {
    for (std::size_t index = 0; index + 1 < lost.size(); ++index) {
      lost[index] *= weight;
    }
    return lost;
  }

  /// As with `--survive`, the worse failure mode counts. Chance alone does not make one worse.
  void add_single(const FaultKind& kind, const Damage& refusing, const Damage& silent) {
    constexpr double kChance = 1.1;
    const auto failed_in = [&](const Damage& damage) {
      const LostSeconds lost = damage.lasting(kind.keys.mttr);
      double failed = 0;
      for (std::size_t index = 0; index < report_.operations.size(); ++index) {
        failed += lost[index] * report_.operations[index].requests;
      }
      return failed;
    };
    const bool is_silent = silent.recovers == refusing.recovers
                               ? failed_in(silent) > kChance * failed_in(refusing)
                               : refusing.recovers;
    const Damage& damage = singles_.emplace_back(is_silent ? silent : refusing);
    manners_.push_back(is_silent ? HostFault::kPowerFailure : HostFault::kCrash);
    FaultCost& cost = add(kind.name,
                          kind.count * kind.faults_per_second(),
                          weighted(damage.lasting(kind.keys.mttr), kind.weight),
                          damage.recovers);
    cost.is_silent = is_silent;
    cost.check = damage.check;
  }

  /// Even if all requests fail in them, the pairs that are left out change the sum by less than 3%,
  /// or by less than 3 s a month and 1% of each error budget.
  [[nodiscard]] double negligible() const {
    double least = 1e-6;
    for (const Expectation& objective : objectives_) {
      least = std::min(least, 0.01 * (1 - objective.limit.value));
    }
    double most = 0;
    for (const MonthlyOperation& operation : report_.operations) {
      most = std::max(most, operation.unavailable);
    }
    return std::max(least, 0.03 * most);
  }

  void add_pairs(bool is_brief) {
    constexpr std::uint64_t kBriefEvents = 2'000'000;
    constexpr std::uint64_t kEventsMax = 40'000'000;
    const std::uint64_t before = trials_.effort().events;
    const std::vector<FaultPair> pairs = fault_pairs(report_.kinds);
    double left = 0;
    for (const FaultPair& pair : pairs) {
      left += pair.share_down;
    }
    for (const FaultPair& pair : pairs) {
      report_.unmeasured = 1.1 * left;  // with the triples
      const bool is_decided = std::ranges::none_of(objectives_, [this](const Expectation& one) {
        return judged(one).verdict == Verdict::kInconclusive;
      });
      if (left <= negligible() ||
          (is_brief && is_decided && trials_.effort().events - before > kBriefEvents) ||
          trials_.effort().events - before > kEventsMax) {
        break;
      }
      add_pair(pair);
      left -= pair.share_down;
    }
    // The sum of the products of all triples, by Newton's identities.
    double sums[3] = {};
    for (const FaultKind& kind : report_.kinds) {
      const double down = kind.share_down();
      sums[0] += kind.count * down;
      sums[1] += kind.count * down * down;
      sums[2] += kind.count * down * down * down;
    }
    const double triples = (sums[0] * sums[0] * sums[0] - 3 * sums[0] * sums[1] + 2 * sums[2]) / 6;
    report_.unmeasured = std::min(std::max(left, 0.0) + std::max(triples, 0.0), 1.0);
  }

  /// The second fault begins when the system has dealt with the first one. Faults of the lengths a
  /// and b that meet at all overlap for ab / (a + b) on average.
  void add_pair(const FaultPair& pair) {
    const FaultKind& one = report_.kinds[pair.one];
    const FaultKind& other = report_.kinds[pair.other];
    const double both = to_seconds(one.keys.mttr + other.keys.mttr);
    const Duration overlap =
        Law::to_duration(1e9 * to_seconds(one.keys.mttr) * to_seconds(other.keys.mttr) / both);
    const Duration before = std::min(one.keys.mttr - overlap, singles_[pair.one].held);
    const Duration after = std::min(other.keys.mttr - overlap, singles_[pair.other].held);
    const std::size_t second =
        one.addresses.front() == other.addresses.front() ? other.addresses.size() - 1 : 0;
    const Damage damage =
        damages_.measure(trials_,
                         {one.fault_at(0, manners_[pair.one], 0s, before + overlap),
                          other.fault_at(second, manners_[pair.other], before, overlap + after)});
    LostSeconds lost = damage.lasting(overlap);
    const LostSeconds first_alone = singles_[pair.one].lasting(before + overlap);
    const LostSeconds second_alone = singles_[pair.other].lasting(overlap + after);
    for (std::size_t index = 0; index < lost.size(); ++index) {
      lost[index] -= first_alone[index] + second_alone[index];
    }
    add(pair.one == pair.other ? "two of " + one.name : one.name + " with " + other.name,
        pair.count * one.faults_per_second() * other.faults_per_second() * both,
        weighted(lost, std::min(one.weight, other.weight)),
        damage.recovers);
  }

  [[nodiscard]] MonthlyObjective judged(const Expectation& objective) const {
    MonthlyObjective judged{.text = objective.text};
    const MonthlyOperation* const operation =
        find_in(report_.operations, objective.measure.target.text(), &MonthlyOperation::name);
    if (operation == nullptr || operation->requests <= 0) {
      return judged;
    }
    const auto index = static_cast<std::size_t>(operation - report_.operations.data());
    const double failed = std::max(operation->unavailable, 0.0);
    const double allowed = 1 - objective.limit.value;
    judged.availability = std::max(1 - failed, 0.0);
    judged.budget_used = allowed > 0 ? failed / allowed : std::numeric_limits<double>::infinity();
    for (const FaultCost& fault : report_.faults) {
      if (fault.unavailable[index] > judged.worst_share * failed && failed > 0) {
        judged.worst_fault = fault.name;
        judged.check = fault.check;
        judged.worst_share = fault.unavailable[index] / failed;
      }
    }
    judged.worst_share = std::min(judged.worst_share, 1.0);
    if (judged.budget_used > 1 && !judged.check.empty()) {
      trials_.keep(
          {{Notice{NoticeCode::kAdvice,
                   judged.check,
                   fmt::format("Callers keep calling a dead server although other instances could "
                               "answer. Remedy: --set '{}'",
                               judged.check)}}});
    }
    const bool is_certain =
        !report_.has_closed_loop && std::ranges::all_of(report_.faults, &FaultCost::recovers);
    if (failed * (1 - kSumAccuracy) > allowed && !report_.has_closed_loop) {
      judged.verdict = Verdict::kMissed;
    } else if (is_certain && failed * (1 + kSumAccuracy) + report_.unmeasured < allowed) {
      judged.verdict = Verdict::kMet;
    }
    return judged;
  }

  Trials& trials_;
  DamageTrials damages_;
  std::vector<Expectation> objectives_;
  std::vector<Damage> singles_;     // by kind
  std::vector<HostFault> manners_;  // likewise
  AvailabilityReport report_;
};

}  // namespace

double AvailabilityReport::failed_requests() const {
  double sum = 0;
  for (const FaultCost& fault : faults) {
    sum += fault.failed_requests;
  }
  return std::max(sum, 0.0);
}

double AvailabilityReport::outage_minutes() const {
  double sum = 0;
  for (const FaultCost& fault : faults) {
    sum += fault.outage_minutes;
  }
  return std::max(sum, 0.0);
}

Verdict AvailabilityReport::verdict() const {
  const auto any = [this](Verdict verdict) {
    return find_in(objectives, verdict, &MonthlyObjective::verdict) != nullptr;
  };
  return any(Verdict::kMissed)                                 ? Verdict::kMissed
         : any(Verdict::kInconclusive) || !stop_reason.empty() ? Verdict::kInconclusive
                                                               : Verdict::kMet;
}

AvailabilityReport sum_faults(Trials& trials,
                              const std::vector<std::string>& settings,
                              bool is_brief) {
  return FaultSum(trials, settings).add_up(is_brief);
}

AvailabilityReport find_availability(Trials& trials, const std::string& target) {
  Diagnostics diagnostics;
  const std::vector<std::string> load = load_settings(trials.whole_plan(), target, diagnostics);
  diagnostics.throw_if_any();
  AvailabilityReport report;
  trials.until_stopped([&] { report = sum_faults(trials, load); });
  report.stop_reason = trials.stop_reason();
  report.effort = trials.effort();
  return report;
}

}  // namespace napkin::planning
