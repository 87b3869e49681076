#pragma once

#include <charconv>
#include <optional>
#include <string_view>
#include <system_error>

namespace napkin {

/// Parses the whole text as a decimal number. Returns nothing if it is invalid or out of range.
template <class Number>
[[nodiscard]] std::optional<Number> parse_number(std::string_view text) {
  Number number{};
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  return error == std::errc() && stop == end ? std::optional(number) : std::nullopt;
}

}  // namespace napkin
