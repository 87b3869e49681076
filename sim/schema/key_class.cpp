#include "sim/schema/key_class.h"

#include "sim/base/assert.h"
#include "sim/schema/declaration.h"

namespace napkin {

KeyBuilder& KeyBuilder::classify(KeyClass key_class) {
  key_.key_class = key_class;
  key_.moves.clear();
  key_.usual_least = key_.usual_most = "";
  key_.structural_words = key_.ranked_words = key_.risk_of_weaker = "";
  return *this;
}

KeyBuilder& KeyBuilder::add_move(const LeverMove& move) {
  NAPKIN_ASSERT(key_.key_class.value_or(KeyClass::kDesign) != KeyClass::kDesign);
  key_.moves.push_back(move);
  return *this;
}

LeverMove& KeyBuilder::last_move() {
  NAPKIN_ASSERT(!key_.moves.empty());
  return key_.moves.back();
}

KeyBuilder& KeyBuilder::given() {
  return classify(KeyClass::kGiven);
}

KeyBuilder& KeyBuilder::design() {
  return classify(KeyClass::kDesign);
}

KeyBuilder& KeyBuilder::capacity(const char* signs) {
  return classify(KeyClass::kCapacity).more(signs);
}

KeyBuilder& KeyBuilder::setting() {
  return classify(KeyClass::kSetting);
}

KeyBuilder& KeyBuilder::more(const char* signs, const char* risk) {
  return add_move({LeverMove::Way::kMore, "", signs, risk});
}

KeyBuilder& KeyBuilder::less(const char* signs, const char* risk) {
  return add_move({LeverMove::Way::kLess, "", signs, risk});
}

KeyBuilder& KeyBuilder::to(const char* value, const char* signs, const char* risk) {
  return add_move({LeverMove::Way::kTo, value, signs, risk});
}

KeyBuilder& KeyBuilder::add(const char* value, const char* signs, const char* risk) {
  return add_move({LeverMove::Way::kAdd, value, signs, risk});
}

KeyBuilder& KeyBuilder::weakens() {
  last_move().weakens = true;
  return *this;
}

KeyBuilder& KeyBuilder::from(const char* values) {
  last_move().from = values;
  return *this;
}

KeyBuilder& KeyBuilder::guards(Danger danger, std::int64_t copies_min) {
  last_move().guards = danger;
  last_move().copies_min = copies_min;
  return *this;
}

KeyBuilder& KeyBuilder::even_without_map() {
  last_move().creates_map = true;
  return *this;
}

KeyBuilder& KeyBuilder::structural(const char* words) {
  key_.structural_words = words;
  return *this;
}

KeyBuilder& KeyBuilder::ranked(const char* words, const char* risk) {
  key_.ranked_words = words;
  key_.risk_of_weaker = risk;
  return *this;
}

KeyBuilder& KeyBuilder::usual(const char* least, const char* most) {
  key_.usual_least = least;
  key_.usual_most = most;
  return *this;
}

}  // namespace napkin
