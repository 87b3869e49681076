#include "sim/table/text_lines.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <zlib.h>

#include "sim/table/table_mistake.h"

namespace napkin {
namespace {

constexpr std::size_t kBlockBytes = std::size_t{1} << 16U;
constexpr std::uint64_t kTextBytesMax = std::uint64_t{8} << 30U;
constexpr std::uint32_t kLinesMax = 300'000'000;
constexpr const char* kSaveAsCsv = "save the table as CSV, in UTF-8";

void refuse_other_formats(std::string_view start) {
  static constexpr std::pair<std::string_view, std::string_view> kFormats[] = {
      {"PK\x03\x04", "an Excel workbook or a ZIP archive"},
      {"\xD0\xCF\x11\xE0", "an Excel workbook"},
      {"PAR1\x15", "a Parquet file"},
      {"\x28\xB5\x2F\xFD", "compressed with zstd, not gzip"},
      {"\xFD\x37zXZ", "compressed with xz, not gzip"},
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

void require_utf8(std::string_view field, std::uint32_t line, std::uint32_t column) {
  if (const std::size_t at = find_not_utf8(field); at != field.npos) {
    throw TableMistake{line, column, not_utf8_message(field[at]), kSaveAsUtf8};
  }
}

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
  // A file that was truncated while its program wrote on begins with zeros.
  if (block_.starts_with(std::string(4, '\0'))) {
    while (!block_.empty() && block_.find_first_not_of('\0') == block_.npos) {
      block_ = bytes_->next();
    }
    block_.erase(0, block_.find_first_not_of('\0'));
  }
  refuse_other_formats(block_);
  decoder_.begin(block_);
  block_ = decoder_.decode(std::move(block_));
}

bool TextLines::fill() {
  std::string bytes = bytes_->next();
  const bool has_bytes = !bytes.empty();
  position_ = 0;
  block_ = decoder_.decode(std::move(bytes));
  return has_bytes || !block_.empty();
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
  if (line.contains('\0')) {
    throw TableMistake{number_, 1, not_utf8_message('\0'), kSaveAsUtf8};
  }
  if (decoder_.converts()) {
    require_utf8(line, number_);  // a damaged character may have taken a separator with it
  }
  line.erase(0, line.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0);
  return true;
}

}  // namespace napkin
