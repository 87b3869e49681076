#include "sim/measure/claim.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/scenario/workload_figures.h"

namespace napkin {
namespace {

/// Reads a measure from text and reports its mistakes.
Value<Measure> measure_value() {
  return {{.type = ValueType::kText},
          [](const Node& node, const ValueInfo&, const ReadContext& context) {
            return read_measure(node, context.diagnostics);
          }};
}

/// The default of `within`, and the largest deviation of a confirmed claim.
constexpr double kAboutRight = 0.1;

/// From here on, a share is judged by its rest: 99% and 99.9% differ by a factor of ten.
constexpr double kNearlyAll = 0.9;

double within_of(const Claim& claim) {
  return claim.within.value_or(claim.relation == ClaimRelation::kAbout ? kAboutRight : 0);
}

/// The amount to which the deviations of a claim are relative.
double base_of(const Claim& claim) {
  const double value = claim.value.value;
  const MeasureSource source = claim.measure.info.source;
  const bool is_share = claim.measure.kind == QuantityKind::kRatio &&
                        source != MeasureSource::kResource && source != MeasureSource::kHosts;
  return is_share && !claim.is_test && value >= kNearlyAll && value <= 1 ? 1 - value
                                                                         : std::abs(value);
}

void check_claim(const Claim& claim, const KeyPlaces& places) {
  if (places.given("measure") == places.given("estimate")) {
    places.error("estimate",
                 places.given("measure") ? "expected either measure or estimate, found both"
                                         : "the key \"measure\" is missing",
                 "write a measure such as throughput(api), or estimate: a line of napkin estimate");
  }
  if (claim.qualified_within && *claim.qualified_within < within_of(claim)) {
    places.error("qualified_within",
                 "qualified_within is narrower than within",
                 "write a value that is at least as large as within");
  }
}

/// The values that count as agreement; without a lower or upper end, that is infinite.
struct Band {
  double lowest = 0;
  double highest = 0;

