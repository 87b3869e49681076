#include "cli/compare/change_limit.h"

#include <algorithm>
#include <stdexcept>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/measure/comparison_gate.h"

namespace napkin::cli {

namespace {

QuantityKind kind_of(std::string_view unit) {
  return unit == "ns"      ? QuantityKind::kDuration
         : unit == "1/s"   ? QuantityKind::kRate
         : unit == "$"     ? QuantityKind::kMoney
         : unit == "B"     ? QuantityKind::kBytes
         : unit == "bit/s" ? QuantityKind::kBandwidth
                           : QuantityKind::kNumber;
}

/// The limit without its sign, which a quantity does not have.
std::string_view size_of(const std::string& limit) {
  return std::string_view(limit).substr(limit.starts_with('+') || limit.starts_with('-') ? 1 : 0);
}

/// The limit in the unit of the value, or as a share of the first result.
double limit_in(const ChangeLimit& limit, const Change& change) {
  const std::string_view size = size_of(limit.limit);
  const QuantityKind kind = size.ends_with('%') ? QuantityKind::kRatio : kind_of(change.unit);
  const Parsed<Quantity> read = parse_quantity(size, kind);
  if (!read) {
    throw std::invalid_argument(quote(limit.text) + ": " + read.mistake.message + "; " +
                                read.mistake.hint);
  }
  const bool is_relative = size.ends_with('%') && change.unit != "ratio";
  const double value = read->value * (is_relative ? change.first : 1);
  return limit.limit.starts_with('-') ? -value : value;
}

}  // namespace

ChangeLimit read_change_limit(std::string_view text) {
  const std::size_t sign = text.find_first_of("<>");
  ChangeLimit limit{.text = std::string(text), .value = {}, .limit = {}};
  if (sign != std::string_view::npos) {
    limit.value = trimmed(text.substr(0, sign));
    limit.is_upper = text[sign] == '>';
    limit.limit = trimmed(text.substr(sign + 1));
  }
  if (limit.value.empty() || !parse_any_quantity(size_of(limit.limit))) {
    throw std::invalid_argument(
        quote(text) + " is not a limit on a change; for example, write \"p99(send) > +10%\"");
  }
  return limit;
}

LimitVerdict judge_limit(const ChangeLimit& limit, const std::vector<Change>& changes) {
  const auto change =
      std::ranges::find_if(changes, [&](const Change& one) { return one.name == limit.value; });
  if (change == changes.end()) {
    std::vector<std::string> names = collected(changes, &Change::name);
    throw std::invalid_argument(quote(limit.text) + ": both results have no value " +
                                quote(limit.value) + "; " + suggestion(limit.value, names));
  }
  const double most = limit_in(limit, *change);
  if (change->is_unmeasured()) {
    return {};
  }
  if (change->verdict == ChangeVerdict::kEqual) {
    return {(limit.is_upper ? 0 > most : 0 < most) ? Verdict::kMissed : Verdict::kMet};
  }
  const Estimate& joint = change->joint;
  if (!joint.has_interval()) {
    return {};
  }
  if (limit.is_upper ? *joint.lowest > most : *joint.highest < most) {
    return {Verdict::kMissed};
  }
  if (limit.is_upper ? *change->bounds.highest <= most : *change->bounds.lowest >= most) {
    return {Verdict::kMet};
  }
  const bool looks_broken = limit.is_upper == (*joint.value > most);
  return {Verdict::kInconclusive, times_to_decide(looks_broken ? joint : change->bounds, most)};
}

}  // namespace napkin::cli
