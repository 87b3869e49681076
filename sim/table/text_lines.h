#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
#include <memory>
#include <string>
#include <string_view>

#include "sim/base/encoding.h"

namespace napkin {

/// Throws a TableMistake at this place if a field is not UTF-8.
void require_utf8(std::string_view field, std::uint32_t line, std::uint32_t column = 1);

/// Streams the lines of a file, which may be compressed with gzip. A line ends with LF, CR LF or
/// CR. The caller checks that the fields which it uses are UTF-8. Throws TableMistake.
class TextLines final {
 public:
  static constexpr std::size_t kLineBytesMax = std::size_t{16} << 20U;

  /// Requires: `input` can seek, and outlives this object.
  explicit TextLines(std::istream& input);
  ~TextLines();
  TextLines(const TextLines&) = delete;
  TextLines& operator=(const TextLines&) = delete;

  /// Reads the next line without its end; false at the end of the file.
  bool next(std::string& line);

  /// Reads the next part of the text, for a format whose lines have no limit; false at the end of
  /// the file. The part may be empty, and may end within a character. Does not count lines.
  bool next_block(std::string& block);

  /// The number of the line that `next` read last, from 1.
  [[nodiscard]] std::uint32_t number() const { return number_; }

  /// Starts again at the first line.
  void rewind();

 private:
  class Bytes;

  bool fill();

  std::istream& input_;
  std::unique_ptr<Bytes> bytes_;
  TextDecoder decoder_;
  std::string block_;
  std::size_t position_ = 0;
  bool follows_return_ = false;
  std::uint32_t number_ = 0;
};

}  // namespace napkin
