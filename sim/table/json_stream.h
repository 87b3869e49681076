// Reads JSON files of any size in bounded memory.
//
// The caller sees each object of a list as soon as the object is complete, and takes it out of the
// tree. So the tree holds only the path to the current object.
#pragma once

#include <cstdint>
#include <functional>
#include <istream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/table/table_mistake.h"

namespace napkin {

/// An object, a list or a single value.
struct JsonValue {
  std::string key{};   ///< in the enclosing object
  std::string text{};  ///< of a text, a number or a boolean
  std::vector<JsonValue> members{};
  bool is_list = false;

  /// Null if the object has no such key.
  [[nodiscard]] const JsonValue* find(std::string_view name) const;

  /// An empty value if the object has no such key.
  [[nodiscard]] const JsonValue& operator[](std::string_view name) const;

  [[nodiscard]] std::optional<double> number() const;
};

/// Receives an object with the key of its list. The key is empty for a whole document and in a list
/// without a key. Returns true to remove the object from the tree.
using JsonTaker = std::function<bool(const JsonValue& object, std::string_view list)>;

/// The text is no JSON, or is too large. Other mistakes of a file are plain TableMistakes.
struct JsonMistake : TableMistake {};

/// Reads the documents of a file, which may be compressed with gzip. Returns the number
/// of the last line if the file ends within a document, after a complete one. `expected` describes
/// the wanted content in messages. Throws TableMistake.
std::optional<std::uint32_t> read_json(std::istream& input,
                                       std::string_view expected,
                                       const JsonTaker& take);

/// Nothing if the text is not exactly one object. Its strings may have bytes that are not UTF-8.
[[nodiscard]] std::optional<JsonValue> parse_json_object(std::string_view text);

}  // namespace napkin
