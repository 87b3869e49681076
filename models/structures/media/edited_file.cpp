#include "models/structures/media/edited_file.h"

#include <algorithm>
#include <cstring>

#include "models/algorithms/hash/mix.h"

namespace napkin::structures {

EditedFile::EditedFile(std::uint64_t text, std::size_t size)
    : pieces_{{.text = text, .length = size}}, size_(size) {}

void EditedFile::apply(const Edit& edit) {
  const auto first = static_cast<std::ptrdiff_t>(split_at(edit.offset));
  const auto end = static_cast<std::ptrdiff_t>(split_at(edit.offset + edit.removed));
  const auto place = pieces_.erase(pieces_.begin() + first, pieces_.begin() + end);
  pieces_.insert(place, {.text = edit.text, .length = edit.added});
  size_ = size_ - edit.removed + edit.added;
}

std::vector<std::byte> EditedFile::bytes(unsigned letters) const {
  constexpr std::size_t kWord = sizeof(std::uint64_t);
  std::vector<std::byte> bytes(size_);
  std::byte* out = bytes.data();
  for (const Piece& piece : pieces_) {
    const std::uint64_t seed = algorithms::mix64_within(piece.text);
    const std::size_t end = piece.from + piece.length;
    for (std::size_t at = piece.from; at < end;) {
      const std::uint64_t rest = algorithms::mix64(seed + at / kWord) >> (8 * (at % kWord));
      const std::size_t count = std::min(kWord - at % kWord, end - at);
      std::memcpy(out, &rest, count);  // little-endian, as the hashes of the library require
      out += count;
      at += count;
    }
  }
  for (std::size_t index = 0; letters < 256 && index < bytes.size(); ++index) {
    bytes[index] = static_cast<std::byte>(std::to_integer<unsigned>(bytes[index]) * letters >> 8U);
  }
  return bytes;
}

std::size_t EditedFile::split_at(std::size_t offset) {
  std::size_t index = 0;
  for (; index < pieces_.size() && offset >= pieces_[index].length; ++index) {
    offset -= pieces_[index].length;
  }
  if (offset == 0) {
    return index;
  }
  const Piece whole = pieces_[index];
  pieces_[index].length = offset;
  pieces_.insert(
      pieces_.begin() + static_cast<std::ptrdiff_t>(index + 1),
      {.text = whole.text, .from = whole.from + offset, .length = whole.length - offset});
  return index + 1;
}

}  // namespace napkin::structures
