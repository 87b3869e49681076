#pragma once

// The parameters for the CPU times of an imported scenario.

#include "import/writing/steps_text.h"

namespace napkin::traced {

/// The line `cpu_measured_at`; empty without CPU times.
[[nodiscard]] std::string measured_cpu_text(const Written& written);

/// `cpu_saving`, and a factor for each component. `rate` is the traced load.
[[nodiscard]] std::string cpu_parameters_text(const Written& written, double rate);

/// Tells the saving, or asks for its measurement; empty if there is none to expect.
[[nodiscard]] std::string cpu_saving_sentence(const Written& written, double rate);

/// The component whose measurements give `cpu_saving`; nothing if that is assumed.
[[nodiscard]] std::optional<std::string> component_with_saving(const Written& written, double rate);

}  // namespace napkin::traced
