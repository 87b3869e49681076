#include "teaching/questions/estimate_check.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"

namespace napkin::cli {

namespace {

/// Removes spaces, and commas that are followed by three digits.
std::string without_separators(std::string_view typed) {
  std::string text;
  for (std::size_t index = 0; index < typed.size(); ++index) {
    const std::string_view next = typed.substr(index + 1, 3);
    const bool groups =
        typed[index] == ',' && next.size() == 3 && std::ranges::all_of(next, is_digit);
    if (!groups && typed[index] != ' ') {
      text += typed[index];
    }
  }
  return text;
}

std::string rounded_text(const Quantity& quantity) {
  return quantity.kind == QuantityKind::kBytes
             ? reports::decimal_bytes(quantity.value)
             : format_quantity(quantity.kind, round_to_digits(quantity.value, 3));
}

}  // namespace

Parsed<CheckedEstimate> check_estimate(const questions::EstimateKeys& estimate,
                                       std::string_view typed) {
  constexpr double kFactorMax = 2;
  const Quantity& right = estimate.value;
  const std::string text = without_separators(trimmed(typed));
  const Parsed<Quantity> number = parse_quantity(text, QuantityKind::kNumber);
  const Parsed<Quantity> given =
      number && right.kind == QuantityKind::kRate ? number : parse_quantity(text, right.kind);
  if (!given || given->value <= 0) {
    return Mistake{
        fmt::format("expected {} above 0, found {}", description_of(right.kind), quote(typed))};
  }
  const double factor = std::max(given->value / right.value, right.value / given->value);
  const bool is_right = estimate.is_exact ? given->value == right.value : factor <= kFactorMax;
  const std::string verdict = is_right ? "Right"
                              : estimate.is_exact
                                  ? "No"
                                  : fmt::format("{} times too {}",
                                                reports::with_prefix(reports::two_digits(factor)),
                                                given->value > right.value ? "high" : "low");
  return CheckedEstimate{
      is_right, fmt::format("{}: it is {}. {}", verdict, rounded_text(right), estimate.because)};
}

}  // namespace napkin::cli
