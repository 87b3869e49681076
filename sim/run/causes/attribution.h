// From the place where a request failed or lost its time to what happened there.
#pragma once

#include <optional>
#include <vector>

#include "sim/run/causes/contention.h"

namespace napkin {

/// The cause of one victim. It points into the result.
struct Attribution {
  const Victim* victim = nullptr;
  const VictimStop* stop = nullptr;  ///< null if its trace shows none
  CauseKind kind = CauseKind::kUnsure;
  std::string component{};
  const TimelineEvent* event = nullptr;
  const ComponentDecision* decision = nullptr;
  std::optional<Contention> contention{};
};

/// `victims` are the sample of one objective, whose window begins at `since`.
[[nodiscard]] std::vector<Attribution> attribute(const ScenarioPlan& plan,
                                                 const RunResult& result,
                                                 const std::vector<const Victim*>& victims,
                                                 Time since);

}  // namespace napkin
