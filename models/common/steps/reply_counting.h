// Finds the steps that count on from the number in a reply, as in `first + 1`.
//
// A ticket server with a range serves two kinds of steps. Most steps need one id for each call.
// Others take the id for the first one of a range, and calculate the rest.
#pragma once

#include <map>

#include "models/common/steps/step.h"

namespace napkin::components {

using ReplyCountings = std::map<const Step*, Profile::Counting>;

/// Has an entry for each step with `call`, also among the inner steps.
[[nodiscard]] ReplyCountings countings_in(const Steps& steps);

}  // namespace napkin::components
