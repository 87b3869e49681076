#include "models/common/steps/step_number.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"

namespace napkin::components {

namespace {

constexpr std::size_t kNamesMax = 16;

/// Counts and shares are plain numbers to a formula.
QuantityKind plain(QuantityKind kind) {
  return kind == QuantityKind::kCount || kind == QuantityKind::kRatio ? QuantityKind::kNumber
                                                                      : kind;
}

}  // namespace

StepNumber::StepNumber(const NumberKey& key,
                       StepScope& scope,
                       const StepReporter& report,
                       Accepts accepts) {
  if (!key.formula) {
    law_ = key.law;
    kind_ = plain(key.unit);
    return;
  }
  *this = StepNumber(*key.formula, key.node, scope, report, accepts);
  if (kind_ != plain(key.unit) && key.unit != QuantityKind::kNumber) {
    const bool is_size = kind_ == QuantityKind::kBytes && key.unit == QuantityKind::kDuration;
    report(key.node,
           fmt::format("{} is a {}", quote(key.node.text()), name_of(kind_)),
           fmt::format("expected a {}{}",
                       name_of(key.unit),
                       is_size ? ", such as " + key.node.text() + " / 800Mbps" : ""));
  }
}

StepNumber::StepNumber(const Formula& formula,
                       const Node& node,
                       StepScope& scope,
                       const StepReporter& report,
                       Accepts accepts)
    : formula_(formula) {
  std::vector<QuantityKind> kinds;
  for (const std::string& name : formula.names()) {
    const std::optional<StepSlot> slot = scope.find(name);
    if (!slot) {
      report(node, "unknown name " + quote(name), suggestion(name, scope.names()));
    }
    slots_.push_back(slot.value_or(StepSlot{}));
    kinds.push_back(slots_.back().kind);
  }
  const std::string mistake = kinds.size() > kNamesMax
                                  ? fmt::format("more than {} names in one formula", kNamesMax)
                                  : formula_->bind(kinds);
  if (!mistake.empty()) {
    report(node, mistake, "");
    formula_.reset();
    return;
  }
  kind_ = formula_->kind();
  lone_ = formula_->lone_name().has_value();
  for (const StepSlot& slot : slots_) {
    const bool is_last_value = slot.place == StepSlot::Place::kReplyValue && slot.index == 0;
    if (is_last_value ||
        (slot.place == StepSlot::Place::kReply && !(lone_ && accepts == Accepts::kList))) {
      scope.note_number_use({slot.index, node});
    }
  }
}

double StepNumber::number(const StepFrame& frame, Time now, RandomStream& random) const {
  if (law_) {
    return law_->sample(random);
  }
  if (!formula_) {
    return 0;
  }
  std::array<double, kNamesMax> values{};
  for (std::size_t index = 0; index < slots_.size(); ++index) {
    values[index] = number_at(slots_[index], frame, now);
  }
  return formula_->compute(values).value_or(0);
}

std::uint64_t StepNumber::whole(const StepFrame& frame, Time now, RandomStream& random) const {
  return lone_ ? whole_at(slots_.front(), frame, now) : to_whole(number(frame, now, random));
}

StepValue StepNumber::value(const StepFrame& frame, Time now, RandomStream& random) const {
  const double number = this->number(frame, now, random);
  const std::uint64_t whole = lone_ ? whole_at(slots_.front(), frame, now) : to_whole(number);
  return {.number = number, .whole = whole};
}

structures::List StepNumber::items(const StepFrame& frame, Time now, RandomStream& random) const {
  if (!may_be_list()) {
    return {whole(frame, now, random)};
  }
  const Reply& reply = frame.replies[slots_.front().index];
  if (is_lone(StepSlot::Place::kReplyMissing)) {
    return structures::missing_keys(reply);
  }
  if (reply.content.holds<structures::Items>() && reply.content.as<structures::Items>().list) {
    return *reply.content.as<structures::Items>().list;
  }
  return reply.ok() ? structures::List{reply.value} : structures::List{};
}

}  // namespace napkin::components
