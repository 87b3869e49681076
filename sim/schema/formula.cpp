#include "sim/schema/formula.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/printable.h"
#include "sim/schema/formula_reader.h"

namespace napkin {
namespace {

constexpr double kWholeMax = 9.2e18;  // below 2^63

struct Form {
  QuantityKind kind;
  double scale;  // base units of the kind in one second, bit or dollar
  Formula::Unit unit;
};

constexpr std::array kForms = {
    Form{QuantityKind::kNumber, 1, {}},
    Form{QuantityKind::kDuration, 1e9, {.time = 1}},
    Form{QuantityKind::kRate, 1, {.time = -1}},
    Form{QuantityKind::kBytes, 1.0 / 8, {.data = 1}},
    Form{QuantityKind::kBandwidth, 1, {.time = -1, .data = 1}},
    Form{QuantityKind::kMoney, 1, {.money = 1}},
};

const Form& form_of(QuantityKind kind) {
  const auto form = std::ranges::find(kForms, kind, &Form::kind);
  return form == kForms.end() ? kForms.front() : *form;  // counts and ratios are numbers
}

Formula::Unit combined(const Formula::Unit& left, const Formula::Unit& right, int sign) {
  return {left.time + sign * right.time,
          left.data + sign * right.data,
          left.money + sign * right.money};
}

}  // namespace

Formula::Unit unit_of_quantity(QuantityKind kind) {
  return form_of(kind).unit;
}

double plain_value(const Quantity& quantity) {
  return quantity.value / form_of(quantity.kind).scale;
}

std::string Formula::bind(std::span<const QuantityKind> kinds) {
  NAPKIN_ASSERT(kinds.size() == names_.size());
  std::vector<Unit> stack;
  for (const Instruction& instruction : instructions_) {
    if (instruction.code == Code::kConstant) {
      stack.push_back(instruction.unit);
    } else if (instruction.code == Code::kName) {
      stack.push_back(form_of(kinds[instruction.name]).unit);
    } else if (instruction.code != Code::kNegate) {
      const Unit right = stack.back();
      stack.pop_back();
      const bool adds = instruction.code == Code::kAdd || instruction.code == Code::kSubtract;
      if (adds && !(stack.back() == right)) {
        return "cannot add quantities of different kinds";
      }
      if (!adds) {
        stack.back() = combined(stack.back(), right, instruction.code == Code::kMultiply ? 1 : -1);
      }
    }
  }
  const auto form = std::ranges::find(kForms, stack.back(), &Form::unit);
  if (form == kForms.end()) {
    return "the unit of the result is not supported";
  }
  kind_ = form->kind;
  scale_ = form->scale;
  scales_.clear();
  for (const QuantityKind kind : kinds) {
    scales_.push_back(form_of(kind).scale);
  }
  return {};
}

std::optional<double> Formula::compute(std::span<const double> values) const {
  std::array<double, kFormulaStack> stack{};
  std::size_t top = 0;  // entries in use
  for (const Instruction& instruction : instructions_) {
    const double right = top == 0 ? 0 : stack[top - 1];
    switch (instruction.code) {
      case Code::kConstant:
        stack[top++] = instruction.constant;
        continue;
      case Code::kName:
        stack[top++] = values[instruction.name] / scales_[instruction.name];
        continue;
      case Code::kNegate:
        stack[top - 1] = -right;
        continue;
      case Code::kAdd:
        stack[top - 2] += right;
        break;
      case Code::kSubtract:
        stack[top - 2] -= right;
        break;
      case Code::kMultiply:
        stack[top - 2] *= right;
        break;
      case Code::kDivide:
        if (right == 0) {
          return std::nullopt;
        }
        stack[top - 2] /= right;
        break;
    }
    --top;
  }
  return stack[0] * scale_;
}

std::optional<std::string> Formula::lone_name() const {
  const bool alone = instructions_.size() == 1 && instructions_.front().code == Code::kName;
  return alone ? std::optional(names_.front()) : std::nullopt;
}

bool is_name(std::string_view text) {
  const Parsed<Formula> read = Formula::read(text);
  return read && read->lone_name() == text;
}

Parsed<Quantity> evaluate(std::string_view text, const NameLookup& lookup) {
  Parsed<Formula> read = Formula::read(text);
  if (!read) {
    return read.mistake;
  }
  std::vector<QuantityKind> kinds;
  std::vector<double> values;
  for (const std::string& name : read->names()) {
    const std::optional<Quantity> known = lookup(name);
    if (!known) {
      return Mistake{"unknown name " + quote(name)};
    }
    kinds.push_back(known->kind);
    values.push_back(known->value);
  }
  const std::string unfit = read->bind(kinds);
  if (!unfit.empty()) {
    return Mistake{unfit};
  }
  const std::optional<double> value = read->compute(values);
  if (!value) {
    return Mistake{"division by zero"};
  }
  const QuantityKind kind = read->kind();
  if (!std::isfinite(*value) || (is_whole(kind) && std::abs(*value) > kWholeMax)) {
    return Mistake{"the result is out of range"};
  }
  // 1400 * 1.1 must be a valid count, although 1.1 has no exact binary form.
  constexpr double kRoundingError = 1e-15;
  const double nearest = std::floor(*value + 0.5);
  const bool is_integer =
      kind == QuantityKind::kNumber &&
      std::abs(*value - nearest) < std::min(kRoundingError * std::abs(nearest), 0.5);
  return make_quantity(kind, is_integer ? nearest : *value);
}

}  // namespace napkin
