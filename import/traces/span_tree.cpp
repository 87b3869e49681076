#include "import/traces/span_tree.h"

#include <algorithm>
#include <utility>

namespace napkin::traced {

namespace {

/// In Zipkin, a client and its server may share one identifier.
bool shares_identifier(const Span& client, const Span& server) {
  return client.id == server.id && client.kind == SpanKind::kClient &&
         server.kind == SpanKind::kServer;
}

}  // namespace

SpanTree tree_of(const std::vector<Span>& spans) {
  SpanTree tree;
  for (const Span& span : spans) {
    if (tree.spans.empty() || tree.spans.back().id != span.id ||
        shares_identifier(tree.spans.back(), span)) {
      tree.spans.push_back(span);
    }
  }
  tree.children.resize(tree.spans.size());
  for (std::size_t index = 0; index < tree.spans.size(); ++index) {
    const Span& span = tree.spans[index];
    const auto after = static_cast<std::size_t>(
        std::ranges::upper_bound(tree.spans, span.parent, {}, &Span::id) - tree.spans.begin());
    if (index > 0 && shares_identifier(tree.spans[index - 1], span)) {
      tree.children[index - 1].push_back(index);
    } else if (span.parent == 0) {
      tree.roots.push_back(index);
    } else if (after > 0 && tree.spans[after - 1].id == span.parent) {
      tree.children[after - 1].push_back(index);
    } else {
      tree.orphans.push_back(index);
    }
  }
  std::ranges::sort(tree.orphans, {}, [&tree](std::size_t orphan) {
    return std::pair(-tree.spans[orphan].duration, orphan);
  });
  return tree;
}

}  // namespace napkin::traced
