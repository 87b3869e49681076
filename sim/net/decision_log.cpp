#include "sim/net/decision_log.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace napkin {

void DecisionLog::add(ComponentDecision decision) {
  news_.add(decision);
  all_.add(std::move(decision));
}

void DecisionLog::Entries::add(ComponentDecision decision) {
  constexpr std::size_t kDecisionsMax = 1000;
  constexpr std::size_t kRecent = 32;
  decision.last_time = decision.time;
  for (std::size_t back = 1; back <= std::min(kRecent, decisions.size()); ++back) {
    ComponentDecision& recent = decisions[decisions.size() - back];
    if (recent.instance != decision.instance) {
      continue;
    }
    if (recent.type == decision.type && recent.value == decision.value) {
      recent.count += decision.count;
      recent.last_time = decision.time;
      return;
    }
    break;
  }
  if (decisions.size() < kDecisionsMax) {
    decisions.push_back(std::move(decision));
  } else {
    left_out += decision.count;
  }
}

}  // namespace napkin
