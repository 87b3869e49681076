#include "sim/compile/hints/explained_mistakes.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/compile/hints/correction_rules.h"
#include "sim/compile/plan_scenario.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/common_names.h"
#include "sim/scenario/parameters.h"
#include "sim/scenario/patterns.h"
#include "sim/scenario/with_products.h"

namespace napkin {

namespace {

auto spot_of(const Mark& mark) {
  return std::tuple(mark.source.get(), mark.line, mark.column);
}

bool is_within_text(const Mark& mark, const Node& text) {
  const Mark& start = text.mark();
  return text.is_scalar() && mark.source == start.source && mark.line == start.line &&
         mark.column >= start.column && mark.column <= start.column + text.length();
}

/// Appends the keys from a mistake out to `node`. False if the mistake is not below it.
bool find_mistake(const Diagnostic& mistake, const MistakenKey& here, MistakeContext& context) {
  std::vector<MistakenKey>& way = context.way;
  const Node& node = here.holder;
  for (const Node& item : node.items()) {
    const MistakenKey below{item, here.site, "", here.component};
    if (is_within_text(mistake.mark, item)) {
      way.push_back(below);
    }
    if (find_mistake(mistake, below, context)) {
      return true;
    }
  }
  const KeySite site = site_of(node, here.site);
  for (const NodeEntry& entry : node.entries()) {
    // A map without braces begins where its first key does.
    const bool is_at_key =
        spot_of(entry.mark) == spot_of(mistake.mark) &&
        (spot_of(node.mark()) != spot_of(entry.mark) || mistake.length == entry.key.size());
    const MistakenKey below{entry.value,
                            site_below(site, entry.key),
                            "",
                            entry.value.at("kind") ? entry.key : here.component};
    if (is_at_key || (entry.key != "params" && find_mistake(mistake, below, context))) {
      way.push_back({node, site, entry.key, here.component});
      return true;
    }
  }
  if (node.is_map() && spot_of(node.mark()) == spot_of(mistake.mark)) {
    context.map = {node, site, "", here.component};
  }
  return spot_of(node.mark()) == spot_of(mistake.mark) || is_within_text(mistake.mark, node);
}

/// Absent if the edit would overwrite a value.
Node with_correction(const Node& node, const Correction& edit) {
  const bool has_keys = std::ranges::all_of(
      edit.removed, [&node](const std::string& key) { return node.find(key) != nullptr; });
  if (node.kind() == edit.holder.kind() && spot_of(node.mark()) == spot_of(edit.holder.mark()) &&
      has_keys) {
    return node.is_map() ? united(without(node, edit.removed), edit.written) : edit.written;
  }
  std::vector<Node> items = node.items();
  std::vector<NodeEntry> entries = node.entries();
  bool fits = true;
  const auto update = [&](Node& value) {
    value = with_correction(value, edit);
    fits = fits && value;
  };
  std::ranges::for_each(items, update);
  std::ranges::for_each(entries, update, &NodeEntry::value);
  return !fits            ? Node()
         : node.is_list() ? Node::list(std::move(items), node.mark())
         : node.is_map()  ? Node::map(std::move(entries), node.mark())
                          : node;
}

/// True for a mistake in a new node, or in a single value that the edit has given a new key.
bool is_in_edit(const Mark& mark, const Node& written, const Correction& edit) {
  bool is_in = !edit.is_certain && is_within_text(mark, written);
  if (written && written.mark().source == edit.mark.source) {
    for_each_child(written,
                   [&](const Node& child) { is_in = is_in || is_in_edit(mark, child, edit); });
  }
  return is_in || mark.source == edit.mark.source;
}

class MistakeExplainer {
 public:
  MistakeExplainer(ScenarioTree tree, const ScenarioPlan& plan, std::vector<Diagnostic> mistakes)
      : tree_(std::move(tree)), open_(std::move(mistakes)), trials_left_(affordable_trials(plan)) {
    note_operation(plan);
  }

  std::vector<Diagnostic> explain() {
    // A wrong key or kind may be the cause of the other mistakes.
    while (true) {
      const auto next = std::ranges::min_element(open_, {}, [this](const Diagnostic& one) {
        return std::pair(hints_.contains(name_of(one)), std::min(one.kind, MistakeKind::kMissing));
      });
      if (next == open_.end() || hints_.contains(name_of(*next))) {
        break;
      }
      explain(Diagnostic(*next));
    }
    for (Diagnostic& mistake : open_) {
      mistake.hint = hints_.at(name_of(mistake));
    }
    // Without a line, a mistake in a corrected text is of no use.
    std::vector<Diagnostic> all = joined(corrected_, open_);
    std::erase_if(all, [this](const Diagnostic& one) {
      return (!corrected_.empty() && one.mark.file() == "correction") || is_covered(one);
    });
    // Missing keys depend on the corrected kind, so their errors follow that correction.
    for (Diagnostic& mistake : all) {
      if (const auto kind = corrected_kinds_.find(spot_of(mistake.mark));
          kind != corrected_kinds_.end() && mistake.kind == MistakeKind::kMissing) {
        mistake.mark = kind->second;
      }
    }
    return all;
  }

