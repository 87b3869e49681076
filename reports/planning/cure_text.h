#pragma once

#include <string>

#include "planning/remedies/experiments.h"
#include "reports/files/json.h"

namespace napkin::reports {

/// "pool is 10", "web has no client.check".
[[nodiscard]] std::string weakness_text(const planning::Remedy& remedy);

/// Sentences about what a cure gives up, and what it risks; may be empty.
[[nodiscard]] std::string drawbacks_text(const planning::Cure& cure);

[[nodiscard]] Json cure_json(const planning::Cure& cure);

}  // namespace napkin::reports