  [[nodiscard]] bool holds(double value) const { return lowest <= value && value <= highest; }
};

Band band_of(const Claim& claim, double within) {
  constexpr double kEndless = std::numeric_limits<double>::infinity();
  const double slack = within * base_of(claim);
  return {claim.relation == ClaimRelation::kAtMost ? -kEndless : claim.value.value - slack,
          claim.relation == ClaimRelation::kAtLeast ? kEndless : claim.value.value + slack};
}

ClaimVerdict verdict_of(const Claim& claim, double value) {
  if (band_of(claim, within_of(claim)).holds(value)) {
    return ClaimVerdict::kConfirmed;
  }
  const double wider = claim.qualified_within.value_or(within_of(claim));
  return band_of(claim, wider).holds(value) ? ClaimVerdict::kQualified : ClaimVerdict::kRefuted;
}

/// True if every value of the interval gets the same verdict as the measured one: both ends do, and
/// the interval does not span the whole band.
bool is_of_one_verdict(const Claim& claim, const Estimate& measured) {
  const double low = *measured.lowest;
  const double high = *measured.highest;
  const ClaimVerdict verdict = verdict_of(claim, *measured.value);
  const bool spans =
      verdict != ClaimVerdict::kConfirmed && low < claim.value.value && claim.value.value < high;
  return !spans && verdict_of(claim, low) == verdict && verdict_of(claim, high) == verdict;
}

std::string distance_of(const Claim& claim, double value) {
  const double claimed = claim.value.value;
  if (claimed == 0) {
    return "not the claimed 0";
  }
  if (std::isinf(value)) {
    return "no value, because too many requests failed";
  }
  if (base_of(claim) != std::abs(claimed)) {
    return fmt::format("{} short of 100%, not {}",
                       value_text(QuantityKind::kRatio, std::max(0.0, 1 - value)),
                       value_text(QuantityKind::kRatio, 1 - claimed));
  }
  const double share = (value - claimed) / std::abs(claimed);
  return fmt::format(
      "{:.3g}% {} the claimed value", std::abs(share) * 100, share < 0 ? "below" : "above");
}

void read_estimated(Claim& claim,
                    const std::vector<WorkloadFigure>& figures,
                    Diagnostics& diagnostics) {
  if (const WorkloadFigure* const figure =
          find_in(figures, claim.estimate, &WorkloadFigure::name)) {
    claim.measure.kind = figure->kind;
    claim.estimated = figure->value;
    return;
  }
  diagnostics.error(claim.node.at("estimate"),
                    "the estimate of the workload has no line " + quote(claim.estimate),
                    figures.empty()
                        ? "write a section workload:"
                        : suggestion(claim.estimate, collected(figures, &WorkloadFigure::name)));
}

}  // namespace

void declare(Declaration<Claim>& keys) {
  keys.about("A published statement with a number, to compare with the simulation");
  keys.text("says", &Claim::says).required().help("the statement, in a sentence");
  keys.text("from", &Claim::from).otherwise("\"\"").help("source of the statement");
  keys.key("measure", &Claim::measure, measure_value())
      .optional()
      .help("the measure to compare, such as throughput(api)");
  keys.text("estimate", &Claim::estimate)
      .optional()
      .help("instead of a measure, a line about the workload in napkin estimate: post at peak");
  keys.choice<ClaimRelation>("is",
                             &Claim::relation,
                             {{"about", ClaimRelation::kAbout},
                              {"at_least", ClaimRelation::kAtLeast},
                              {"at_most", ClaimRelation::kAtMost}})
      .otherwise("about")
      .help("how the measured value relates to the claimed one");
  keys.node("value", &Claim::value_node).required().help("the claimed value, with its unit");
  keys.ratio("within", &Claim::within)
      .at_most("10000%")
      .help(
          "largest deviation; by default 10% with about, else 0%. From a share of 90% on, it "
          "refers "
          "to the rest. A value that is over 10% off, or beyond a limit, is at best qualified");
  keys.ratio("qualified_within", &Claim::qualified_within)
      .at_most("1000000%")
      .help("largest deviation of a claim that is not refuted; by default as within");
  keys.choice<ClaimVerdict>("known",
                            &Claim::known,
                            {{"confirmed", ClaimVerdict::kConfirmed},
                             {"qualified", ClaimVerdict::kQualified},
                             {"refuted", ClaimVerdict::kRefuted}})
      .help("the expected verdict; any other verdict counts as missed");
  keys.check(check_claim);
}

double tolerance_of(const Claim& claim) {
  const double claimed = std::abs(claim.value.value);
  return base_of(claim) == claimed ? within_of(claim) : within_of(claim) * base_of(claim) / claimed;
}

void read_claimed_values(std::vector<Claim>& claims,
                         const ReadContext& context,
                         const std::vector<WorkloadFigure>& figures) {
  for (Claim& claim : claims) {
    if (claim.node.at("estimate").is_scalar()) {
      read_estimated(claim, figures, context.diagnostics);
    }
    if (!claim.value_node || (claim.measure.function.empty() && !claim.estimated)) {
      continue;  // its mistakes are already reported
    }
    const ValueInfo info{.type = ValueType::kQuantity, .unit = claim.measure.kind};
    if (const std::optional<Quantity> value = read_quantity(claim.value_node, info, context)) {
      claim.value = *value;
    }
  }
}

ClaimJudgement judge(const Claim& claim, const Estimate& measured) {
  if (!measured.value || std::isnan(*measured.value)) {
    return {ClaimVerdict::kInconclusive, "no samples"};
  }
  const bool decided_by_value = is_end_of_scale(claim.value) && tolerance_of(claim) == 0;
  if (!decided_by_value && !measured.has_interval()) {
    return {ClaimVerdict::kInconclusive, measured.withheld};
  }
  if (!decided_by_value && !is_of_one_verdict(claim, measured)) {
    const double lowest = *measured.value >= 0 ? std::max(*measured.lowest, 0.0) : *measured.lowest;
    return {ClaimVerdict::kInconclusive,
            fmt::format("the interval {}..{} has values that agree and values that do not",
                        value_text(claim.measure.kind, lowest),
                        value_text(claim.measure.kind, *measured.highest))};
  }
  ClaimVerdict verdict = verdict_of(claim, *measured.value);
  const double close = claim.relation == ClaimRelation::kAbout ? kAboutRight : 0;
  if (verdict == ClaimVerdict::kConfirmed && !claim.is_test &&
      !band_of(claim, close).holds(*measured.value)) {
    verdict = ClaimVerdict::kQualified;
  }
  const bool confirmed = verdict == ClaimVerdict::kConfirmed;
  return {verdict, confirmed ? "" : distance_of(claim, *measured.value)};
}

double edge_of(const Claim& claim, const Estimate& measured) {
  const double value = measured.value.value_or(0);
  double nearest = std::numeric_limits<double>::infinity();
  for (const double within :
       {within_of(claim), claim.qualified_within.value_or(within_of(claim))}) {
    const Band band = band_of(claim, within);
    for (const double edge : {band.lowest, band.highest}) {
      nearest = std::abs(edge - value) < std::abs(nearest - value) ? edge : nearest;
    }
  }
  return nearest;
}

std::string_view name_of(ClaimRelation relation) {
  static constexpr std::string_view kTexts[] = {"about", "at_least", "at_most"};
  return kTexts[static_cast<std::size_t>(relation)];
}

}  // namespace napkin
