#pragma once

#include <string>

#include "planning/remedies/adviser.h"
#include "reports/files/json.h"

namespace napkin::reports {

/// The value before a change: "10", "not set", "10, as maxconn".
[[nodiscard]] std::string present_text(const planning::Candidate& candidate);

/// Sentences about what a remedy gives up, and what it risks; may be empty.
[[nodiscard]] std::string drawbacks_text(const planning::Remedy& remedy);

[[nodiscard]] Json remedy_json(const planning::Remedy& remedy);

/// `missed` is the objective as the system has it; may be null.
[[nodiscard]] std::string lost_part_text(const planning::LostPart& part,
                                         const ExpectationResult* missed);

}  // namespace napkin::reports
