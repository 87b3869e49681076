#pragma once

#include "reports/checked_scenario.h"
#include "reports/findings.h"

namespace napkin::reports {

/// The answer of `napkin check` for one scenario that has run to its end. `verdict` is that of the
/// exit status.
[[nodiscard]] Findings findings_of(const CheckedScenario& scenario,
                                   Verdict verdict,
                                   const Invocation& asked);

}  // namespace napkin::reports
