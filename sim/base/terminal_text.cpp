#include "sim/base/terminal_text.h"

#include <algorithm>
#include <span>

#include "sim/base/encoding.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"

namespace napkin {

namespace {

// Number of bytes of the longest prefix of `text` that takes at most `width` columns.
std::size_t prefix_size(std::string_view text, std::size_t width) {
  std::size_t position = 0;
  std::size_t used = 0;
  while (position < text.size()) {
    const std::size_t length = first_code_point(text.substr(position)).length;
    used += columns_of(text.substr(position, length));
    if (used > width) {
      break;
    }
    position += length;
  }
  return position;
}

// The longest suffix of `text` that takes at most `width` columns.
std::string_view suffix(std::string_view text, std::size_t width) {
  std::size_t left = columns_of(text);
  while (left > width) {
    const std::size_t length = first_code_point(text).length;
    left -= columns_of(text.substr(0, length));
    text.remove_prefix(length);
  }
  return text;
}

}  // namespace

std::string one_line(std::string text) {
  std::ranges::replace(text, '\n', ' ');
  text.erase(text.find_last_not_of(" \t") + 1);
  return printable(text);
}

std::string shorten_to_width(std::string_view text, std::size_t width) {
  if (columns_of(text) <= width) {
    return std::string(text);
  }
  return std::string(text.substr(0, prefix_size(text, width - 3))) + "...";
}

std::string shorten_middle(std::string_view text, std::size_t width) {
  if (columns_of(text) <= width) {
    return std::string(text);
  }
  const std::size_t kept = width - 3;
  const std::string_view begin = text.substr(0, prefix_size(text, kept / 2));
  return std::string(begin) + "..." + std::string(suffix(text, kept - kept / 2));
}

std::string pad_right(std::string_view text, std::size_t width) {
  const std::size_t used = columns_of(text);
  return std::string(text) + std::string(used < width ? width - used : 0, ' ');
}

std::string wrap(std::string_view text, std::size_t width, std::size_t indent, std::size_t column) {
  std::string result;
  while (!text.empty()) {
    const std::string word = shorten_to_width(take_until(text, " "), width - indent);
    if (word.empty()) {
      continue;
    }
    if (!result.empty() && column + 1 + columns_of(word) > width) {
      result += "\n" + std::string(indent, ' ');
      column = indent;
    } else if (!result.empty()) {
      result += ' ';
      column += 1;
    }
    result += word;
    column += columns_of(word);
  }
  return result;
}

std::string name_row(std::string_view name, std::string_view text, std::size_t column) {
  const std::string start = "  " + std::string(name);
  const bool fits = columns_of(start) < column;
  return (fits ? pad_right(start, column) : start + "\n" + std::string(column, ' ')) +
         wrap(text, 80, column, column) + "\n";
}

std::string replaced(std::string_view text,
                     std::span<const std::pair<std::string_view, std::string_view>> replacements) {
  std::string result;
  while (!text.empty()) {
    const auto found = std::ranges::find_if(
        replacements, [text](const auto& one) { return text.starts_with(one.first); });
    const bool is_found = found != replacements.end();
    result += is_found ? found->second : text.substr(0, 1);
    text.remove_prefix(is_found ? found->first.size() : 1);
  }
  return result;
}

}  // namespace napkin
