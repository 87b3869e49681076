#include "sim/schema/value_range.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/base/printable.h"

namespace napkin {

namespace {

constexpr std::string_view kBetween = " to ";
constexpr std::string_view kUncertain[] = {
    "params", "workload", "regions", "links", "machines", "groups", "components", "planning"};

/// The value and the range of `2ms (1ms to 5ms)`. The value is empty if the text has none.
std::pair<std::string_view, std::string_view> value_and_range(std::string_view text) {
  const std::size_t open = text.find(" (");
  if (open == std::string_view::npos || !text.ends_with(')')) {
    return {{}, text};
  }
  return {text.substr(0, open), text.substr(open + 2, text.size() - open - 3)};
}

class RangeReader {
 public:
  RangeReader(std::vector<ValueRange>& ranges, Diagnostics& diagnostics)
      : ranges_(ranges), diagnostics_(diagnostics) {}

  Node read(const Node& node, const std::string& path) {
    if (node.is_scalar()) {
      return read_scalar(node, path);
    }
    const std::size_t before = ranges_.size();
    std::vector<Node> items;
    for (const Node& item : node.items()) {
      items.push_back(read(item, fmt::format("{}[{}]", path, items.size())));
    }
    std::vector<NodeEntry> entries;
    for (const NodeEntry& entry : node.entries()) {
      entries.push_back(entry);
      entries.back().value = entry.value ? read(entry.value, path + "." + entry.key) : entry.value;
    }
    return ranges_.size() == before ? node
           : node.is_list()         ? Node::list(std::move(items), node.mark())
                                    : Node::map(std::move(entries), node.mark());
  }

 private:
  Node read_scalar(const Node& node, const std::string& path) {
    const auto [value, text] = value_and_range(node.text());
    const std::size_t between = text.find(kBetween);
    if (between == std::string_view::npos) {
      return node;
    }
    const std::string_view last = text.substr(between + kBetween.size());
    const Parsed<Quantity> low = parse_any_quantity(text.substr(0, between));
    const Parsed<Quantity> high = parse_any_quantity(last);
    const Parsed<Quantity> likely = value.empty() ? low : parse_any_quantity(value);
    if (!low || !high || !likely) {
      return node;  // an ordinary text
    }
    if (low->kind != high->kind || low->value >= high->value) {
      diagnostics_.error(node,
                         "expected a range from a lower to a higher value, found " + quote(text),
                         "for example, write 2ms to 5ms");
      return node;
    }
    if (likely->kind != low->kind || likely->value < low->value || likely->value > high->value) {
      diagnostics_.error(node,
                         "expected a value within its range, found " + quote(node.text()),
                         "for example, write 3ms (2ms to 5ms)");
      return node;
    }
    ranges_.push_back({path, *low, *high, node});
    return Node::scalar(format_quantity(ranges_.back().middle()),
                        node.mark(),
                        {.length = static_cast<std::uint32_t>(node.length())});
  }

  std::vector<ValueRange>& ranges_;
  Diagnostics& diagnostics_;
};

}  // namespace

/// The value before the range, if there is one. Otherwise whole if both ends are, because the value
/// may be a number of instances.
Quantity ValueRange::middle() const {
  if (const Parsed<Quantity> likely = parse_any_quantity(value_and_range(node.text()).first)) {
    return *likely;
  }
  const double middle = (lowest.value + highest.value) / 2;
  const bool are_whole = lowest.value == std::floor(lowest.value) &&
                         highest.value == std::floor(highest.value) &&
                         lowest.kind == QuantityKind::kNumber;
  return make_quantity(lowest.kind, are_whole ? std::round(middle) : middle);
}

Node with_middles(const Node& root, std::vector<ValueRange>& ranges, Diagnostics& diagnostics) {
  RangeReader reader(ranges, diagnostics);
  std::vector<NodeEntry> entries = root.entries();
  for (NodeEntry& entry : entries) {
    if (entry.value && std::ranges::find(kUncertain, entry.key) != std::end(kUncertain)) {
      entry.value = reader.read(entry.value, entry.key);
    }
  }
  return ranges.empty() ? root : Node::map(std::move(entries), root.mark());
}

}  // namespace napkin
