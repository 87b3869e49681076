#pragma once

#include <string>
#include <vector>

#include "teaching/judge/judge.h"

namespace napkin::reports {

/// The busiest resource of a round at the real size. Requires: the round has loads.
[[nodiscard]] std::string real_load_text(const planning::JudgedRound& round);

/// The fullest store after all years, or the reason why records are missing.
[[nodiscard]] std::string real_data_text(const planning::DesignVerdict& verdict,
                                         const planning::JudgedRound& round);

/// For a round that is lost only at the real size.
[[nodiscard]] std::vector<std::string> real_size_hints(const planning::DesignVerdict& verdict,
                                                       const planning::JudgedRound& round);

}  // namespace napkin::reports
