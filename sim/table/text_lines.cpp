#include "sim/table/text_lines.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <zlib.h>

#include "sim/base/printable.h"
#include "sim/table/table_mistake.h"

namespace napkin {
namespace {

constexpr std::size_t kBlockBytes = std::size_t{1} << 16U;
constexpr std::uint64_t kTextBytesMax = std::uint64_t{8} << 30U;
constexpr std::uint32_t kLinesMax = 300'000'000;
constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";
constexpr const char* kSaveAsCsv = "save the table as CSV, in UTF-8";

void append_utf8(std::string& text, std::uint32_t point) {
  const unsigned further = point < 0x80U ? 0 : point < 0x800U ? 1 : point < 0x10000U ? 2 : 3;
  const std::uint32_t lead = further == 0 ? 0 : (0xFF80U >> further) & 0xFFU;
  text += static_cast<char>(lead | (point >> (6 * further)));
  for (unsigned left = further; left > 0; --left) {
    text += static_cast<char>(0x80U | ((point >> (6 * (left - 1))) & 0x3FU));
  }
}

bool is_utf8(std::string_view text) {
  while (!text.empty()) {
    const bool is_ascii = static_cast<unsigned char>(text.front()) < 0x80U;
    const CodePoint point = is_ascii ? CodePoint{.valid = true} : first_code_point(text);
    if (!point.valid) {
      return false;
    }
    text.remove_prefix(point.length);
  }
  return true;
}

std::string from_windows_1252(std::string_view text) {
  constexpr std::u16string_view kFrom128 = u"€?‚ƒ„…†‡ˆ‰Š‹Œ?Ž??‘’“”•–—˜™š›œ?žŸ";
  std::string result;
  for (const char letter : text) {
    const std::uint32_t byte = static_cast<unsigned char>(letter);
    append_utf8(result, byte >= 0x80U && byte < 0xA0U ? kFrom128[byte - 0x80U] : byte);
  }
  return result;
}

void refuse_other_formats(std::string_view start) {
  using std::string_view_literals::operator""sv;
  static constexpr std::pair<std::string_view, std::string_view> kFormats[] = {
      {"PK\x03\x04", "an Excel workbook or a ZIP archive"},
      {"\xD0\xCF\x11\xE0", "an Excel workbook"},
      {"PAR1\x15", "a Parquet file"},
      {"\x28\xB5\x2F\xFD", "compressed with zstd, not gzip"},
      {"\xFD\x37zXZ", "compressed with xz, not gzip"},
      {"\xFF\xFE\0\0"sv, "in UTF-32"},
      {"\0\0\xFE\xFF"sv, "in UTF-32"},
      {"<?xml", "XML"}};
  if (start.starts_with("<?xml") && start.find("<testResults") != start.npos) {
    throw TableMistake{.message = "napkin does not read the XML results of JMeter",
                       .hint = "run it with -Jjmeter.save.saveservice.output_format=csv"};
  }
  for (const auto& [mark, name] : kFormats) {
    if (start.starts_with(mark)) {
      throw TableMistake{.message = "the file is " + std::string(name), .hint = kSaveAsCsv};
    }
  }
}

}  // namespace

/// The bytes of the file, after decompression.
class TextLines::Bytes {
 public:
  explicit Bytes(std::istream& input) : input_(input) {
    input_.clear();
    input_.seekg(0);
    read();
    constexpr int kGzipWindow = 16 + MAX_WBITS;
    is_compressed_ = raw_.starts_with("\x1F\x8B");
    if (is_compressed_ && inflateInit2(&stream_, kGzipWindow) != Z_OK) {
      throw TableMistake{.message = "there is not enough memory to unpack the file"};
    }
  }

  ~Bytes() { inflateEnd(&stream_); }

  Bytes(const Bytes&) = delete;
  Bytes& operator=(const Bytes&) = delete;

  /// Empty at the end of the file.
  std::string next() {
    std::string block = is_compressed_ ? inflated() : std::exchange(raw_, {});
    if (!is_compressed_) {
      read();
    }
    total_ += block.size();
    if (total_ > kTextBytesMax) {
      throw TableMistake{.message = "the file is too large", .hint = "at most 8GiB, unpacked"};
    }
    return block;
  }

 private:
  void read() {
    raw_.resize(kBlockBytes);
    input_.read(raw_.data(), static_cast<std::streamsize>(raw_.size()));
    raw_.resize(static_cast<std::size_t>(input_.gcount()));
    stream_.next_in = reinterpret_cast<Bytef*>(raw_.data());
    stream_.avail_in = static_cast<uInt>(raw_.size());
  }

