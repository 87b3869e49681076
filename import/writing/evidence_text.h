#pragma once

#include <string>

#include "sim/spec/evidence_keys.h"

namespace napkin::traced {

/// The section `evidence`; empty if there is none.
[[nodiscard]] std::string evidence_text(const EvidenceKeys& evidence);

/// The text of a scenario with this section in place of its own.
[[nodiscard]] std::string with_evidence(std::string scenario, const EvidenceKeys& evidence);

}  // namespace napkin::traced
