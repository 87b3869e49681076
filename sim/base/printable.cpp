#include "sim/base/printable.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "sim/base/encoding.h"
#include "sim/base/log_command.h"

namespace napkin {
namespace {

struct Range {
  char32_t first;
  char32_t last;
};

// Unicode 15: combining marks, joiners and variation selectors.
constexpr Range kZeroWidth[] = {
    {0x0300, 0x036F}, {0x0483, 0x0489}, {0x0591, 0x05BD}, {0x0610, 0x061A}, {0x064B, 0x065F},
    {0x0900, 0x0902}, {0x093C, 0x093C}, {0x0941, 0x0948}, {0x0E31, 0x0E31}, {0x0E34, 0x0E3A},
    {0x0E47, 0x0E4E}, {0x1AB0, 0x1AFF}, {0x1DC0, 0x1DFF}, {0x200B, 0x200D}, {0x20D0, 0x20FF},
    {0x302A, 0x302D}, {0x3099, 0x309A}, {0xFE00, 0xFE0F}, {0xFE20, 0xFE2F}, {0xE0100, 0xE01EF}};

// Unicode 15, East Asian Width W and F, in whole blocks.
constexpr Range kWide[] = {{0x1100, 0x115F},
                           {0x231A, 0x231B},
                           {0x23E9, 0x23EC},
                           {0x2E80, 0x303E},
                           {0x3041, 0x33FF},
                           {0x3400, 0x4DBF},
                           {0x4E00, 0x9FFF},
                           {0xA000, 0xA4CF},
                           {0xA960, 0xA97F},
                           {0xAC00, 0xD7A3},
                           {0xF900, 0xFAFF},
                           {0xFE30, 0xFE6F},
                           {0xFF00, 0xFF60},
                           {0xFFE0, 0xFFE6},
                           {0x1F300, 0x1F64F},
                           {0x1F680, 0x1F6FF},
                           {0x1F900, 0x1F9FF},
                           {0x1FA70, 0x1FAFF},
                           {0x20000, 0x3FFFD}};

// C0, DEL, C1, the Arabic letter mark, direction marks, line and paragraph separators, overrides
// and isolates, and the byte order mark.
constexpr Range kUnprintable[] = {{0x0000, 0x001F},
                                  {0x007F, 0x009F},
                                  {0x061C, 0x061C},
                                  {0x200E, 0x200F},
                                  {0x2028, 0x202E},
                                  {0x2066, 0x2069},
                                  {0xFEFF, 0xFEFF}};

bool is_in(std::span<const Range> ranges, char32_t value) {
  return std::ranges::any_of(
      ranges, [value](const Range& range) { return value >= range.first && value <= range.last; });
}

unsigned byte_at(std::string_view text, std::size_t index) {
  return static_cast<unsigned char>(text[index]);
}

}  // namespace

bool is_control(char32_t code_point) {
  const bool c0 =
      code_point < 0x20 && code_point != '\t' && code_point != '\n' && code_point != '\r';
  const bool c1 = code_point >= 0x7F && code_point < 0xA0;
  const bool bidirectional = (code_point >= 0x202A && code_point <= 0x202E) ||
                             (code_point >= 0x2066 && code_point <= 0x2069);
  return c0 || c1 || bidirectional;
}

std::string printable(std::string_view text) {
  std::string result;
  for (std::size_t position = 0; position < text.size();) {
    const CodePoint point = first_code_point(text.substr(position));
    const unsigned code = point.valid ? unsigned{point.value} : byte_at(text, position);
    if (code == '\t') {
      result += ' ';
    } else if (!point.valid || is_in(kUnprintable, code) || begins_log_command(text, position)) {
      result += code < 0x100 ? fmt::format("\\x{:02x}", code) : fmt::format("\\u{{{:x}}}", code);
    } else {
      result += text.substr(position, point.length);
    }
    position += point.length;
  }
  return result;
}

std::string quote(std::string_view text, std::size_t length_max) {
  std::size_t end = 0;
  for (std::size_t count = 0; end < text.size() && count < length_max; ++count) {
    end += first_code_point(text.substr(end)).length;
  }
  return "\"" + printable(text.substr(0, end)) + (end < text.size() ? "…" : "") + "\"";
}

std::size_t columns_of(std::string_view text) {
  if (std::ranges::all_of(text, [](char one) { return one >= ' ' && one <= '~'; })) {
    return text.size();
  }
  std::size_t columns = 0;
  while (!text.empty()) {
    const CodePoint point = first_code_point(text);
    columns += is_in(kZeroWidth, point.value) ? 0U : is_in(kWide, point.value) ? 2U : 1U;
    text.remove_prefix(point.length);
  }
  return columns;
}

}  // namespace napkin
