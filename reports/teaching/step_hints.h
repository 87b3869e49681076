#pragma once

#include <string>
#include <vector>

#include "teaching/questions/risky_steps.h"

namespace napkin::reports {

/// What the step does to a request, and then what to do instead.
[[nodiscard]] std::vector<std::string> hints_about(const questions::RiskyStep& step);

}  // namespace napkin::reports
