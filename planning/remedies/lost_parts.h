// The single points of failure that a run has hit.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "planning/remedies/candidates.h"

namespace napkin::planning {

/// A component of which a fault of the timeline leaves no copy.
struct LostPart {
  std::string component{};
  bool is_lone = false;         ///< it has one copy; else the fault kills all that it has
  bool is_named_whole = false;  ///< the fault would also kill further replicas
  Candidate replica{};
  std::shared_ptr<const RunResult> with_replica{};  ///< null if that had no run
};

[[nodiscard]] std::vector<LostPart> lost_parts(const ScenarioPlan& plan, const RunResult& result);

}  // namespace napkin::planning
