#include "sim/yaml/tree_builder.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/base/encoding.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"

namespace napkin {
namespace {

[[noreturn]] void stop(const Mark& mark, std::string message, std::string hint = {}) {
  throw LimitReached{{mark, 1, std::move(message), std::move(hint)}, false};
}

// In brackets, YAML splits `keys: zipf(0.99, 1M)` at the comma, which leaves an open parenthesis.
bool has_unclosed_parenthesis(std::string_view text) {
  return std::ranges::count(text, '(') > std::ranges::count(text, ')');
}

bool is_number(std::string_view text) {
  return !text.empty() &&
         std::ranges::all_of(text, [](char letter) { return is_digit(letter) || letter == ','; });
}

// YAML reads `{work: 1,5ms}` as the value 1 and a key `5ms` without a value.
bool is_rest_of_number(const NodeEntry& entry, const NodeEntry& before) {
  const Node& number = before.value;
  return entry.value.is_null() && entry.value.text().empty() && number.is_scalar() &&
         !number.quoted() && is_number(number.text()) && is_number(entry.key.substr(0, 1)) &&
         entry.mark.line == number.mark().line &&
         entry.mark.column == number.mark().column + number.text().size() + 1;
}

// YAML 1.1 reads `on` as a boolean, so PyYAML writes this key back as `true`. The value of `on` has
// lists of steps, which tells it from a component or a group with the name `true`.
void restore_key_on(std::vector<NodeEntry>& entries) {
  const auto key = std::ranges::find(entries, "true", &NodeEntry::key);
  if (key != entries.end() && !key->value.at("kind") && !key->value.at("components") &&
      std::ranges::any_of(key->value.entries(), &Node::is_list, &NodeEntry::value) &&
      std::ranges::find(entries, "on", &NodeEntry::key) == entries.end()) {
    key->key = "on";
  }
}

constexpr std::string_view kMergeKey = "<<";

// An escape in quotes can produce characters that are not allowed in the file itself.
bool has_control_character(std::string_view text) {
  while (!text.empty()) {
    const CodePoint point = first_code_point(text);
    if (!point.valid || is_control(point.value)) {
      return true;
    }
    text.remove_prefix(point.length);
  }
  return false;
}

}  // namespace

bool TreeBuilder::expects_key() const {
  return !open_.empty() && open_.back().kind == Node::Kind::kMap && !open_.back().pending;
}

void TreeBuilder::count_node(const Mark& mark) {
  ++nodes_;
  if (nodes_ > limits_.nodes_max) {
    stop(mark, fmt::format("more than {} nodes", limits_.nodes_max));
  }
}

void TreeBuilder::add_scalar(std::string text, Mark mark, ScalarLook look, std::size_t anchor) {
  count_node(mark);
  if (const std::size_t byte =
          limits_.allows_any_bytes_in_comments ? find_not_utf8(text) : text.npos;
      byte != text.npos) {
    stop(mark, not_utf8_message(text[byte]), kSaveAsUtf8);
  }
  if (anchor != 0) {
    anchors_[anchor] = Node::scalar(text, mark, look);
  }
  if (expects_key()) {
    add_key(std::move(text), std::move(mark));
    return;
  }
  if (text.size() > limits_.scalar_bytes_max) {
    stop(mark,
         fmt::format("a value of {} bytes", text.size()),
         fmt::format("at most {} bytes", limits_.scalar_bytes_max));
  }
  const Mark at = mark;
  const bool unclosed =
      !look.quoted && !open_.empty() && open_.back().flow && has_unclosed_parenthesis(text);
  const bool control = has_control_character(text);
  Node node = Node::scalar(std::move(text), std::move(mark), look);
  if (control) {
    diagnostics_.error(node, "a control character is not allowed in a value");
  } else if (unclosed) {
    diagnostics_.error(
        node,
        "a parenthesis is not closed here: YAML ends the value at the next comma or bracket",
        "quote the whole value: \"…(…, …)\"");
  }
  add(std::move(node));
}

void TreeBuilder::add_alias(std::size_t anchor, const Mark& mark) {
  const auto found = anchors_.find(anchor);
  if (found == anchors_.end()) {
    stop(mark, "an alias (*) cannot be inside the value that it repeats");
  }
  const Node& node = found->second;
  count_copy(node, open_.size(), mark);
  if (!expects_key()) {
    add(node);
  } else if (node.is_scalar()) {
    add_key(node.text(), mark);
  } else {
    stop(mark, "expected a word as key, found a list or map");
  }
}

void TreeBuilder::count_copy(const Node& node, std::size_t depth, const Mark& alias) {
  nodes_ += 1 + node.entries().size();
  copied_bytes_ += node.text().size();
  for (const NodeEntry& entry : node.entries()) {
    copied_bytes_ += entry.key.size();
  }
  if (nodes_ > limits_.nodes_max || copied_bytes_ > limits_.file_bytes_max) {
    stop(alias,
         "the aliases (*) make the scenario too large",
         fmt::format("at most {} nodes, and {} bytes of repeated text",
                     limits_.nodes_max,
                     limits_.file_bytes_max));
  }
  if (!node.is_scalar() && depth == limits_.depth_max) {
    stop(alias, fmt::format("more than {} levels deep", limits_.depth_max));
  }
  for_each_child(node, [&](const Node& child) { count_copy(child, depth + 1, alias); });
}

void TreeBuilder::add_key(std::string text, Mark mark) {
  if (text.size() > limits_.key_bytes_max) {
    stop(mark,
         fmt::format("a key of {} bytes", text.size()),
         fmt::format("at most {} bytes", limits_.key_bytes_max));
  }
  NodeEntry entry{std::move(text), std::move(mark), {}};
  if (entry.key.empty()) {
    diagnostics_.error(entry, "a key is empty");
  } else if (has_control_character(entry.key)) {
    diagnostics_.error(entry, "a control character is not allowed in a key");
  }
  open_.back().pending = std::move(entry);
}

void TreeBuilder::open(Node::Kind kind, Mark mark, bool flow, std::size_t anchor) {
  count_node(mark);
  if (open_.size() == limits_.depth_max) {
    stop(mark, fmt::format("more than {} levels deep", limits_.depth_max));
  }
  if (expects_key()) {
    throw LimitReached{{mark,
                        1,
                        "expected a word as key, found a list or map",
                        "quote it if it starts with a bracket"},
                       true};
  }
  open_.push_back({kind, std::move(mark), flow, {}, {}, {}, anchor});
}

void TreeBuilder::close() {
  Frame frame = std::move(open_.back());
  open_.pop_back();
  report_duplicates(frame);
  restore_key_on(frame.entries);
  merge_maps(frame);
  if (open_.empty() && !anchors_.empty()) {  // as in Compose, `x-` keys only hold anchors
    std::erase_if(frame.entries,
                  [](const NodeEntry& entry) { return entry.key.starts_with("x-"); });
  }
  Node node = frame.kind == Node::Kind::kMap
                  ? Node::map(std::move(frame.entries), std::move(frame.mark))
                  : Node::list(std::move(frame.items), std::move(frame.mark));
  if (frame.anchor != 0) {
    anchors_[frame.anchor] = node;
  }
  add(std::move(node));
}

// Replaces `<<` by the entries of its maps. The map's own keys win, and then the earlier maps.
void TreeBuilder::merge_maps(Frame& frame) {
  const auto key = std::ranges::find(frame.entries, kMergeKey, &NodeEntry::key);
  if (key == frame.entries.end()) {
    return;
  }
  const NodeEntry merge = *key;
  std::set<std::string_view> known;
  for (const NodeEntry& entry : frame.entries) {
    known.insert(entry.key);
  }
  std::vector<NodeEntry> merged;
  for (const Node& map : merge.value.is_list() ? merge.value.items() : std::vector{merge.value}) {
    if (!map.is_map()) {
      diagnostics_.error(
          merge, "a merge key (<<) needs a map or a list of maps", "write <<: *name");
    }
    std::ranges::copy_if(
        map.entries(), std::back_inserter(merged), [&known](const NodeEntry& entry) {
          return known.insert(entry.key).second;
        });
  }
  frame.entries.insert(frame.entries.erase(key), merged.begin(), merged.end());
  if (frame.entries.size() > limits_.keys_max) {
    stop(merge.mark, fmt::format("more than {} keys in one map", limits_.keys_max));
  }
}

void TreeBuilder::add(Node node) {
  if (open_.empty()) {
    root_ = std::move(node);
  } else if (open_.back().kind == Node::Kind::kMap) {
    add_entry(open_.back(), std::move(node));
  } else {
    open_.back().items.push_back(std::move(node));
  }
}

void TreeBuilder::add_entry(Frame& frame, Node node) {
  if (frame.entries.size() == limits_.keys_max) {
    stop(frame.pending->mark, fmt::format("more than {} keys in one map", limits_.keys_max));
  }
  frame.pending->value = std::move(node);
  if (frame.flow && !frame.entries.empty() &&
      is_rest_of_number(*frame.pending, frame.entries.back())) {
    Node& number = frame.entries.back().value;
    std::string text = number.text() + "," + frame.pending->key;
    number = Node::scalar(std::move(text), number.mark());
    frame.pending.reset();
    return;
  }
  frame.entries.push_back(std::move(*frame.pending));
  frame.pending.reset();
}

void TreeBuilder::report_duplicates(const Frame& frame) {
  std::vector<const NodeEntry*> sorted =
      collected(frame.entries, [](const NodeEntry& entry) { return &entry; });
  // Entries are stored in the order written, so their addresses break ties.
  std::ranges::sort(sorted, {}, [&](const NodeEntry* entry) {
    return std::make_pair(std::string_view(entry->key), entry - frame.entries.data());
  });
  const NodeEntry* first = nullptr;
  for (const NodeEntry* entry : sorted) {
    if (first != nullptr && first->key == entry->key) {
      diagnostics_.error(*entry,
                         fmt::format("duplicate key {}", quote(entry->key)),
                         fmt::format("first used in line {}", first->mark.line));
    } else {
      first = entry;
    }
  }
}

}  // namespace napkin
