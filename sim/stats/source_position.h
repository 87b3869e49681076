#pragma once

#include <string>

namespace napkin {

/// A position in a file: line and column, counted from one; 0 if unknown.
struct SourcePosition {
  std::string file{};
  int line = 0;
  int column = 0;

  friend bool operator==(const SourcePosition&, const SourcePosition&) = default;
};

}  // namespace napkin
