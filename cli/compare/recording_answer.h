#pragma once

#include <string>

#include "cli/compare/gate_output.h"
#include "import/comparison/recordings.h"

namespace napkin::cli {

/// `before` and `after` are the names of the recordings.
[[nodiscard]] GateAnswer answer_of(const traced::RecordingComparison& result,
                                   const std::string& before,
                                   const std::string& after);

/// The verdict of its rows, as for two designs.
[[nodiscard]] Verdict verdict_of(const traced::RecordingComparison& result);

}  // namespace napkin::cli
