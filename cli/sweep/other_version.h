// Sweeps that another version of napkin began.
//
// A version number does not tell whether a scenario gives other numbers now. So the stored points
// are computed again. If one differs, the old points are kept in a file of their own.
#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "cli/sweep/sweep_lines.h"

namespace napkin::cli {

/// Whether different versions wrote these two headers. False if a text is not a header.
[[nodiscard]] bool are_of_different_versions(const std::string& header, const std::string& other);

/// Returns the line of a point; an empty text after a signal.
using RunPoint = std::function<std::string(std::size_t point, int threads)>;

/// The points that another version left in `folder` or in its journal, as this version writes them.
/// Nothing if there are no such points, or after a signal. Throws FileError if the grid differs.
/// Changes no existing file.
[[nodiscard]] std::optional<SweepLines> adopt_other_version(const std::filesystem::path& folder,
                                                            const SweepHeader& header,
                                                            const RunPoint& run,
                                                            int threads);

}  // namespace napkin::cli
