#include "planning/remedies/side_effects.h"

#include <algorithm>
#include <cmath>

#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/measure/measure_table.h"

namespace napkin::planning {

namespace {

/// True if one count exceeds another by more than chance, and by more than a twentieth.
bool is_clearly_more(double count, double than) {
  constexpr double kDeviations = 4;
  constexpr double kWorthAWord = 0.05;
  return count - than > std::max(kDeviations * std::sqrt(than), kWorthAWord * than);
}

double rejected_share(const OperationResult& operation) {
  double rejected = 0;
  for (const auto& [status, count] : operation.tally.failed) {
    rejected +=
        is_among(status, "rejected overloaded rate_limited") ? static_cast<double>(count) : 0;
  }
  return rejected / std::max(static_cast<double>(operation.tally.arrived), 1.0);
}

/// False if `before` had clearly fewer users, as the run of an overloaded fleet at a lower load
/// has. Its times then say nothing about those at the real load.
bool has_comparable_times(const RunResult& before, const RunResult& after) {
  constexpr double kMore = 1.1;
  const auto users_in = [](const RunResult& run) {
    std::int64_t requests = 0;
    for (const OperationResult& one : run.operations) {
      requests += one.closed_loop || one.in_background ? 0 : one.tally.arrived;
    }
    return run.per_second(requests);
  };
  return users_in(after) <= kMore * users_in(before);
}

void compare_operation(const RunResult& before,
                       const RunResult& after,
                       const OperationResult& now,
                       std::vector<SideEffect>& effects) {
  using Kind = SideEffect::Kind;
  constexpr double kNoticedShare = 0.001;
  constexpr double kTail = 0.99;
  const OperationResult* const old = find_in(before.operations, now.name, &OperationResult::name);
  if (old == nullptr) {
    return;
  }
  const auto requests = static_cast<double>(now.tally.arrived);
  const double failed = now.tally.error_ratio();
  const double failed_before = old->tally.error_ratio();
  const double done = after.per_second(now.tally.completed);
  const double done_before = before.per_second(old->tally.completed);
  const double seconds = 1 / after.per_second(1);
  if (failed > failed_before + kNoticedShare &&
      is_clearly_more(failed * requests, failed_before * requests)) {
    effects.push_back({Kind::kFailsMore, now.name, failed_before, failed});
  } else if (rejected_share(now) > rejected_share(*old) + 1 - kTail) {
    effects.push_back({Kind::kRejectsMore, now.name, rejected_share(*old), rejected_share(now)});
  } else if (is_clearly_more(done_before * seconds, done * seconds)) {
    effects.push_back({Kind::kDoesLess, now.name, done_before, done});
  } else if (old->tally.completed > 0 && now.tally.completed > 0) {
    const auto tail = static_cast<double>(now.latency.value_at_quantile(kTail));
    const auto tail_before = static_cast<double>(old->latency.value_at_quantile(kTail));
    const bool is_judged =
        std::ranges::any_of(after.expectations, [&](const ExpectationResult& one) {
          return one.measure.target == now.name && one.unit == "ns";
        });
    // An answer in place of a failure is a gain, unless its user has given up by then.
    const Duration noticed = failed_before < 1 - kTail ? Duration(kNoticedDelay) : 5s;
    if (!is_judged && tail > 2 * tail_before + static_cast<double>(noticed.count())) {
      effects.push_back({Kind::kSlower, now.name, tail_before, tail});
    }
  }
}

double requests_in(const RunResult& run) {
  double requests = 0;
  for (const OperationResult& operation : run.operations) {
    requests += operation.closed_loop ? 0 : static_cast<double>(operation.tally.arrived);
  }
  return std::max(requests, 1.0);
}

/// The later run has `times` as much time or as many requests as the earlier one.
bool is_clearly_worse(const NamedValue& old, const NamedValue& now, double times) {
  constexpr double kNoticedShare = 0.1;
  constexpr double kNoticedNanoseconds = 1e9;
  const std::optional<MeasureInfo> general = find_measure(now.name.substr(0, now.name.find('(')));
  const Direction direction = general ? general->direction : now.direction;
  // A ratio without a denominator had nothing to measure, such as the time of no failover.
  if (now.pooling == Pooling::kRatio && (old.size == 0 || now.size == 0)) {
    return false;
  }
  if (direction == Direction::kHigherIsBetter) {
    return now.unit == "ratio" && now.value < old.value - kNoticedShare;
  }
  return direction == Direction::kLowerIsBetter &&
         (now.unit == "ns" ? now.value > 2 * old.value + kNoticedNanoseconds
          : now.pooling == Pooling::kRatio
              ? now.value > 2 * old.value + kNoticedShare
              : now.unit != "ratio" &&
                    is_clearly_more(now.value, old.value * std::max(times, 1.0)));
}

}  // namespace

std::vector<SideEffect> side_effects(const RunResult& before, const RunResult& after) {
  using Kind = SideEffect::Kind;
  std::vector<SideEffect> effects;
  const auto lasting = std::ranges::find_if(after.episodes, [](const Episode& one) {
    return one.state == EpisodeState::kLasting && one.kind != EpisodeKind::kRepeated;
  });
  if (lasting != after.episodes.end()) {
    effects.push_back({Kind::kLasts, lasting->operation});
  } else if (!after.overloads.empty()) {
    effects.push_back({Kind::kOverloaded, after.overloads.front().component});
  } else if (const auto full = after.timeline.empty() ? full_part(after) : std::nullopt) {
    effects.push_back({Kind::kOverloaded, full->name, 0, full->busy});
  }
  for (const OperationResult& operation : after.operations) {
    compare_operation(before, after, operation, effects);
  }
  const double times = std::max(before.per_second(1) / after.per_second(1),
                                requests_in(after) / requests_in(before));
  for (const NamedValue& now : after.values) {
    const NamedValue* const known = find_in(before.values, now.name, &NamedValue::name);
    const NamedValue old = known == nullptr ? NamedValue{.size = 0} : *known;  // a run omits a zero
    const bool is_within_objective =
        std::ranges::any_of(after.expectations, [&now](const ExpectationResult& one) {
          return one.measure.text == now.name && one.verdict == Verdict::kMet;
        });
    if (!is_within_objective && is_clearly_worse(old, now, times)) {
      effects.push_back({Kind::kWorsens, now.name, old.value, now.value, now.unit});
    }
  }
  if (!has_comparable_times(before, after)) {
    std::erase_if(effects, [](const SideEffect& one) {
      return one.kind == Kind::kSlower || one.unit == "ns";
    });
  }
  return effects;
}

}  // namespace napkin::planning
