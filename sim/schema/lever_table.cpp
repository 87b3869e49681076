#include "sim/schema/lever_table.h"

#include <algorithm>
#include <cstddef>
#include <stdexcept>
#include <string>
#include <utility>

#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin {

namespace {

LeverMove read_lever_move(std::string_view line) {
  using Way = LeverMove::Way;
  const auto next = [&line] { return trimmed(take_until(line, "|")); };
  LeverMove move{.kinds = next(), .key = next()};
  const std::string_view name = next();
  move.value = next();
  const std::string_view way = take_until(move.value, " ");
  if (!is_among(name, "setting trade capacity given") ||
      !(way.empty() || is_among(way, "more less to add"))) {
    throw std::logic_error("levers: unknown class or change of " + std::string(move.key));
  }
  move.key_class = name == "given"      ? KeyClass::kGiven
                   : name == "capacity" ? KeyClass::kCapacity
                                        : KeyClass::kSetting;
  move.weakens = name == "trade";
  move.way = way == "more"   ? Way::kMore
             : way == "less" ? Way::kLess
             : way == "to"   ? Way::kTo
             : way == "add"  ? Way::kAdd
                             : Way::kNone;
  move.signs = next();
  move.risk = next();
  return move;
}

}  // namespace

const std::vector<LeverMove>& lever_table() {
  static const std::vector<LeverMove> kAll = [] {
    std::vector<LeverMove> all;
    for (std::string_view rest = kLeverTable; !rest.empty();) {
      if (const std::string_view line = take_until(rest, "\n"); !line.empty() && line[0] != '#') {
        all.push_back(read_lever_move(line));
      }
    }
    return all;
  }();
  return kAll;
}

std::vector<LeverMove> moves_of_key(std::string_view kind, std::string_view path) {
  std::vector<LeverMove> found;
  std::pair<std::size_t, bool> best;
  for (const LeverMove& move : lever_table()) {
    const bool fits =
        move.key.starts_with('.')
            ? path == move.key
            : path.ends_with(move.key) && path[path.size() - move.key.size() - 1] == '.';
    const std::pair rank(move.key.size(), move.kinds != "*");
    if (!fits || rank < best || (move.kinds != "*" && !is_among(kind, move.kinds))) {
      continue;
    }
    if (std::exchange(best, rank) < rank) {
      found.clear();
    }
    found.push_back(move);
  }
  return found;
}

bool names_a_setting(std::string_view name) {
  return std::ranges::any_of(lever_table(), [name](const LeverMove& move) {
    return move.key_class == KeyClass::kSetting && move.key.substr(move.key.rfind('.') + 1) == name;
  });
}

}  // namespace napkin
