#include "sim/model/lever_moves.h"

#include <algorithm>
#include <string_view>

#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin {

namespace {

/// True if `word` comes before `present` among the ranked words. If that is none of them, only the
/// weakest word is certainly weaker.
bool is_weaker(const KeyInfo& key, std::string_view word, std::string_view present) {
  const bool is_ranked = is_among(present, key.ranked_words);
  for (std::string_view rest = key.ranked_words; !rest.empty();) {
    const std::string_view next = take_until(rest, " ");
    if (next == word || next == present || !is_ranked) {
      return next == word;
    }
  }
  return false;
}

std::vector<std::string_view> words_of(const ValueInfo& value) {
  if (value.type == ValueType::kBoolean) {
    return {"true", "false"};
  }
  return value.type == ValueType::kChoice
             ? std::vector<std::string_view>(value.choices.begin(), value.choices.end())
             : std::vector<std::string_view>();
}

void add_words(const KeyInfo& key, const Node& value, std::vector<LeverMove>& moves) {
  if (value && (!value.is_scalar() || is_among(value.text(), key.structural_words))) {
    return;  // a script is a part of the structure too
  }
  for (const std::string_view word : words_of(key.value)) {
    if (word != value.text() && !is_among(word, key.structural_words) &&
        find_in(moves, word, &LeverMove::value) == nullptr) {
      const bool weakens = is_weaker(key, word, value.text());
      moves.push_back({.way = LeverMove::Way::kTo,
                       .value = word,
                       .risk = weakens ? key.risk_of_weaker : "",
                       .weakens = weakens,
                       .is_declared = false});
    }
  }
}

/// Each word of a list can leave it, and each other word can join it.
void add_members(const KeyInfo& key, const Node& value, std::vector<LeverMove>& moves) {
  for (const std::string_view word : words_of(*key.value.element)) {
    const bool is_last = value.items().size() == 1 && value.items().front().text() == word;
    if (!is_last) {
      moves.push_back({.way = LeverMove::Way::kTo, .value = word, .is_declared = false});
    }
  }
}

/// A mechanism that needs no values can be switched on, and each one can be switched off.
void add_switch(const KeyInfo& key, const Node& value, std::vector<LeverMove>& moves) {
  using Way = LeverMove::Way;
  if (value && find_in(moves, "null", &LeverMove::value) == nullptr) {
    moves.push_back({.way = Way::kTo, .value = "null", .is_declared = false});
  } else if (!value && find_in(moves, Way::kAdd, &LeverMove::way) == nullptr &&
             std::ranges::none_of(key.value.nested().keys, &KeyInfo::required)) {
    moves.push_back({.way = Way::kAdd, .value = "{}", .is_declared = false});
  }
}

/// True if a declared move is meant for this value.
bool fits(const LeverMove& move, const KeyInfo& key, const Node& value, bool has_map) {
  using Way = LeverMove::Way;
  if (!value) {
    return move.way == Way::kAdd && (has_map || move.creates_map);
  }
  return move.way != Way::kAdd && (move.from.empty() || is_among(value.text(), move.from)) &&
         (move.way == Way::kTo ? move.value != value.text()
                               : !key.value.element && key.value.type != ValueType::kObject);
}

}  // namespace

bool is_measured(const ValueInfo& value) {
  return value.type == ValueType::kQuantity || value.type == ValueType::kLaw ||
         value.type == ValueType::kFormula;
}

bool is_word_for_number(const KeyInfo& key, const Node& value) {
  return key.key_class == KeyClass::kSetting && is_measured(key.value) &&
         find_in(key.value.choices, value.text()) != nullptr;
}

std::vector<LeverMove> moves_from(const KeyInfo& key, const Node& value, bool has_map) {
  using Way = LeverMove::Way;
  std::vector<LeverMove> moves = key.moves;
  const QuantityKind unit = key.value.unit;
  if (key.key_class.value_or(KeyClass::kGiven) == KeyClass::kGiven && moves.empty() &&
      (unit == QuantityKind::kDuration || unit == QuantityKind::kRate ||
       unit == QuantityKind::kBytes)) {
    moves.push_back({.way = Way::kLess});
  }
  std::erase_if(moves, [&](const LeverMove& move) { return !fits(move, key, value, has_map); });
  if (key.key_class != KeyClass::kSetting || (!value && !has_map)) {
    return moves;
  }
  add_words(key, value, moves);
  if (key.value.type == ValueType::kObject) {
    add_switch(key, value, moves);
  } else if (key.value.element && value.is_list()) {
    add_members(key, value, moves);
  } else if (!value && is_measured(key.value) && moves.empty()) {
    // An absent limit is no limit, so a value has the risk of a lower one. If either direction
    // weakens a guarantee, any value may.
    const LeverMove* const less = find_in(key.moves, Way::kLess, &LeverMove::way);
    const bool weakens = std::ranges::any_of(key.moves, &LeverMove::weakens);
    const LeverMove* const risky = weakens ? find_in(key.moves, true, &LeverMove::weakens) : less;
    moves.push_back({.way = Way::kLess,
                     .risk = risky == nullptr ? "" : risky->risk,
                     .weakens = weakens,
                     .is_declared = false});
  } else if (value && words_of(key.value).empty() && !key.value.element) {
    for (const Way way : {Way::kMore, Way::kLess}) {
      if (find_in(key.moves, way, &LeverMove::way) == nullptr) {
        moves.push_back({.way = way, .is_declared = false});
      }
    }
  }
  return moves;
}

}  // namespace napkin
