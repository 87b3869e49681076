#include "teaching/lessons/paragraphs.h"

namespace napkin::cli {

std::string unwrapped(std::string_view text) {
  std::string result(text);
  for (std::size_t end = result.find('\n'); end != result.npos; end = result.find('\n', end + 1)) {
    const std::string_view next = std::string_view(result).substr(end + 1);
    if (next.starts_with('\n')) {
      ++end;
    } else if (!next.starts_with("  ")) {
      result[end] = ' ';
    }
  }
  return result;
}

}  // namespace napkin::cli
