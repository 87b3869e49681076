#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace napkin {

/// Escapes text for a single line: line feeds and tabs become spaces, trailing spaces are removed.
[[nodiscard]] std::string one_line(std::string text);

/// Cuts `text` to at most `width` columns (at least three) and marks the cut with "...".
[[nodiscard]] std::string shorten_to_width(std::string_view text, std::size_t width);

/// Like shorten_to_width, but cuts the middle, because the ends of an address matter most.
[[nodiscard]] std::string shorten_middle(std::string_view text, std::size_t width);

/// Adds spaces on the right up to `width` columns. Longer text is not changed.
[[nodiscard]] std::string pad_right(std::string_view text, std::size_t width);

/// Wraps `text` at spaces into lines of at most `width` columns. Several spaces count as one. New
/// lines start with `indent` spaces. The caller has already written `column` columns of the first
/// line.
[[nodiscard]] std::string wrap(std::string_view text,
                               std::size_t width,
                               std::size_t indent = 0,
                               std::size_t column = 0);

/// A row of a list in 80 columns: an indented name, and a text that starts at `column`. A long name
/// gets its own line. Ends with a line feed. Both texts must be printable.
[[nodiscard]] std::string name_row(std::string_view name,
                                   std::string_view text,
                                   std::size_t column);

/// `text` with the second text of a pair in place of the first one.
[[nodiscard]] std::string replaced(
    std::string_view text,
    std::span<const std::pair<std::string_view, std::string_view>> replacements);

}  // namespace napkin
