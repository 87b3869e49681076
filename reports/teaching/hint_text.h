#pragma once

#include <string>
#include <vector>

#include "teaching/judge/judge.h"

namespace napkin::reports {

/// The hints of a round. The last one of a lost round states its `mending`, and is empty without
/// it.
[[nodiscard]] std::vector<std::string> hints_of(const planning::DesignVerdict& verdict,
                                                const planning::JudgedRound& round);

}  // namespace napkin::reports
