// The changes of a comparison in words.
#pragma once

#include <string>
#include <vector>

#include "sim/measure/comparison.h"

namespace napkin::reports {

/// True if the difference is more than noise.
[[nodiscard]] bool is_real(const Change& change);

/// "p99(view)" is "Slowest 1% (p99) of view".
[[nodiscard]] std::string measure_text(const Change& change);

/// The real change that users notice most; null if there is none.
[[nodiscard]] const Change* main_change(const std::vector<Change>& changes);

/// "The slowest 1% of view requests take 20% longer." Other measures: their name, with both values.
[[nodiscard]] std::string change_text(const Change& change);

}  // namespace napkin::reports