 private:
  using Name = std::pair<decltype(spot_of(Mark())), std::string>;

  static Name name_of(const Diagnostic& mistake) {
    return {spot_of(mistake.mark), mistake.message};
  }

  [[nodiscard]] bool is_covered(const Diagnostic& mistake) const {
    return mistake.kind == MistakeKind::kUnknownKey && covered_.contains(spot_of(mistake.mark));
  }

  /// Each trial reads the whole scenario again.
  static std::size_t affordable_trials(const ScenarioPlan& plan) {
    constexpr std::size_t kNodesOfAllTrials = 40'000;
    std::size_t nodes = 200 + extent_of(plan.root).nodes;
    for (const ScenarioPlan::Part& part : plan.parts) {
      const auto& load = part.plan.profile.load;
      nodes += load && load->is_recorded ? kNodesOfAllTrials / 4 : extent_of(part.node).nodes;
    }
    return kNodesOfAllTrials / nodes;
  }

  void note_operation(const ScenarioPlan& plan) {
    for (const ScenarioPlan::Part& part : plan.parts) {
      if (operation_.empty() && !part.plan.profile.measured.empty()) {
        operation_ = part.plan.profile.measured.front();
      }
    }
  }

  void explain(Diagnostic mistake) {
    const std::map<std::string, Node> components = written_components(tree_.root);
    MistakeContext context{{}, components, operation_};
    find_mistake(mistake, {tree_.root, {"scenario"}}, context);
    for (const Correction& edit : corrections_for(mistake, context)) {
      mistake.hint = hints_[name_of(mistake)] = edit.hint;
      if (!edit.holder || trials_left_ == 0) {
        cover_other_keys(edit, mistake, context);
        return;
      }
      if (mends(edit, mistake)) {
        corrected_.push_back(mistake);
        if (mistake.kind == MistakeKind::kUnknownKind) {
          corrected_kinds_.emplace(spot_of(edit.holder.mark()), mistake.mark);
        }
        return;
      }
    }
  }

  /// Unknown keys that one hint explains together are one mistake.
  void cover_other_keys(const Correction& edit,
                        const Diagnostic& mistake,
                        const MistakeContext& context) {
    if (context.way.empty() || is_covered(mistake) ||
        find_in(edit.removed, context.way.front().key) == nullptr) {
      return;
    }
    const MistakenKey& at = context.way.front();
    for (const NodeEntry& entry : at.holder.entries()) {
      if (entry.key != at.key && find_in(edit.removed, entry.key) != nullptr) {
        covered_.insert(spot_of(entry.mark));
      }
    }
  }

  /// Keeps the edit if it ends the mistake, and has none itself.
  bool mends(const Correction& edit, const Diagnostic& mistake) {
    ScenarioTree tree = tree_;
    tree.root = with_correction(tree.root, edit);
    tree.root = tree.root && edit.added ? united(tree.root, edit.added) : tree.root;
    if (!tree.root) {
      return false;
    }
    --trials_left_;
    Diagnostics found;
    tree.root = with_all_own_names(tree.root, found);
    if (edit.written.at("like")) {
      Diagnostics of_known_products;
      tree.root = with_products(tree.root, of_known_products);
    }
    const ScenarioPlan plan = plan_scenario(tree, found);
    std::vector<Diagnostic> left = found.sorted();
    if (std::ranges::any_of(left, [&](const Diagnostic& one) {
          return name_of(one) == name_of(mistake) || is_in_edit(one.mark, edit.written, edit) ||
                 is_in_edit(one.mark, edit.added, edit);
        })) {
      return false;
    }
    note_operation(plan);
    tree_ = std::move(tree);
    open_ = std::move(left);
    return true;
  }

  ScenarioTree tree_;             // with the corrections so far
  std::vector<Diagnostic> open_;  // of that tree
  std::vector<Diagnostic> corrected_;
  std::map<Name::first_type, Mark> corrected_kinds_;  // by the place of their component
  std::map<Name, std::string> hints_;
  std::set<Name::first_type> covered_;  // by the hint of another mistake
  std::string operation_;
  std::size_t trials_left_;
};

}  // namespace

std::vector<Diagnostic> explained_mistakes(const ScenarioTree& tree,
                                           const ScenarioPlan& plan,
                                           std::vector<Diagnostic> mistakes) {
  return mistakes.empty() || !tree.root
             ? mistakes
             : MistakeExplainer(tree, plan, std::move(mistakes)).explain();
}

}  // namespace napkin
