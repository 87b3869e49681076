#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
#include <memory>
#include <string>

namespace napkin {

/// Streams the lines of a file as UTF-8. The file may be compressed with gzip, and its text may be
/// UTF-8, UTF-16 or Windows-1252. A line ends with LF, CR LF or CR. Throws TableMistake.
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
  enum class Encoding : std::uint8_t { kBytes, kLittleEndian, kBigEndian };

  bool fill();
  void decode_utf16(const std::string& bytes);

  std::istream& input_;
  std::unique_ptr<Bytes> bytes_;
  Encoding encoding_ = Encoding::kBytes;
  std::string undecoded_;  // the start of a UTF-16 character at the end of a block
  std::string block_;
  std::size_t position_ = 0;
  bool follows_return_ = false;
  std::uint32_t number_ = 0;
};

}  // namespace napkin
