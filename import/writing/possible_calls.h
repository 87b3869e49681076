// The calls that each program would make if a request reached it.
#pragma once

#include <string>
#include <vector>

#include "import/writing/wiring.h"

namespace napkin::traced {

/// True for two programs with one image.
[[nodiscard]] bool has_same_code(const Deployed& one, const Deployed& other);

/// True for a worker, a periodic task or a job.
[[nodiscard]] bool is_background_program(const Deployed& program, const std::vector<Deployed>& all);

/// Gives each program its product, and one link for each program that it knows. No link is a step
/// yet. A program to which browsers are sent gets its entry.
[[nodiscard]] std::vector<Wired> possible_calls(const std::vector<Deployed>& all,
                                                std::vector<std::string>& notes);

}  // namespace napkin::traced
