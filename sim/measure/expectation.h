#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/measure/measure.h"
#include "sim/stats/estimate.h"
#include "sim/stats/verdict.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/node.h"

namespace napkin {

enum class Comparison : std::uint8_t {
  kLess,
  kLessOrEqual,
  kGreater,
  kGreaterOrEqual,
  kEqual,
  kNotEqual
};

/// An objective: `p99(send_message, 20s..25s) < 2s`.
struct Expectation {
  Measure measure;
  Comparison comparison = Comparison::kLess;
  Quantity limit;    ///< of the measure's kind
  std::string text;  ///< as it was written
  Mark mark;
  MeasureName name{};  ///< of the measure as it was written, before its target is resolved
};

/// The required precision of a measure: `p99(send_message) within 3%`.
struct PrecisionGoal {
  Measure measure;
  double relative_half_width = 0;  ///< of the confidence interval; above 0, below 1
  std::string text;
  Mark mark;
};

/// Reads one expectation from a scalar; a mistake is reported with its position in the text. The
/// limit must have the unit of the measure.
[[nodiscard]] std::optional<Expectation> read_expectation(
    const Node& node, Diagnostics& diagnostics, std::string_view example = kExampleOperation);

/// Reads the list under `expect:`; an absent node is an empty list.
[[nodiscard]] std::vector<Expectation> read_expectations(
    const Node& node, Diagnostics& diagnostics, std::string_view example = kExampleOperation);

/// Reads a measure without a limit, as in claims: `max_throughput(threads.shard[0])`.
[[nodiscard]] std::optional<Measure> read_measure(const Node& node, Diagnostics& diagnostics);

[[nodiscard]] std::optional<PrecisionGoal> read_precision_goal(const Node& node,
                                                               Diagnostics& diagnostics);

/// The verdict on an expectation, and the reason if it is inconclusive.
struct Judgement {
  Verdict verdict = Verdict::kInconclusive;
  std::string reason{};  ///< "no samples", "the interval 190ms..210ms holds the limit"; else empty
};

/// Met or missed if the whole interval is on one side of the limit; for `==` and `!=`, only the
/// value counts. Inconclusive without samples or without an interval. An infinite latency means
/// failed requests, which exceed any upper limit.
[[nodiscard]] Judgement judge(const Expectation& expectation, const Estimate& measured);

[[nodiscard]] constexpr bool demands_equality(Comparison comparison) {
  return comparison == Comparison::kEqual || comparison == Comparison::kNotEqual;
}

/// True if a limit is the smallest or largest possible share, as in `availability(send) >= 100%`.
/// Observations can never exclude all other values, so the measured value itself decides.
[[nodiscard]] constexpr bool is_end_of_scale(const Quantity& limit) {
  return limit.kind == QuantityKind::kRatio && (limit.value == 0 || limit.value == 1);
}

/// A value in base units as text: "190ms"; "failed" for an infinite one.
[[nodiscard]] std::string value_text(QuantityKind kind, double value);

/// "<", "<=", ...
[[nodiscard]] std::string_view symbol_of(Comparison comparison);

}  // namespace napkin
