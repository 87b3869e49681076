#include "cli/mutation/mutants.h"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/scenario/setting.h"
#include "sim/spec/part_owner.h"

namespace napkin::cli {

namespace {

constexpr std::string_view kProtections =
    "backup breaker budget cancel check concurrency connect_timeout connections dead_after "
    "deadline degrade eject fencing guard hedge_after idempotent if_version in_sync_min lease "
    "liveness max_connections max_requests statement_timeout backups missing_ttl next_server "
    "pre_stop queue readiness renew_early repair "
    "retry speculate_after stale_for throttle timeout timeouts ttl_jitter";

Node with_replacement(const Node& node, std::span<const std::size_t> way, const Node& value) {
  if (way.empty()) {
    return value;
  }
  std::vector<Node> items = node.items();
  std::vector<NodeEntry> entries = node.entries();
  Node& child = node.is_list() ? items.at(way.front()) : entries.at(way.front()).value;
  child = with_replacement(child, way.subspan(1), value);
  std::erase_if(items, [](const Node& one) { return !one; });
  std::erase_if(entries, [](const NodeEntry& one) { return !one.value; });
  return node.is_list() ? Node::list(std::move(items), node.mark())
                        : Node::map(std::move(entries), node.mark());
}

class MutantFinder {
 public:
  explicit MutantFinder(const ScenarioPlan& plan) : plan_(plan) {}

  /// `key` is that of the node; `is_named` is true if the user has chosen this key.
  void visit(const Node& node, const std::string& path, const std::string& key, bool is_named) {
    const auto* const part = find_in(plan_.parts, path, &ScenarioPlan::Part::path);
    if (part != nullptr && owner_of(*part) == PartOwner::kTest) {
      return;
    }
    if (part != nullptr && find_in(plan_.controls, part->name, &Control::name) != nullptr) {
      add("the controller", path, node.mark());
      return;
    }
    const bool has_names =
        !is_named && is_among(key, "components groups on holds tables assign regions");
    for (std::size_t index = 0; index < node.entries().size(); ++index) {
      const NodeEntry& entry = node.entries()[index];
      const std::string below = path.empty() ? entry.key : path + "." + entry.key;
      way_.push_back(index);
      if (!has_names && !path.empty()) {
        add_protection(node, entry, below);
      }
      if (!path.empty() || is_among(entry.key, "components groups")) {
        visit(entry.value, below, entry.key, has_names);
      }
      way_.pop_back();
    }
    for (std::size_t index = 0; index < node.items().size(); ++index) {
      const std::string below = fmt::format("{}[{}]", path, index);
      way_.push_back(index);
      add_call(node.items()[index], below, is_named ? "steps" : key);
      visit(node.items()[index], below, "item", false);
      way_.pop_back();
    }
  }

  [[nodiscard]] std::vector<Mutant> take() && { return std::move(mutants_); }

 private:
  void add(std::string what, const std::string& path, const Mark& mark, Node replacement = {}) {
    if (mark.origin() != Origin::kProduct) {
      mutants_.push_back(
          {std::move(what), shortest_path(plan_.root, path), mark, way_, std::move(replacement)});
    }
  }

  void add_protection(const Node& map, const NodeEntry& entry, const std::string& path) {
    if (is_among(entry.key, kProtections) || (entry.key == "requests" && entry.value.is_scalar()) ||
        (entry.key == "limit" && (map.at("call") || map.at("kind").text() == "clients"))) {
      add("the key " + entry.key, path, entry.mark);
    } else if (entry.key == "limit" && map.at("kind").text() == "limiter") {
      add("the rate limit", path, entry.mark, Node::scalar("1M", entry.mark));
    }
  }

  /// The `requests` of users are the load, and no part of the design.
  void add_call(const Node& item, const std::string& path, const std::string& list) {
    const Node target = item.at("call") ? item.at("call") : item.at("publish");
    if (!target.is_scalar() || list == "requests") {
      return;
    }
    const Mark& mark = target.mark();
    if (list == "consumers") {
      add("the consumer " + target.text(), path, mark);
      return;
    }
    add((item.at("call") ? "the call to " : "the message to ") + target.text(),
        path,
        mark,
        Node::map({{"wait", mark, Node::scalar("0s", mark)}}, mark));
  }

  const ScenarioPlan& plan_;
  std::vector<std::size_t> way_;
  std::vector<Mutant> mutants_;
};

}  // namespace

Node Mutant::applied_to(const Node& root) const {
  return with_replacement(root, way, replacement);
}

std::vector<Mutant> mutants_of(const Node& root, const ScenarioPlan& plan) {
  MutantFinder finder(plan);
  finder.visit(root, "", "root", false);
  return std::move(finder).take();
}

}  // namespace napkin::cli
