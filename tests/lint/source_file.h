#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace napkin::lint {

/// One violation of a house rule, with its position and what to write instead.
struct Violation {
  std::string path;  ///< relative to the top of the tree
  std::size_t line;  ///< 1-based
  std::string message;
  bool is_warning = false;  ///< it is printed, and fails no test
};

/// `path:line: message`, as compilers print it.
[[nodiscard]] std::string to_string(const Violation& violation);

/// A file with its path, its text, and its C++ code without comments.
class SourceFile final {
 public:
  /// `path` is relative to the top of the tree, with forward slashes: `sim/kernel/time.h`.
  SourceFile(std::string path, std::string text);

  [[nodiscard]] const std::string& path() const { return path_; }

  /// The lines of the file, without line ends.
  [[nodiscard]] const std::vector<std::string>& lines() const { return lines_; }

  /// The same lines with comments and the contents of strings replaced by blanks. Lengths stay.
  [[nodiscard]] const std::vector<std::string>& code() const { return code_; }

  [[nodiscard]] bool is_header() const { return path_.ends_with(".h"); }

  /// True if the file is below `folder`, for example `below("sim/kernel")`.
  [[nodiscard]] bool below(std::string_view folder) const;

 private:
  std::string path_;
  std::vector<std::string> lines_;
  std::vector<std::string> code_;
};

/// True if `path` is `folder` itself or below it.
[[nodiscard]] bool is_below(std::string_view path, std::string_view folder);

/// True if a C++ identifier can contain this character.
[[nodiscard]] bool is_word_character(char c);

/// The position of `word` in `text`, or npos. Does not find it inside a longer word.
[[nodiscard]] std::size_t find_word(std::string_view text, std::string_view word);

}  // namespace napkin::lint
