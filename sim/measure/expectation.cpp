#include "sim/measure/expectation.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/schema/value_reader.h"

namespace napkin {
namespace {

struct Symbol {
  std::string_view text;
  Comparison comparison;
};

// The longer symbol first: "<=" also starts with "<".
constexpr std::array kSymbols = {
    Symbol{"<=", Comparison::kLessOrEqual},
    Symbol{">=", Comparison::kGreaterOrEqual},
    Symbol{"==", Comparison::kEqual},
    Symbol{"!=", Comparison::kNotEqual},
    Symbol{"<", Comparison::kLess},
    Symbol{">", Comparison::kGreater},
    Symbol{"≤", Comparison::kLessOrEqual},
    Symbol{"≥", Comparison::kGreaterOrEqual},
    Symbol{"≠", Comparison::kNotEqual},
};

Comparison read_comparison(std::string_view text, std::size_t& position) {
  skip_spaces(text, position);
  for (const Symbol& symbol : kSymbols) {
    if (text.substr(position).starts_with(symbol.text)) {
      position += symbol.text.size();
      return symbol.comparison;
    }
  }
  const bool assigned = text.substr(position).starts_with('=');
  throw Mistake{
      "expected a comparison", assigned ? "write ==" : "one of < <= > >= == !=", position};
}

// Reads the rest of the text.
Quantity read_limit(std::string_view text, std::size_t& position, QuantityKind kind) {
  skip_spaces(text, position);
  const std::size_t start = position;
  const std::size_t end = text.find_last_not_of(' ') + 1;
  const std::string_view word = text.substr(start, end - std::min(start, end));
  position = text.size();
  if (word.empty()) {
    throw Mistake{"the limit is missing", fmt::format("expected {}", description_of(kind)), start};
  }
  const Parsed<Quantity> read = parse_quantity(word, kind);
  if (!read) {
    throw Mistake{read.mistake.message, read.mistake.hint, start, word.size()};
  }
  return *read;
}

void expect_end(std::string_view text, std::size_t position) {
  skip_spaces(text, position);
  if (position < text.size()) {
    throw Mistake{fmt::format("unexpected {}", quote(text.substr(position), 30)),
                  "",
                  position,
                  text.size() - position};
  }
}

// Runs a reader over the text of a scalar and reports its mistake at the right place in the file.
template <class T, class Read>
std::optional<T> read_scalar(const Node& node, Diagnostics& diagnostics, Read read) {
  const std::optional<std::string> text = read_text(node, diagnostics);
  if (!text) {
    return std::nullopt;
  }
  try {
    std::size_t position = 0;
    return read(*text, position);
  } catch (const Mistake& mistake) {
    Mark mark = node.mark();
    // Text with parameters differs from the file, so positions in it do not match.
    const bool verbatim = node.length() == text->size() + (node.quoted() ? 2U : 0U);
    mark.column +=
        verbatim ? static_cast<std::uint32_t>(mistake.position + (node.quoted() ? 1 : 0)) : 0;
    diagnostics.add(
        {mark, verbatim ? mistake.length : node.length(), mistake.message, mistake.hint});
    return std::nullopt;
  }
}

bool holds(double value, Comparison comparison, double limit) {
  switch (comparison) {
    case Comparison::kLess:
      return value < limit;
    case Comparison::kLessOrEqual:
      return value <= limit;
    case Comparison::kGreater:
      return value > limit;
    case Comparison::kGreaterOrEqual:
      return value >= limit;
    case Comparison::kEqual:
      return value == limit;
    case Comparison::kNotEqual:
      return value != limit;
  }
  return false;
}

}  // namespace

std::optional<Expectation> read_expectation(const Node& node,
                                            Diagnostics& diagnostics,
                                            std::string_view example) {
  return read_scalar<Expectation>(
      node, diagnostics, [&](std::string_view text, std::size_t& position) {
        Expectation result{.measure = read_measure(text, position, example),
                           .limit = {},
                           .text = std::string(text),
                           .mark = node.mark()};
        result.name = name_of(result.measure, text.substr(0, position));
        result.comparison = read_comparison(text, position);
        result.limit = read_limit(text, position, result.measure.kind);
        return result;
      });
}

std::vector<Expectation> read_expectations(const Node& node,
                                           Diagnostics& diagnostics,
                                           std::string_view example) {
  std::vector<Expectation> result;
  if (!node || node.is_null() || !check_list(node, {.type = ValueType::kList}, diagnostics)) {
    return result;
  }
  for (const Node& item : node.items()) {
    if (std::optional<Expectation> expectation = read_expectation(item, diagnostics, example)) {
      result.push_back(std::move(*expectation));
    }
  }
  return result;
}

std::optional<Measure> read_measure(const Node& node, Diagnostics& diagnostics) {
  return read_scalar<Measure>(node, diagnostics, [&](std::string_view text, std::size_t& position) {
    Measure measure = read_measure(text, position);
    expect_end(text, position);
    return measure;
  });
}

std::optional<PrecisionGoal> read_precision_goal(const Node& node, Diagnostics& diagnostics) {
  constexpr std::string_view kWithin = "within ";
  return read_scalar<PrecisionGoal>(
      node, diagnostics, [&](std::string_view text, std::size_t& position) {
        PrecisionGoal goal{.measure = read_measure(text, position),
                           .text = std::string(text),
                           .mark = node.mark()};
        skip_spaces(text, position);
        if (!text.substr(position).starts_with(kWithin)) {
          throw Mistake{"the precision is missing", "write p99(send_message) within 3%", position};
        }
        position += kWithin.size();
        const std::size_t start = position;
        goal.relative_half_width = read_limit(text, position, QuantityKind::kRatio).value;
        if (goal.relative_half_width <= 0 || goal.relative_half_width >= 1) {
          throw Mistake{"a precision lies between 0% and 100%", "", start, text.size() - start};
        }
        return goal;
      });
}

Judgement judge(const Expectation& expectation, const Estimate& measured) {
  if (!measured.value || std::isnan(*measured.value)) {
    return {Verdict::kInconclusive, "no samples"};
  }
  const auto meets = [&](double value) {
    return holds(value, expectation.comparison, expectation.limit.value);
  };
  const Verdict verdict = meets(*measured.value) ? Verdict::kMet : Verdict::kMissed;
  if (demands_equality(expectation.comparison) || is_end_of_scale(expectation.limit)) {
    return {verdict};
  }
  if (!measured.has_interval()) {
    return {Verdict::kInconclusive, measured.withheld};
  }
  if (meets(*measured.lowest) == meets(*measured.highest)) {
    return {verdict};
  }
  const QuantityKind kind = expectation.measure.kind;
  const std::string lowest =
      value_text(kind, *measured.value >= 0 ? std::max(*measured.lowest, 0.0) : *measured.lowest);
  return {
      Verdict::kInconclusive,
      std::isinf(*measured.highest)
          ? fmt::format("the run is too short to tell; it is at least {}, and may be far higher",
                        lowest)
          : fmt::format("too close to tell: the true value may be anywhere from {} to {}",
                        lowest,
                        value_text(kind, *measured.highest))};
}

std::string value_text(QuantityKind kind, double value) {
  if (std::isinf(value)) {
    return "failed";
  }
  if (kind == QuantityKind::kRatio) {
    return fmt::format("{:.3g}%", value * 100);
  }
  constexpr double kWholeMax = 9.2e18;
  const bool fits = value > -kWholeMax && value < kWholeMax;
  return fits ? format_quantity(kind, round_to_digits(value, 3)) : fmt::format("{}", value);
}

std::string_view symbol_of(Comparison comparison) {
  return std::ranges::find(kSymbols, comparison, &Symbol::comparison)->text;
}

}  // namespace napkin
