#include "sim/stats/slow_process.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/ranges.h"
#include "sim/stats/clock_turns.h"

namespace napkin {

std::string_view to_string(PhaseType type) {
  constexpr std::string_view kTexts[] = {
      "credits_end",   "allowance_ends",   "memory_fills",   "waits_end",     "collection",
      "engine_writes", "cache_fades",      "cache_fills",    "write_back",    "rare_request",
      "timer",         "scaling",          "repeated_event", "change_ends",   "fault_ends",
      "reaction",      "answers_expire",   "level_grows",    "slow_requests", "backlog_grows",
      "own_algorithm", "script_threshold", "day_peak",       "overload",      "lump"};
  static_assert(std::size(kTexts) == static_cast<std::size_t>(PhaseType::kLump) + 1);
  return kTexts[static_cast<std::size_t>(type)];
}

void SlowProcesses::add(SlowProcess process) {
  NAPKIN_ASSERT(process.harm_least <= process.harm_most);
  if (has_measured(process.next_phase)) {
    return;
  }
  if (process.subject.empty()) {
    process.subject = owner_;
  }
  const auto same = std::ranges::find_if(all_, [&process](const SlowProcess& one) {
    return one.type == process.type && one.subject == process.subject &&
           one.detail == process.detail && one.objective == process.objective &&
           (!is_turn(one) || one.next_phase == process.next_phase);
  });
  if (same != all_.end()) {
    process.next_phase = std::min(process.next_phase, same->next_phase);
    process.period = std::max(process.period, same->period);
    process.harm_least = std::max(process.harm_least, same->harm_least);
    process.harm_most = std::max(process.harm_most, same->harm_most);
    process.is_likely_harmless = process.is_likely_harmless && same->is_likely_harmless;
    all_.erase(same);
  }
  const auto place =
      std::ranges::upper_bound(all_, process.next_phase, {}, &SlowProcess::next_phase);
  all_.insert(place, std::move(process));
}

void SlowProcesses::add_turn(Time moment) {
  add_once(turns_, moment);
  add({.type = PhaseType::kTimer, .next_phase = moment, .detail = std::string(kTurnDetail)});
}

void SlowProcesses::add_own_algorithm(std::string subject) {
  add({.type = PhaseType::kOwnAlgorithm,
       .subject = std::move(subject),
       .next_phase = add_saturating(now_, now_),
       .is_likely_harmless = true,
       .is_open_ended = true});
}

Time time_after(Time since, double seconds) {
  constexpr double kSecondsMax = 1e9;  // about 30 years
  const double bounded = seconds < kSecondsMax ? std::max(seconds, 0.0) : kSecondsMax;
  return std::min(std::min(since, kNever) + Duration{static_cast<std::int64_t>(1e9 * bounded)},
                  kNever);
}

}  // namespace napkin
