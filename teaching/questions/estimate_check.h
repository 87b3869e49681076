#pragma once

#include <string>
#include <string_view>

#include "sim/base/parsed.h"
#include "teaching/questions/question.h"

namespace napkin::cli {

/// The verdict on a typed estimate.
struct CheckedEstimate {
  bool is_right = false;
  std::string text;  ///< "Right: 1.16k/s. 100M a day / 86,400 s."
};

/// Accepts "1200/s", "1,200 /s", "100M/d" and "36 TB". A number without a unit is a rate per second
/// if the question asks for a rate.
[[nodiscard]] Parsed<CheckedEstimate> check_estimate(const questions::EstimateKeys& estimate,
                                                     std::string_view typed);

}  // namespace napkin::cli
