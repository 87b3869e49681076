#pragma once

#include <string>

#include "sim/stats/decision.h"

namespace napkin::reports {

/// A decision with its reason, as one sentence without the full stop: "rows.shard[0].node[1] was
/// promoted, because ...". A type of decision that has no reason here is only named.
[[nodiscard]] std::string decision_with_reason(const ComponentDecision& decision);

/// The same without the reason.
[[nodiscard]] std::string decision_headline(const ComponentDecision& decision);

}  // namespace napkin::reports
