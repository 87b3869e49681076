#include "sim/scenario/scenario_tree.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/scenario/bases.h"
#include "sim/scenario/common_names.h"
#include "sim/scenario/parameters.h"
#include "sim/scenario/variations.h"
#include "sim/scenario/with_products.h"
#include "sim/schema/value_reader.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/loader.h"
#include "sim/yaml/node.h"

namespace napkin {
namespace {

constexpr std::array<std::string_view, 5> kPartKeys = {
    "napkin", "name", "about", "params", "components"};

class GroupImporter {
 public:
  GroupImporter(const QuantityNames& names, Diagnostics& diagnostics)
      : names_(names), diagnostics_(diagnostics) {}

  Node import(const Node& group) {
    const Node from = group.at("from");
    if (!from) {
      return group;
    }
    const std::size_t mistakes_before = diagnostics_.count();
    const Node part = load(from);
    const Node params = part ? arguments(part, group) : Node();
    if (diagnostics_.count() != mistakes_before) {
      return group;
    }
    Parameters parameters(params, diagnostics_, &names_);
    Node components = parameters.substitute(part.at("components"));
    std::vector<NodeEntry> entries;
    for (const NodeEntry& entry : group.entries()) {
      if (entry.key == "components") {
        components = merge(components, with_own_names(entry.value, components, {}, diagnostics_));
      } else if (entry.key != "from" && entry.key != "with") {
        entries.push_back(entry);
      }
    }
    entries.push_back({"components", from.mark(), components});
    return Node::map(std::move(entries), group.mark());
  }

 private:
  /// The file with the components. All imported files together must be as small as one file.
  Node load(const Node& from) {
    const Node named = load_named(from, diagnostics_);
    const Node part = named ? with_bases(named, diagnostics_) : Node();
    if (!part) {
      return {};
    }
    for (const NodeEntry& entry : part.entries()) {
      if (std::ranges::find(kPartKeys, entry.key) == kPartKeys.end()) {
        diagnostics_.error(entry,
                           fmt::format("an imported file cannot have {}", quote(entry.key)),
                           "it has only params and components; write the rest in the scenario");
      }
    }
    if (!part.at("components").is_map()) {
      diagnostics_.error(from, "this file has no components", "write components: {...} there");
    }
    nodes_ += extent_of(part).nodes;
    if (nodes_ > LoadLimits().nodes_max) {
      diagnostics_.error(from, "the imported files make the scenario too large");
    }
    return part;
  }

  /// The `params` of the file, with the values of `with`.
  Node arguments(const Node& part, const Node& group) {
    const Node with = group.at("with");
    if (with && !with.is_map()) {
      diagnostics_.error(
          with, "expected parameters with their values", "write with: {name: value}");
      return {};
    }
    std::vector<NodeEntry> params = part.at("params").entries();
    std::vector<std::string> names;
    for (NodeEntry& param : params) {
      names.push_back(param.key);
      const Node given = with.at(param.key);
      param.value = given ? given : param.value;
      if (param.value.is_null()) {
        diagnostics_.error(group.at("from"),
                           fmt::format("this file needs a value for {}", quote(param.key)),
                           fmt::format("write with: {{{}: ...}}", param.key));
      }
    }
    for (const NodeEntry& given : with.entries()) {
      if (std::ranges::find(names, given.key) == names.end()) {
        diagnostics_.error(
            given,
            fmt::format("{} has no parameter {}", group.at("from").text(), quote(given.key)),
            suggestion(given.key, names));
      }
    }
    return Node::map(std::move(params), part.mark());
  }

