// The class of each key: setting, capacity or given. models/levers.txt has the table.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace napkin {

/// The build defines it.
extern const std::string_view kLeverTable;

enum class KeyClass : std::uint8_t { kSetting, kCapacity, kGiven };

/// A change of a key that is worth a run.
struct LeverMove {
  enum class Way : std::uint8_t { kNone, kMore, kLess, kTo, kAdd };

  std::string_view kinds = "*";
  std::string_view key{};
  KeyClass key_class = KeyClass::kGiven;
  bool weakens = false;  ///< a guarantee
  Way way = Way::kNone;
  std::string_view value{};
  std::string_view signs{};  ///< words; empty: it may help in any run
  std::string_view risk{};
};

/// Throws std::logic_error if the table has a mistake.
[[nodiscard]] const std::vector<LeverMove>& lever_table();

/// `path` has only declared keys, each after a dot: ".on.connections.max".
[[nodiscard]] std::vector<LeverMove> moves_of_key(std::string_view kind, std::string_view path);

/// True if a setting has this name, so that `--set` may remove it.
[[nodiscard]] bool names_a_setting(std::string_view name);

}  // namespace napkin
