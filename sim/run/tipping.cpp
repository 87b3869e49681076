#include "sim/run/tipping.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/run/conclude.h"
#include "sim/stats/phases.h"

namespace napkin {
namespace {

/// Nine more runs show an end that has a chance of 30% in 96% of the cases.
constexpr std::uint64_t kSeedsMax = 9;
constexpr std::uint64_t kTippingEventsMax = 4'000'000;

bool has_state(const RunResult& run, EpisodeState state) {
  return find_in(run.episodes, state, &Episode::state) != nullptr;
}

/// A system that flaps is fine for a while between its outages, and a run may end then.
bool recovers(const RunResult& run) {
  const Time calm_from = run.duration - run.duration / 10;
  constexpr double kFailedMax = 0.01;
  return run.overloads.empty() &&
         std::ranges::all_of(run.episodes, [calm_from](const Episode& one) {
           return one.state == EpisodeState::kEnded && one.until <= calm_from &&
                  one.failed_share_after < kFailedMax;
         });
}

/// Only the work that a full server does in vain can keep an outage going.
bool was_full(const RunResult& run) {
  const auto is_full_once = [](const ResourceResult& one) {
    return one.role == ResourceRole::kHardware && !full_phases(one).empty();
  };
  return std::ranges::any_of(run.components, [&](const ComponentResult& component) {
    return std::ranges::any_of(component.instances, [&](const InstanceResult& instance) {
      return std::ranges::any_of(instance.resources, is_full_once);
    });
  });
}

/// The difference between the end of another run and that of the first one.
struct OtherEnd {
  std::string text{};                  ///< empty if they end alike
  std::vector<std::string> worsens{};  ///< empty if the other run is the better one
};

OtherEnd difference(const ScenarioPlan& plan, const RunResult& first, const RunResult& other) {
  OtherEnd end;
  if (recovers(first) && has_state(other, EpisodeState::kLasting)) {
    end.text = "service does not return";
  } else if (recovers(other) && has_state(first, EpisodeState::kLasting)) {
    end.text = "service returns";
  }
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    const ExpectationResult& own = first.expectations[index];
    const Verdict verdict = other.expectations[index].verdict;
    if (verdict != own.verdict && verdict != Verdict::kInconclusive &&
        own.verdict != Verdict::kInconclusive) {
      if (end.text.empty()) {
        end.text = own.text + (verdict == Verdict::kMet ? " is met" : " is missed");
      }
      if (verdict == Verdict::kMissed) {
        end.worsens.push_back(own.text);
      }
    }
  }
  return end;
}

}  // namespace

void note_tipping(const ScenarioPlan& plan,
                  const Replications::Options& options,
                  RunResult& result) {
  if (!result.complete || result.replicated.size() != 1 || result.episodes.empty() ||
      std::ranges::none_of(result.timeline, &TimelineEvent::is_fault) || !was_full(result)) {
    return;
  }
  Replications::Options runs = options;
  runs.warm_up = result.warm_up;
  if (options.go_on) {  // the progress stays at the end of the run that the user has asked for
    runs.go_on = [&](std::uint32_t number, Time) { return options.go_on(number, result.duration); };
  }
  std::uint64_t events = 0;
  for (std::uint64_t count = 1; count <= kSeedsMax && events + result.events <= kTippingEventsMax;
       ++count) {
    runs.seed = options.seed + count;
    Replications other(plan, runs);
    other.run(1);
    if (other.stopped()) {
      return;
    }
    events += other.results().front().events;
    if (const OtherEnd end = difference(plan, result, conclude(plan, other.results()));
        !end.text.empty()) {
      Notice notice =
          notice_of(NoticeCode::kTipping,
                    "",
                    worded("Runs of this fault tip either way: with --seed {seed}, {end}; "
                           "napkin check judges many runs",
                           {{"seed", std::to_string(runs.seed)}, {"end", end.text}}));
      if (!end.worsens.empty()) {
        notice.risk = Risk{.worsens = end.worsens};
      }
      result.notices.add(std::move(notice));
      return;
    }
  }
}

}  // namespace napkin
