// Turns the bytes of a user's file into text, for all readers.
//
// A file is UTF-8, unless its byte order mark says UTF-16 or UTF-32. The bytes of UTF-8 pass
// unchecked, because a field that napkin does not use may have any bytes. So a reader checks each
// field that it uses or prints, with `find_not_utf8`.
#pragma once

#include <bit>
#include <cstddef>
#include <string>
#include <string_view>

namespace napkin {

/// That of UTF-8. It also occurs inside a text that was joined from several files.
inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

/// The hint that belongs to `not_utf8_message`.
inline constexpr const char* kSaveAsUtf8 = "save the file as UTF-8";

/// Decodes a file block by block. Damaged UTF-16 or UTF-32 gives bytes that are not UTF-8.
class TextDecoder final {
 public:
  /// Takes the byte order mark from the first block of a file.
  void begin(std::string& bytes);

  /// The text of the next block; it may be empty. An empty block is the end of the file.
  [[nodiscard]] std::string decode(std::string bytes);

  /// True for UTF-16 and UTF-32.
  [[nodiscard]] bool converts() const { return unit_bytes_ > 1; }

 private:
  std::size_t unit_bytes_ = 1;
  std::endian order_ = std::endian::native;
  std::string pending_;  // the start of a character at the end of a block
};

/// The text of a whole file, without its byte order mark.
[[nodiscard]] std::string decode_file(std::string bytes);

/// The position of the first byte that is not UTF-8, or `npos`.
[[nodiscard]] std::size_t find_not_utf8(std::string_view text);

/// The message for such a byte, or for a zero byte, which UTF-16 without a mark has.
[[nodiscard]] std::string not_utf8_message(char byte);

/// The first code point of a text, and its length in bytes.
struct CodePoint {
  char32_t value = 0;
  std::size_t length = 1;
  bool valid = false;  ///< false: not UTF-8 (overlong, surrogate, truncated); then length is 1
};

/// Requires a text that is not empty.
[[nodiscard]] CodePoint first_code_point(std::string_view text);

}  // namespace napkin