  const QuantityNames& names_;
  Diagnostics& diagnostics_;
  std::size_t nodes_ = 0;  // of all imported files
};

/// Replaces each group that is imported from a file by the components of that file:
///
///     groups:
///       users: {from: ../parts/cached_rows.yaml, with: {rows: 10M}}
///
/// The file has `components`, and `params` with their defaults, which `with` overrides. A parameter
/// without a value must be in `with`. Components of the group itself are merged over the imported
/// ones. The file must be where a file that the scenario extends may be (see files.h).
///
/// `groups` is the value of this key, with the parameters of the scenario replaced. `names`
/// resolves names that are not parameters of the file. Reports mistakes and leaves the affected
/// groups unchanged.
Node import_groups(const Node& groups, const QuantityNames& names, Diagnostics& diagnostics) {
  if (!groups.is_map()) {
    return groups;
  }
  GroupImporter importer(names, diagnostics);
  std::vector<NodeEntry> entries;
  for (const NodeEntry& entry : groups.entries()) {
    entries.push_back({entry.key, entry.mark, importer.import(entry.value)});
  }
  return Node::map(std::move(entries), groups.mark());
}

Node resolve_all(Parameters& parameters, const Node& params) {
  std::vector<NodeEntry> entries;
  for (const NodeEntry& entry : params.entries()) {
    const Node value = parameters.find(entry.key);
    entries.push_back({entry.key, entry.mark, value ? value : entry.value});
  }
  return Node::map(std::move(entries), params.mark());
}

/// A setting can add a parameter, so a misspelled name is no error. `declared` are the parameters
/// before the settings.
void warn_of_unused_additions(const Node& params,
                              const Node& declared,
                              const Parameters& parameters,
                              Diagnostics& diagnostics) {
  for (const NodeEntry& entry : params.entries()) {
    if (declared.find(entry.key) == nullptr && !parameters.is_used(entry.key)) {
      const std::string hint =
          suggestion(entry.key, collected(declared.entries(), &NodeEntry::key));
      diagnostics.warn(entry,
                       fmt::format("the scenario has no parameter {}, so this has no effect{}",
                                   quote(entry.key),
                                   hint.empty() ? "" : "; " + hint));
    }
  }
}

// The workload may use parameters; all other parts may use both.
ScenarioTree put_in_parameters(const Node& root, const Node& declared, Diagnostics& diagnostics) {
  ScenarioTree result;
  Parameters parameters(root.at("params"), diagnostics);
  const Node workload = parameters.substitute(root.at("workload"));
  result.workload = std::make_shared<const Workload>(Workload::read(workload, diagnostics));
  const auto names = std::make_shared<const WorkloadNames>(*result.workload);
  result.names = names;
  parameters.set_names(names.get());
  bool lacks_components = false;
  std::vector<NodeEntry> entries;
  for (const NodeEntry& entry : root.entries()) {
    const bool resolved = entry.key == "params" && entry.value.is_map();
    const Node value = resolved                  ? resolve_all(parameters, entry.value)
                       : entry.key == "workload" ? workload
                                                 : parameters.substitute(entry.value);
    const std::size_t mistakes_before = diagnostics.count();
    entries.push_back({entry.key,
                       entry.mark,
                       entry.key == "groups" ? import_groups(value, *names, diagnostics) : value});
    lacks_components = lacks_components || diagnostics.count() != mistakes_before;
  }
  warn_of_unused_additions(root.at("params"), declared, parameters, diagnostics);
  // After a failed import, further mistakes would only follow from the missing components.
  result.root = lacks_components ? Node() : Node::map(std::move(entries), root.mark());
  return result;
}

ScenarioTree empty_tree() {
  ScenarioTree result;
  result.workload = std::make_shared<const Workload>();
  result.names = std::make_shared<const WorkloadNames>(*result.workload);
  return result;
}

/// True if the setting leads into a component, but not through the text of the scenario. A list or
/// a map on its way may come from an imported file or from a parameter.
bool must_wait(const Node& root, const Setting& setting, const std::string& folder) {
  const std::string first = setting.path.substr(0, setting.path.find_first_of(".["));
  const bool is_section = first == "components" || first == "groups";
  if (!is_section && (root.at("params").find(first) != nullptr ||
                      !(root.at("components").at(first) || root.at("groups").at(first)))) {
    return false;
  }
  Diagnostics mistakes;
  static_cast<void>(apply_setting(root, setting, folder, mistakes));
  return !mistakes.empty();
}

ScenarioTree build_tree(Node root, std::span<const Setting> settings, Diagnostics& diagnostics) {
  if (root && !root.is_map()) {
    diagnostics.error(root, "a scenario is a map of keys", "create one with napkin init");
  }
  const std::string folder = root && root.mark().source ? root.mark().source->folder : "";
  std::vector<Translation> readings;
  if (diagnostics.empty()) {
    static_cast<void>(read_variations(root, diagnostics));
    root = without_variations(with_bases(root, diagnostics, &readings));
  }
  const Node declared = root.at("params");
  std::vector<Setting> later;
  for (const Setting& setting : settings) {
    if (must_wait(root, setting, folder)) {
      later.push_back(setting);
    } else if (root.is_map()) {
      root = apply_setting(root, setting, folder, diagnostics);
    }
  }
  std::vector<ValueRange> ranges;
  root = root.is_map() ? with_middles(root, ranges, diagnostics) : root;
  ScenarioTree tree =
      diagnostics.empty() ? put_in_parameters(root, declared, diagnostics) : empty_tree();
  if (!later.empty()) {
    const std::size_t mistakes_before = diagnostics.count();
    Diagnostics repeated;  // the pass over the whole scenario reports them
    Node changed =
        tree.root ? with_own_names(tree.root, {}, {"scenario"}, repeated, &readings) : root;
    for (const Setting& setting : later) {
      changed = changed.is_map() ? apply_setting(changed, setting, folder, diagnostics) : changed;
    }
    tree.root = tree.root && diagnostics.count() == mistakes_before ? changed : Node();
  }
  if (tree.root) {  // after the parameters and imports, which can name a product
    tree.root = with_kinds_of_products(tree.root);
    tree.translations = std::move(readings);
    tree.root = with_all_own_names(tree.root, diagnostics, &tree.translations);
    tree.root = with_middles(
        with_products(tree.root, diagnostics, &tree.translations), ranges, diagnostics);
  }
  tree.ranges = std::move(ranges);
  return tree;
}

ScenarioTree finish(Node root, std::span<const Setting> settings, Diagnostics& diagnostics) {
  try {
    return build_tree(std::move(root), settings, diagnostics);
  } catch (const TooManyMistakes&) {
    return empty_tree();
  }
}

}  // namespace

ScenarioTree load_scenario(const std::filesystem::path& path,
                           std::span<const Setting> settings,
                           Diagnostics& diagnostics) {
  return finish(load_file(path, diagnostics), settings, diagnostics);
}

ScenarioTree load_scenario(std::shared_ptr<const Source> source,
                           std::span<const Setting> settings,
                           Diagnostics& diagnostics) {
  return finish(load_text(std::move(source), diagnostics), settings, diagnostics);
}

}  // namespace napkin
