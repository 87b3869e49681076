#include <array>
#include <charconv>
#include <cmath>
#include <cstddef>
#include <limits>
#include <vector>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/units.h"

namespace napkin {
namespace {

constexpr std::size_t kFractionDigitsMax = 3;  // 1.024MB reads well, 1.048576MB does not
constexpr std::size_t kPlainRateLength = 8;    // a longer rate per second may read better per day

bool is_power_of_ten(std::int64_t value) {
  while (value % 10 == 0) {
    value /= 10;
  }
  return value == 1;
}

// The value in this unit: 1500 in thousands is "1.5". Empty if it has no short exact form.
std::string exact_text(std::uint64_t magnitude, std::int64_t unit) {
  const auto divisor = static_cast<std::uint64_t>(unit);
  const std::string before = fmt::format("{}", magnitude / divisor);
  if (magnitude % divisor == 0) {
    return before;
  }
  if (!is_power_of_ten(unit) || magnitude < divisor) {
    return {};
  }
  const std::size_t digits = fmt::format("{}", unit).size() - 1;
  std::string fraction = fmt::format("{:0{}}", magnitude % divisor, digits);
  fraction.erase(fraction.find_last_not_of('0') + 1);
  return fraction.size() > kFractionDigitsMax ? std::string() : before + "." + fraction;
}

std::string format_whole(const Quantity& quantity) {
  const bool negative = quantity.whole < 0;
  const auto bits = static_cast<std::uint64_t>(quantity.whole);
  const std::uint64_t magnitude = negative ? 0 - bits : bits;
  std::string best;
  for (const Unit& unit : units_of(quantity.kind)) {
    const bool fits = unit.shown && magnitude >= static_cast<std::uint64_t>(unit.numerator);
    const std::string number = fits ? exact_text(magnitude, unit.numerator) : "";
    const std::string text = number + unit.suffix;
    if (!number.empty() && (best.empty() || text.size() <= best.size())) {
      best = text;
    }
  }
  if (best.empty()) {
    best = quantity.kind == QuantityKind::kDuration ? "0s"
           : quantity.kind == QuantityKind::kBytes  ? "0B"
                                                    : "0";
  }
  return (negative ? "-" : "") + best;
}

std::string with_unit(const Quantity& quantity, const std::string& number, const Unit& unit) {
  if (quantity.kind != QuantityKind::kMoney) {
    return number + unit.suffix;
  }
  return number.starts_with('-') ? "-$" + number.substr(1) + unit.suffix
                                 : "$" + number + unit.suffix;
}

// Try the shortest decimal first, then more digits, because dividing by the unit may have rounded.
std::vector<std::string> number_texts(double value, QuantityKind kind) {
  std::vector<std::string> texts;
  std::array<char, 64> buffer{};
  const auto add = [&](std::to_chars_result end) { texts.emplace_back(buffer.data(), end.ptr); };
  const double magnitude = std::abs(value);
  if (magnitude < 1e15 && (magnitude >= 1e-6 || magnitude == 0)) {
    add(std::to_chars(
        buffer.data(), buffer.data() + buffer.size(), value, std::chars_format::fixed));
  }
  for (const int precision : {15, 16, 17}) {
    add(std::to_chars(buffer.data(),
                      buffer.data() + buffer.size(),
                      value,
                      std::chars_format::general,
                      precision));
  }
  // The last digits of a percentage may be only a rounding error, as in 0.234 * 100.
  if (kind == QuantityKind::kRatio && texts[1].size() < texts[0].size() &&
      texts[1].find('e') == std::string::npos) {
    texts[0].swap(texts[1]);
  }
  return texts;
}

// The value in this unit, if parsing the text returns exactly the same value.
std::string faithful_text(const Quantity& quantity, const Unit& unit) {
  const double value =
      quantity.value * static_cast<double>(unit.denominator) / static_cast<double>(unit.numerator);
  for (const std::string& number : number_texts(value, quantity.kind)) {
    const std::string text = with_unit(quantity, number, unit);
    const Parsed<Quantity> read = parse_quantity(text, quantity.kind);
    if (read && read->value == quantity.value) {
      return text;
    }
  }
  return {};
}

bool is_considered(const Quantity& quantity, const Unit& unit, const std::string& best) {
  const double magnitude = std::abs(quantity.value);
  const bool base = unit.numerator == 1 && unit.denominator == 1;
  const double size = static_cast<double>(unit.numerator) / static_cast<double>(unit.denominator);
  const bool rate_per_other = quantity.kind == QuantityKind::kRate && unit.denominator != 1;
  const bool plain_is_fine = rate_per_other && magnitude >= 1 && best.size() <= kPlainRateLength;
  return unit.shown && !plain_is_fine && (magnitude >= size || base || best.empty());
}

std::string format_real(const Quantity& quantity) {
  std::string best;
  const std::span<const Unit> units = units_of(quantity.kind);
  for (const Unit& unit : units) {
    if (!is_considered(quantity, unit, best)) {
      continue;
    }
    const std::string text = faithful_text(quantity, unit);
    if (!text.empty() && (best.empty() || text.size() < best.size())) {
      best = text;
    }
  }
  return best.empty() ? with_unit(quantity, fmt::format("{:.17g}", quantity.value), units.front())
                      : best;
}

// Prefers a percentage, but uses ppm for very small ratios: 0.0001% is 1ppm.
std::string format_ratio(const Quantity& quantity) {
  const std::string percentage = faithful_text(quantity, *find_unit(QuantityKind::kRatio, "%"));
  const std::string parts = faithful_text(quantity, *find_unit(QuantityKind::kRatio, "ppm"));
  const bool tiny = quantity.value != 0 && std::abs(quantity.value) < 1e-5;
  if (percentage.empty() || (tiny && !parts.empty())) {
    return parts.empty() ? fmt::format("{:.17g}%", quantity.value * 100) : parts;
  }
  return percentage;
}

}  // namespace

std::string format_quantity(const Quantity& quantity) {
  if (is_whole(quantity.kind)) {
    return format_whole(quantity);
  }
  return quantity.kind == QuantityKind::kRatio ? format_ratio(quantity) : format_real(quantity);
}

std::string format_quantity(std::chrono::nanoseconds duration) {
  return format_whole(
      {QuantityKind::kDuration, static_cast<double>(duration.count()), duration.count()});
}

std::string format_quantity(QuantityKind kind, double value) {
  return format_quantity(make_quantity(kind, value));
}

std::string_view pattern_of(QuantityKind kind) {
  // A number as read_decimal accepts it, followed by the usual spellings of readings_of.
  static const std::string kNumber = "[-+]?[.]?[0-9]([0-9.,_' ]*[0-9])?([eE][+-]?[0-9]+)? ?";
  static const std::string kScale = "([kKMGT]|thousand|mil|bn|million|billion|trillion)?";
  static const std::string kTime =
      "([nuµμmM]?[sS](ecs?)?|µs|μs|(nano|micro|milli)?seconds?|nanos|micros|millis|m|mins?|"
      "minutes?|h|hrs?|hours?|d|days?|w|wk|weeks?|y|yr|years?)";
  static const std::string kPrefix = "([kKmMgGtTpP]i?|kilo|mega|giga|tera|peta)?";
  static const std::array<std::string, 8> kPatterns = {
      // in the order of QuantityKind
      "^" + kNumber + kScale + "$",
      "^" + kNumber + kScale + "$",
      "^" + kNumber + "(%|ppm|percent|pct)$",
      "^(" + kNumber + kTime + " ?)+$",
      "^" + kNumber + kScale + " ?([a-z]* ?(/|per ) ?(" + kTime +
          "|mo|month)|[rqtoRQTO][pP][smhSMH]|iops|IOPS|Hz)$",
      "^" + kNumber + "(" + kPrefix + "([bB]|[bB]ytes?|bits?)|[KMGTP]i)$",
      "^" + kNumber + kPrefix + "(([bB]|[bB]ytes?|bits?)(ps|/s|/sec|/second)|bit)$",
      "^-?\\$" + kNumber + kScale + "$"};
  return kPatterns[static_cast<std::size_t>(kind)];
}

}  // namespace napkin
