#pragma once

#include <cstddef>
#include <vector>

#include "import/formats/spans.h"

namespace napkin::traced {

/// The spans of one trace, with the links between them.
struct SpanTree {
  std::vector<Span> spans;                         ///< without duplicates
  std::vector<std::vector<std::size_t>> children;  ///< of each span
  std::vector<std::size_t> roots;                  ///< spans that name no parent
  std::vector<std::size_t> orphans;  ///< spans with a missing parent, the longest first
};

/// Requires: the spans of one trace, sorted by identifier, then by kind.
[[nodiscard]] SpanTree tree_of(const std::vector<Span>& spans);

}  // namespace napkin::traced
