#include "sim/scenario/bases.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "sim/scenario/common_names.h"
#include "sim/scenario/with_products.h"
#include "sim/schema/data_file_watch.h"
#include "sim/schema/law_reader.h"
#include "sim/schema/value_reader.h"
#include "sim/yaml/files.h"
#include "sim/yaml/loader.h"

namespace napkin {

namespace {

constexpr std::size_t kBasesMax = 16;
constexpr const char* kExtends = "extends";

std::filesystem::path identity_of(const Node& root) {
  const std::filesystem::path path(root.mark().file());
  std::error_code error;
  std::filesystem::path canonical = std::filesystem::weakly_canonical(path, error);
  return error ? path : canonical;
}

/// "a.yaml → b.yaml → a.yaml"
std::string circle(const std::vector<std::filesystem::path>& chain,
                   const std::filesystem::path& last) {
  std::string result;
  for (const std::filesystem::path& path : chain) {
    result += path.filename().string() + " → ";
  }
  return result + last.filename().string();
}

/// `product` is that of the enclosing component, or null. Its values come later than all merges.
/// So a null stays in the result if it is meant for one of them, and not for a value of the base.
Node merged_like(const Node& base, const Node& above, const Product* product) {
  if (!base.is_map() || !above.is_map() || says_something_else(base, above)) {
    return above;
  }
  if (const Node like = above.at("like") ? above.at("like") : base.at("like")) {
    product = find_product(like.text());
  }
  const auto is_for_product = [&](const NodeEntry& entry) {
    const Node before = base.at(entry.key);
    return product != nullptr && (!before || takes_out(before)) && sets_key(*product, entry.key);
  };
  std::vector<NodeEntry> entries;
  for (const NodeEntry& entry : base.entries()) {
    const NodeEntry* over = above.find(entry.key);
    if (over == nullptr) {
      entries.push_back(entry);
    } else if (!takes_out(over->value) || is_for_product(entry)) {
      entries.push_back({entry.key, over->mark, merged_like(entry.value, over->value, product)});
    }
  }
  for (const NodeEntry& entry : above.entries()) {
    if (base.find(entry.key) == nullptr && (!takes_out(entry.value) || is_for_product(entry))) {
      entries.push_back(entry);
    }
  }
  return Node::map(std::move(entries), above.mark());
}

}  // namespace

bool takes_out(const Node& value) {
  return value.is_null() && !value.text().empty();
}

bool says_something_else(const Node& base, const Node& above) {
  const Node kind = above.at("kind");
  const bool other_kind = kind && base.at("kind") && base.at("kind").text() != kind.text();
  return other_kind || (looks_like_law(base) && looks_like_law(above));
}

Node without(const Node& map, const std::vector<std::string>& keys) {
  std::vector<NodeEntry> entries = map.entries();
  std::erase_if(entries, [&keys](const NodeEntry& entry) {
    return std::ranges::find(keys, entry.key) != keys.end();
  });
  return Node::map(std::move(entries), map.mark());
}

Node merge(const Node& base, const Node& above) {
  return merged_like(base, above, nullptr);
}

Node load_named(const Node& name, Diagnostics& diagnostics) {
  const std::optional<std::string> text = read_text(name, diagnostics);
  if (!text || !name.mark().source) {
    return {};
  }
  const Parsed<std::filesystem::path> file = locate(*name.mark().source, *text);
  if (!file) {
    diagnostics.error(name, file.mistake);
    return {};
  }
  const std::size_t mistakes_before = diagnostics.count();
  Node root = load_file(*file, diagnostics, Origin::kBase);
  if (root && !root.is_map()) {
    diagnostics.error(root, "a scenario is a map of keys");
  }
  if (diagnostics.count() != mistakes_before) {
    return {};
  }
  DataFileWatch::note_import(root);
  return root;
}

Node with_bases(const Node& root, Diagnostics& diagnostics, std::vector<Translation>* readings) {
  std::vector<std::filesystem::path> chain = {identity_of(root)};
  std::vector<Node> layers = {root};
  while (const Node extends = layers.back().at(kExtends)) {
    const Node base = load_named(extends, diagnostics);
    if (!base) {
      return {};
    }
    const std::filesystem::path file = identity_of(base);
    if (std::ranges::find(chain, file) != chain.end() || chain.size() > kBasesMax) {
      diagnostics.error(extends, "the scenarios extend each other in a cycle", circle(chain, file));
      return {};
    }
    chain.push_back(file);
    layers.push_back(base);
  }
  Node result = with_own_names(layers.back(), {}, {"scenario"}, diagnostics, readings);
  for (std::size_t above = layers.size() - 1; above > 0; --above) {
    result = merge(
        result,
        with_own_names(
            without(layers[above - 1], {kExtends}), result, {"scenario"}, diagnostics, readings));
  }
  return result;
}

}  // namespace napkin
