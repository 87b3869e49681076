#include "sim/run/causes/contrast.h"

#include <algorithm>
#include <map>
#include <string>

#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/run/causes/thresholds.h"

namespace napkin {

namespace {

bool counts_hits(const RunResult& result, const std::string& component) {
  return find_in(result.values, "hit_ratio(" + component + ")", &NamedValue::name) != nullptr;
}

/// The cache that has sent the victim on to its stop, or that its caller had asked in vain just
/// before. Empty if there is none.
std::string cache_before(const RunResult& result, const Victim& victim, const VictimStop& stop) {
  const VictimStop* last = nullptr;
  for (const VictimStop& other : victim.stops) {
    if (other.caller.component == stop.caller.component &&
        other.at.component != stop.at.component && other.until <= stop.since &&
        (last == nullptr || other.until > last->until)) {
      last = &other;
    }
  }
  if (last != nullptr && last->found_nothing && counts_hits(result, last->at.component)) {
    return last->at.component;
  }
  const auto* const caller =
      find_in(result.components, stop.caller.component, &ComponentResult::name);
  const bool reads_through =
      caller != nullptr && is_among(caller->kind, "cache cdn") && stop.at.component != caller->name;
  return reads_through ? caller->name : "";
}

}  // namespace

void compare_with_others(const RunResult& result,
                         const std::vector<const Attribution*>& victims,
                         Cause& cause) {
  std::map<std::string, double> shares;
  for (const Attribution* const one : victims) {
    if (one->stop != nullptr) {
      shares[cache_before(result, *one->victim, *one->stop)] +=
          1 / static_cast<double>(victims.size());
    }
  }
  for (const auto& [cache, share] : shares) {
    if (share > kMostOfAll && std::ssize(victims) >= kVictimsMin) {
      cause.missed_cache = cache;
    }
  }
  // The example has met one instance, which stands for the cause only if most victims have met it.
  const auto is_there = [&cause](const Attribution* one) {
    return one->stop != nullptr && one->stop->at.address == cause.address;
  };
  if (cause.kind == CauseKind::kWork &&
      static_cast<double>(std::ranges::count_if(victims, is_there)) <=
          kMostOfAll * static_cast<double>(victims.size())) {
    cause.address.clear();
  }
  const Victim& victim = cause.victim.value();
  const auto* const operation =
      find_in(result.operations, victim.operation, &OperationResult::name);
  const TimeSpent* const usual =
      operation == nullptr ? nullptr : find_in(operation->time_spent, 0.5, &TimeSpent::quantile);
  if (usual != nullptr && usual->failed == 0 && victim.failure.empty() &&
      kClearlyMore * usual->nanoseconds <
          static_cast<double>((victim.end - victim.start).count())) {
    cause.usual_time = Duration{0};
    for (const TimePart& part : usual->parts) {
      if (part.component == cause.stop.at.component && part.cause == cause.stop.cause) {
        cause.usual_time = Duration(static_cast<std::int64_t>(part.nanoseconds));
      }
    }
  }
}

}  // namespace napkin
