#include "sim/schema/lumping.h"

#include "sim/schema/declaration.h"

namespace napkin {

KeyBuilder& KeyBuilder::lumps(Lumping lumping) {
  key_.lumps = lumping;
  return *this;
}

std::optional<Lumping> lumping_of(const KeyInfo& key) {
  if (key.lumps) {
    return key.lumps;
  }
  const ValueInfo& value = key.value.element ? *key.value.element : key.value;
  const bool is_drawn = value.type == ValueType::kLaw || value.type == ValueType::kFormula;
  const bool is_amount = value.type == ValueType::kQuantity &&
                         (value.unit == QuantityKind::kRatio ||
                          value.unit == QuantityKind::kCount || value.unit == QuantityKind::kBytes);
  const bool is_fixed = key.key_class == KeyClass::kCapacity || key.key_class == KeyClass::kDesign;
  return (is_drawn || is_amount) && !is_fixed ? std::nullopt : std::optional(Lumping::kSteady);
}

}  // namespace napkin
