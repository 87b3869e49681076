// The test of a design is its load, its faults, and the length and the seed of its run. Two
// versions are compared under the same one.
#pragma once

#include <optional>
#include <vector>

#include "cli/compare/sides.h"
#include "reports/planning/gate_report.h"

namespace napkin::cli {

/// The variant in which `design` takes the test of `other`, and has no objectives. Nothing if both
/// have the same test. It may be invalid.
[[nodiscard]] std::optional<SideVariant> under_test_of(const CompiledScenario& design,
                                                       const CompiledScenario& other);

struct TakenTest {
  const ScenarioPlan& plan;
  const RunResult& result;
};

/// The rows `load` and `faults`, if one design has an easier time in its newer test than in the
/// older one.
[[nodiscard]] std::vector<reports::GateRow> milder_test(const TakenTest& older,
                                                        const TakenTest& newer);

}  // namespace napkin::cli