  std::string inflated() {
    std::string block(kBlockBytes, '\0');
    stream_.next_out = reinterpret_cast<Bytef*>(block.data());
    stream_.avail_out = static_cast<uInt>(block.size());
    while (stream_.avail_out > 0) {
      if (stream_.avail_in == 0) {
        read();
      }
      if (stream_.avail_in == 0 && is_between_members_) {
        break;
      }
      const int status = inflate(&stream_, Z_NO_FLUSH);
      is_between_members_ = status == Z_STREAM_END;
      if (is_between_members_) {
        inflateReset(&stream_);  // `cat a.gz b.gz` is a valid file
      } else if (status != Z_OK) {
        throw TableMistake{.message = "the gzip file is damaged or incomplete"};
      }
    }
    block.resize(block.size() - stream_.avail_out);
    return block;
  }

  std::istream& input_;
  std::string raw_;
  z_stream stream_{};
  bool is_compressed_ = false;
  bool is_between_members_ = false;
  std::uint64_t total_ = 0;
};

TextLines::TextLines(std::istream& input) : input_(input) {
  rewind();
}

TextLines::~TextLines() = default;

void TextLines::rewind() {
  bytes_ = std::make_unique<Bytes>(input_);
  block_ = bytes_->next();
  position_ = number_ = 0;
  follows_return_ = false;
  undecoded_.clear();
  // A file that was truncated while its program wrote on begins with zeros.
  if (block_.starts_with(std::string(4, '\0'))) {
    while (!block_.empty() && block_.find_first_not_of('\0') == block_.npos) {
      block_ = bytes_->next();
    }
    block_.erase(0, block_.find_first_not_of('\0'));
  }
  refuse_other_formats(block_);
  const std::size_t zero = block_.find('\0');
  encoding_ = block_.starts_with("\xFF\xFE") || zero == 1   ? Encoding::kLittleEndian
              : block_.starts_with("\xFE\xFF") || zero == 0 ? Encoding::kBigEndian
                                                            : Encoding::kBytes;
  if (encoding_ != Encoding::kBytes) {
    decode_utf16(std::string(block_));
  }
}

void TextLines::decode_utf16(const std::string& bytes) {
  undecoded_ += bytes;
  block_.clear();
  const std::size_t high = encoding_ == Encoding::kLittleEndian ? 1 : 0;
  const auto unit_at = [&](std::size_t at) {
    const auto byte = [&](std::size_t index) -> std::uint32_t {
      return static_cast<unsigned char>(undecoded_[at + index]);
    };
    return (byte(high) << 8U) | byte(1 - high);
  };
  std::size_t at = 0;
  for (; at + 2 <= undecoded_.size(); at += 2) {
    std::uint32_t point = unit_at(at);
    if ((point & 0xFC00U) == 0xD800U) {  // the first half of a surrogate pair
      if (at + 4 > undecoded_.size()) {
        break;
      }
      at += 2;
      point = 0x10000U + ((point & 0x3FFU) << 10U) + (unit_at(at) & 0x3FFU);
    }
    append_utf8(block_, point);
  }
  undecoded_.erase(0, at);
}

bool TextLines::fill() {
  std::string bytes = bytes_->next();
  const bool has_more = !bytes.empty();
  position_ = 0;
  if (encoding_ == Encoding::kBytes) {
    block_ = std::move(bytes);
  } else {
    decode_utf16(bytes);
  }
  return has_more;
}

bool TextLines::next_block(std::string& block) {
  const bool has_more = position_ < block_.size() || fill();
  block.assign(block_, position_);
  position_ = block_.size();
  return has_more;
}

bool TextLines::next(std::string& line) {
  line.clear();
  bool is_ended = false;
  while (!is_ended && (position_ < block_.size() || fill())) {
    if (position_ == block_.size()) {
      continue;
    }
    position_ += std::exchange(follows_return_, false) && block_[position_] == '\n' ? 1U : 0U;
    const std::string_view rest = std::string_view(block_).substr(position_);
    const auto end =
        std::ranges::find_if(rest, [](char letter) { return letter == '\n' || letter == '\r'; });
    line.append(rest.begin(), end);
    is_ended = end != rest.end();
    follows_return_ = is_ended && *end == '\r';
    position_ += static_cast<std::size_t>(end - rest.begin()) + (is_ended ? 1 : 0);
    if (line.size() > kLineBytesMax) {
      throw TableMistake{number_ + 1, 1, "the line is too long", "at most 16MiB"};
    }
  }
  if (!is_ended && line.empty()) {
    return false;
  }
  if (++number_ > kLinesMax) {
    throw TableMistake{.message = "the file has too many lines", .hint = "at most 300M"};
  }
  if (line.find('\0') != std::string::npos) {
    throw TableMistake{number_, 1, "expected text, found a zero byte", kSaveAsCsv};
  }
  line.erase(0, line.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0);
  if (!is_utf8(line)) {
    line = from_windows_1252(line);
  }
  return true;
}

}  // namespace napkin
