#include "sim/run/lasting_draws.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/system_model.h"
#include "sim/stats/analysis/clusters.h"

namespace napkin {

namespace {

/// Tokens follow from the numbers of the servers, so no seed changes them.
bool has_hash_ring(const ComponentModel& component) {
  return component.instances > component.copies.value && component.profile().has_ring_tokens;
}

/// Random arrivals meet every phase of a period. Evenly spaced ones may meet the same one each
/// time.
bool sends_evenly(const ScenarioPlan::Part& part) {
  return std::ranges::any_of(part.plan.profile.sources, [](const Profile::Source& source) {
    return source.has_even_arrivals && source.per_second > 0;
  });
}

}  // namespace

void note_drawn_phases(const ScenarioPlan& plan, Notices& notices) {
  if (std::ranges::none_of(plan.parts, sends_evenly)) {
    return;
  }
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (const std::string& limit = part.plan.profile.drawn_phase; !limit.empty()) {
      notices.add(NoticeCode::kLastingDraw, part.name, "when the periods of " + limit + " begin");
    }
  }
}

void name_lasting_draws(const ScenarioPlan& plan, RunResult& result) {
  std::vector<std::string> draws = result.notices.only(NoticeCode::kLastingDraw).texts();
  std::erase_if(result.notices.all,
                [](const Notice& one) { return one.code == NoticeCode::kLastingDraw; });
  if (std::ranges::any_of(result.timeline, &TimelineEvent::is_fault) && !result.decisions.empty()) {
    draws.emplace_back("the phases of timers at a fault");
  }
  // A measure near a threshold decides by chance, and the size then stays for minutes.
  if (!plan.controls.empty() &&
      find_in(result.decisions, DecisionType::kScaled, &ComponentDecision::type) != nullptr) {
    draws.emplace_back("other decisions of an autoscaler");
  }
  if (result.replications >= kReplicationsMin) {
    draws.clear();
  } else if (!draws.empty()) {
    draws.back() += fmt::format(" (covered from run.replications: {} on)", kReplicationsMin);
  }
  const SystemModel model(plan);
  if (std::ranges::any_of(model.components(), has_hash_ring)) {
    draws.emplace_back("the chance in how a hash ring divides the keys");
  }
  if (!draws.empty()) {
    for (const std::string& draw : draws) {
      result.notices.add(NoticeCode::kLastingDraw, "", draw);
    }
    result.notices.add(NoticeCode::kAssumption,
                       "",
                       fmt::format("the intervals leave out {}", fmt::join(draws, "; ")));
  }
}

}  // namespace napkin
