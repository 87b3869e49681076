#include "sim/base/encoding.h"

#include <algorithm>
#include <cstring>
#include <utility>

// Boost.Nowide needs only headers, while glibc's iconv loads modules that a static program lacks.
// Damaged input becomes a surrogate, which is not UTF-8, so the readers report it.
// NOLINTNEXTLINE(readability-identifier-naming): the name is that of Boost
#define BOOST_NOWIDE_REPLACEMENT_CHARACTER 0xD800
#include <boost/nowide/utf/convert.hpp>
#include <fmt/format.h>

namespace napkin {
namespace {

namespace utf = boost::nowide::utf;

/// Removes the complete characters from `bytes`, and returns them in UTF-8.
template <class Unit>
std::string take_characters(std::string& bytes, std::endian order) {
  std::basic_string<Unit> units(bytes.size() / sizeof(Unit), Unit{});
  std::memcpy(units.data(), bytes.data(), units.size() * sizeof(Unit));
  if (order != std::endian::native) {
    std::ranges::transform(units, units.begin(), [](Unit unit) { return std::byteswap(unit); });
  }
  if (!units.empty() && utf::utf_traits<Unit>::trail_length(units.back()) > 0) {
    units.pop_back();
  }
  bytes.erase(0, units.size() * sizeof(Unit));
  return utf::convert_string<char>(units.data(), units.data() + units.size());
}

}  // namespace

void TextDecoder::begin(std::string& bytes) {
  using std::string_view_literals::operator""sv;

  struct ByteOrderMark {
    std::string_view bytes;
    std::size_t unit_bytes;
    std::endian order;
  };

  static constexpr ByteOrderMark kMarks[] = {{"\xFF\xFE\0\0"sv, 4, std::endian::little},
                                             {"\0\0\xFE\xFF"sv, 4, std::endian::big},
                                             {"\xFF\xFE", 2, std::endian::little},
                                             {"\xFE\xFF", 2, std::endian::big},
                                             {kByteOrderMark, 1, std::endian::native},
                                             {"", 1, std::endian::native}};
  const ByteOrderMark& mark = *std::ranges::find_if(
      kMarks, [&bytes](const ByteOrderMark& one) { return bytes.starts_with(one.bytes); });
  bytes.erase(0, mark.bytes.size());
  unit_bytes_ = mark.unit_bytes;
  order_ = mark.order;
  pending_.clear();
}

std::string TextDecoder::decode(std::string bytes) {
  if (!converts()) {
    return bytes;
  }
  if (bytes.empty()) {
    return std::exchange(pending_, {}).empty() ? "" : "\xFF";  // the file ends within a character
  }
  pending_ += bytes;
  return unit_bytes_ == sizeof(char16_t) ? take_characters<char16_t>(pending_, order_)
                                         : take_characters<char32_t>(pending_, order_);
}

std::string decode_file(std::string bytes) {
  TextDecoder decoder;
  decoder.begin(bytes);
  std::string text = decoder.decode(std::move(bytes));
  text += decoder.decode({});
  return text;
}

std::size_t find_not_utf8(std::string_view text) {
  for (const char *next = text.data(), *const end = next + text.size(); next != end;) {
    const char* const start = next;
    if (static_cast<unsigned char>(*next) < 0x80U) {
      ++next;
    } else if (!utf::is_valid_codepoint(utf::utf_traits<char>::decode(next, end))) {
      return static_cast<std::size_t>(start - text.data());
    }
  }
  return text.npos;
}

std::string not_utf8_message(char byte) {
  return fmt::format("expected text in UTF-8, found the byte \\x{:02x}",
                     static_cast<unsigned char>(byte));
}

CodePoint first_code_point(std::string_view text) {
  const char* next = text.data();
  const utf::code_point value = utf::utf_traits<char>::decode(next, text.data() + text.size());
  return utf::is_valid_codepoint(value)
             ? CodePoint{value, static_cast<std::size_t>(next - text.data()), true}
             : CodePoint{};
}

}  // namespace napkin
