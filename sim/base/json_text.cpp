#include "sim/base/json_text.h"

#include <fmt/format.h>

#include "sim/base/encoding.h"
#include "sim/base/printable.h"

namespace napkin {

namespace {

std::string escaped(const CodePoint& character, std::string_view bytes) {
  switch (character.value) {
    case '"':
      return "\\\"";
    case '\\':
      return "\\\\";
    case '\n':
      return "\\n";
    case '\t':
      return "\\t";
    default:
      break;
  }
  const char32_t code_point = character.value;
  const bool is_control = code_point < 0x20 || (code_point >= 0x7F && code_point < 0xA0);
  const bool ends_line = code_point == 0x2028 || code_point == 0x2029;
  if (is_control || ends_line || code_point == '<') {
    return fmt::format("\\u{:04x}", static_cast<unsigned>(code_point));
  }
  return std::string(bytes);
}

}  // namespace

std::string json_quote(std::string_view text) {
  std::string result = "\"";
  for (std::size_t position = 0; position < text.size();) {
    const CodePoint character = first_code_point(text.substr(position));
    const std::string_view bytes = text.substr(position, character.length);
    result += !character.valid                          ? "\xEF\xBF\xBD"
              : text.substr(position).starts_with("##") ? "\\u0023"  // a command of a CI service
                                                        : escaped(character, bytes);
    position += character.length;
  }
  return result + "\"";
}

}  // namespace napkin
