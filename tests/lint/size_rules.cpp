#include <string>
#include <string_view>

#include "tests/lint/function_finder.h"
#include "tests/lint/rules.h"

namespace napkin::lint {
namespace {

constexpr std::size_t kLinesPerFileMax = 400;
constexpr std::size_t kColumnsMax = 100;
constexpr std::size_t kLinesPerFunctionMax = 70;

// Counts characters: continuation bytes of UTF-8 take no column.
std::size_t columns(std::string_view line) {
  std::size_t count = 0;
  for (const char c : line) {
    count += (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
  }
  return count;
}

// Addresses and includes cannot be wrapped.
bool is_unbreakable(std::string_view line) {
  return line.find("https://") != std::string_view::npos || line.starts_with("#include");
}

Violation too_long(const SourceFile& file, const FunctionExtent& function) {
  std::string message = "function of " + std::to_string(function.lines());
  message.append(" lines; split it, at most ").append(std::to_string(kLinesPerFunctionMax));
  return {file.path(), function.first_line, message.append(" are allowed")};
}

}  // namespace

std::vector<Violation> check_sizes(const SourceFile& file) {
  std::vector<Violation> found;
  const std::size_t length = file.lines().size();
  if (length > kLinesPerFileMax) {
    found.push_back({.path = file.path(),
                     .line = length,
                     .message = "file of more than 400 lines; split it if it has several jobs",
                     .is_warning = true});
  }
  for (std::size_t i = 0; i < length; ++i) {
    if (columns(file.lines()[i]) > kColumnsMax && !is_unbreakable(file.lines()[i])) {
      found.push_back({file.path(), i + 1, "line longer than 100 columns; wrap it"});
    }
  }
  for (const FunctionExtent& function : find_functions(file)) {
    if (function.lines() > kLinesPerFunctionMax) {
      found.push_back(too_long(file, function));
    }
  }
  return found;
}

}  // namespace napkin::lint
