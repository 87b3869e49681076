#include "sim/compile/part_reader.h"

#include <algorithm>
#include <memory>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/compile/machine_placement.h"
#include "sim/compile/places.h"
#include "sim/compile/reference_checks.h"
#include "sim/compile/region_spread.h"
#include "sim/compile/written_component.h"
#include "sim/component/component_kind.h"
#include "sim/component/part_names.h"
#include "sim/scenario/parameters.h"
#include "sim/scenario/with_products.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

constexpr std::size_t kPartsMax = 2000;
// Limits for untrusted scenarios: a step takes more than a kilobyte of memory.
constexpr std::size_t kNodesMax = 500'000;

/// Reads the entries of `components` and their references.
class PartReader {
 public:
  PartReader(ScenarioPlan& plan, const ReadContext& context) : plan_(plan), context_(context) {}

  void read() {
    const Node& components = plan_.keys.components;
    const bool none = !components || !components.is_map() || components.entries().empty();
    if (none && plan_.keys.groups.empty()) {
      context_.diagnostics.error(components ? components : plan_.root,
                                 "there are no components",
                                 "write components: {users: {kind: clients, ...}, ...}");
      return;
    }
    read_map(components, {});
    for (const auto& [name, group] : plan_.keys.groups) {
      read_group(name, group);
    }
    for (ScenarioPlan::Part& part : plan_.parts) {
      read_keys(part);
    }
    settle_parts(plan_, diagnostics());
    add_machines(plan_, diagnostics());
    check_references(plan_, diagnostics());
  }

 private:
  Diagnostics& diagnostics() { return context_.diagnostics; }

  /// A copy of a group: the name prefix and the region of its components.
  struct Copy {
    std::string prefix;
    std::optional<std::size_t> region{};
  };

  void read_map(const Node& components, const Copy& copy) {
    for (const NodeEntry& entry : components.entries()) {
      const std::size_t first = plan_.parts.size();
      read_part(entry, copy);
      const std::string group = copy.prefix.substr(0, copy.prefix.find_first_of(".["));
      for (std::size_t index = first; index < plan_.parts.size(); ++index) {
        plan_.parts[index].path =
            (group.empty() ? "" : "groups." + group + ".") + "components." + entry.key;
      }
    }
  }

  void read_group(const std::string& name, const GroupKeys& group) {
    const Node node = plan_.keys.components ? plan_.keys.components.at(name) : Node();
    const Node place = group.components ? group.components : plan_.root.at("groups").at(name);
    if (!is_part_name(name) || node) {
      diagnostics().error(place,
                          "\"" + name + "\" cannot be the name of a group",
                          "use a to z, digits, _ and -, and not the name of a component");
      return;
    }
    if (!group.components || !group.components.is_map()) {
      diagnostics().error(place,
                          "the group \"" + name + "\" has no components",
                          "write components: {api: {kind: service, ...}}, or from: FILE");
      return;
    }
    if (!group.copies && group.regions.empty()) {
      read_map(group.components, {name + "."});
    }
    for (std::int64_t copy = 0; copy < group.copies.value_or(0); ++copy) {
      read_map(group.components, {name + "[" + std::to_string(copy) + "]."});
    }
    for (const std::string& region : group.regions) {
      const std::optional<std::size_t> index = find_region(region);
      if (!index) {
        report_region(group.components, region);
      }
      read_map(group.components, {name + "." + region + ".", index});
    }
  }

  void read_part(const NodeEntry& entry, const Copy& copy) {
    if (!entry.value.is_map()) {
      diagnostics().error(
          entry.value, "a component is a map", "write " + entry.key + ": {kind: service, ...}");
      return;
    }
    if (!is_part_name(entry.key)) {
      diagnostics().error(entry,
                          "\"" + entry.key + "\" cannot be the name of a component",
                          "letters, digits, _ and -, beginning with a letter");
      return;
    }
    const ComponentKind* const kind = read_kind(entry);
    if (kind != nullptr) {
      check_roles(entry, *kind, plan_.region_names(), diagnostics());
    }
    if (entry.value.find("regions") != nullptr) {
      read_spread(entry, kind, copy);
      return;
    }
    if (kind != nullptr && add_in_places(entry, *kind, copy)) {
      return;
    }
    const std::size_t region = read_region(entry.value, copy);
    if (kind != nullptr && kind->spans_regions && !kind->is_copied_by_list &&
        entry.value.find("copies") != nullptr) {
      diagnostics().error(*entry.value.find("copies"), "copies needs regions", "write n: 3");
      return;
    }
    if (kind != nullptr) {
      add_part(copy.prefix + entry.key, copy, *kind, region, entry.value);
    }
  }

  /// Users and their devices are in all places, unless the scenario gives them a region.
  bool add_in_places(const NodeEntry& entry, const ComponentKind& kind, const Copy& copy) {
    const Node owner = entry.value.at("belongs_to");
    const bool is_device = owner && owner.is_scalar() && unquoted(owner) == "users";
    if (plan_.keys.places.empty() || copy.region || entry.value.at("region") ||
        (kind.site != Site::kPlaces && !is_device)) {
      return false;
    }
    const auto population = std::make_shared<Population>(Population{copy.prefix + entry.key, {}});
    for (std::size_t index = 0; index < plan_.regions.size(); ++index) {
      if (const ScenarioPlan::Region& place = plan_.regions[index]; place.is_place()) {
        population->shares.push_back(*place.share);
        add_part(population->name + "." + place.name, copy, kind, index, entry.value);
        plan_.parts.back().population = kind.site == Site::kPlaces ? population : nullptr;
      }
    }
    return true;
  }

  /// `spread` are the regions of its instances in turn, if there are several.
  void add_part(std::string name,
                const Copy& copy,
                const ComponentKind& kind,
                std::size_t region,
                const Node& node,
                std::vector<std::size_t> spread = {}) {
    if (plan_.parts.size() == kPartsMax) {
      give_up(node, "the groups create too many components", "write at most 2000 in total");
    }
    nodes_ += extent_of(node).nodes;
    if (nodes_ > kNodesMax) {
      give_up(node,
              "the copies of the components make the scenario too large",
              "lower copies, or write fewer steps: at most 500k values in total");
    }
    plan_.parts.push_back({std::move(name), kind.name, region, copy.prefix, node, {}, {}});
    plan_.parts.back().spread = std::move(spread);
  }

  /// Ends the reading at a limit. Further mistakes would follow from the missing components.
  [[noreturn]] void give_up(const Node& node, std::string message, std::string hint) {
    diagnostics().error(node, std::move(message), std::move(hint));
    plan_.parts.clear();
    throw TooManyMistakes();
  }

  /// Takes most of the time, so it comes after all components were counted against the limits.
  void read_keys(ScenarioPlan::Part& part) {
    const ComponentKind& kind = *ComponentKinds::find(part.kind);
    const auto address = parse_address(part.name);
    const bool grows = std::ranges::any_of(plan_.keys.timeline, [&](const TimelineEntry& entry) {
      return address && entry.verb && entry.verb->added_to(*address) > 0;
    });
    const auto read = [&](const Node& node, ReadContext context) {
      part.laws_without_variance.clear();
      context.laws_without_variance = &part.laws_without_variance;
      part.plan = kind.read(with_machine(node, kind, plan_, diagnostics()),
                            context,
                            {"kind", "like", "region", "regions", "machine", "belongs_to"});
      for (const NodeEntry& key : node.entries()) {
        if (grows) {
          context.diagnostics.withdraw(key, key.key + " has no effect with replicas: 1");
        }
      }
    };
    const auto mistakes_in = [&](const Node& node) {
      Diagnostics mistakes;
      read(node, ReadContext(mistakes, context_.names));
      return joined(mistakes.sorted(), mistakes.warnings());
    };
    // A value of a product is left out if it cannot act with the keys of the scenario.
    const auto has_like = [](const Node& one) {
      return one.at("like") || one.at("client").at("like");
    };
    const auto is_of_product = [](const NodeEntry& one) {
      return one.mark.origin() == Origin::kProduct;
    };
    for (bool has_shrunk = has_like(part.node) ||
                           std::ranges::any_of(part.node.entries(), is_of_product);
         has_shrunk;) {
      const std::size_t before = extent_of(part.node).nodes;
      part.node = without_refused_values(part.node, mistakes_in(part.node));
      has_shrunk = extent_of(part.node).nodes < before;
    }
    read(part.node, context_);
    if (Profile& profile = part.plan.profile;
        grows && profile.addable_replicas > 0 && profile.instance_steps.size() == 1) {
      profile.instance_steps.push_back({"node", 1, {"primary"}});
    }
    const Node components = plan_.root.at("components");
    if (has_like(components.at(part.name)) && !part.node.at("regions")) {  // for explain
      plan_.root =
          with_value(plan_.root, "components", with_value(components, part.name, part.node));
    }
  }

  /// `regions: [east, west]` creates a component in each region; `regions: {east: 3, west: 1}` also
  /// sets the number of instances. A store remains one component with instances in each region.
  void read_spread(const NodeEntry& entry, const ComponentKind* kind, const Copy& copy) {
    const Node regions = entry.value.at("regions");
    if (entry.value.find("region") != nullptr || copy.region) {
      diagnostics().error(regions, "the region is given twice", "write either region or regions");
      return;
    }
    if (kind == nullptr) {
      return;
    }
    if ((!regions.is_list() && !regions.is_map()) ||
        (regions.items().empty() && regions.entries().empty())) {
      diagnostics().error(regions,
                          "expected regions",
                          "write regions: [east, west] or regions: {east: 3, west: 1}");
      return;
    }
    if (kind->spans_regions && (regions.is_map() || !kind->is_copied_by_list)) {
      read_spanning(entry, *kind, copy);
      return;
    }
    for (const Node& item : regions.items()) {
      add_spread(entry, *kind, copy, unquoted(item), item, entry.value);
    }
    const std::string count = count_key(*kind);
    for (const NodeEntry& item : regions.entries()) {
      if (count.empty()) {
        diagnostics().error(
            item, "this kind has no number of instances", "write a list of regions");
        return;
      }
      add_spread(entry,
                 *kind,
                 copy,
                 item.key,
                 item.value,
                 with_entry(entry.value, {count, item.mark, item.value}));
    }
  }

  /// One component with instances in several regions.
  void read_spanning(const NodeEntry& entry, const ComponentKind& kind, const Copy& copy) {
    const Node regions = entry.value.at("regions");
    std::vector<RegionShare> shares;
    const auto add = [&](const std::string& name, const Node& place, std::int64_t instances) {
      if (const std::optional<std::size_t> region = find_region(name)) {
        shares.push_back({*region, instances});
      } else {
        report_region(place, name);
      }
    };
    for (const Node& item : regions.items()) {
      add(unquoted(item), item, 1);
    }
    Node node = entry.value;
    if (regions.is_map() && count_key(kind).empty()) {
      diagnostics().error(
          regions, "this kind has no number of instances", "write a list of regions");
    } else if (const std::optional<NodeEntry> servers = servers_by_regions(node)) {
      for (const NodeEntry& item : regions.entries()) {
        const auto count = parse_quantity(unquoted(item.value), QuantityKind::kCount);
        if (!count || count->whole < 0 || count->whole > kInstancesInRegionMax) {
          diagnostics().error(item.value,
                              "expected a number of instances, at most 1000",
                              "write " + item.key + ": 3");
          return;
        }
        add(item.key, item.value, count->whole);
      }
      const NodeEntry* const own = node.find(servers->key);
      if (kind.is_copied_by_list && own != nullptr && own->value.text() != servers->value.text() &&
          own->value.mark().origin() != Origin::kProduct) {
        diagnostics().warn(*own, own->key + " has no effect, because regions gives the servers");
      }
      node = with_entry(node, *servers);
    }
    check_copies(entry.value.at("copies"),
                 regions.is_map() ? shares : in_turn(shares, count_of(kind, entry.value)));
    if (const Node primary = node.at("primary")) {  // the first instance has this role
      const auto first =
          std::ranges::find(shares, find_region(unquoted(primary)), &RegionShare::region);
      std::rotate(shares.begin(), first, shares.end());
    }
    std::vector<std::size_t> spread = spread_over(std::move(shares));
    const std::size_t first = spread.empty() ? 0 : spread.front();
    add_part(copy.prefix + entry.key, copy, kind, first, node, std::move(spread));
  }

  /// The number of instances, as written or by default; 0 if it is a mistake.
  static std::int64_t count_of(const ComponentKind& kind, const Node& map) {
    const KeyInfo* const key = kind.keys().find(count_key(kind));
    const NodeEntry* const given = key == nullptr ? nullptr : map.find(key->name);
    const std::string text = given != nullptr ? unquoted(given->value)
                             : key != nullptr ? key->default_text.value_or("")
                                              : "";
    const auto count = parse_quantity(text, QuantityKind::kCount);
    return count ? count->whole : 0;
  }

  /// `count` instances, which go to the regions in turn.
  static std::vector<RegionShare> in_turn(std::vector<RegionShare> shares, std::int64_t count) {
    const auto regions = static_cast<std::int64_t>(shares.size());
    for (std::int64_t place = 0; place < regions; ++place) {
      shares[static_cast<std::size_t>(place)].instances = (count + regions - 1 - place) / regions;
    }
    return shares;
  }

  /// `copies: {east: 3}` needs as many instances in that region.
  void check_copies(const Node& copies, const std::vector<RegionShare>& shares) {
    for (const NodeEntry& item : copies.entries()) {
      const std::optional<std::size_t> region = find_region(item.key);
      const auto share = std::ranges::find(shares, region, &RegionShare::region);
      if (!region) {
        report_region(item.value, item.key);
      } else if (share == shares.end()) {
        diagnostics().error(item, "there are no instances in " + item.key, "add it to regions");
      } else if (const auto count = parse_quantity(unquoted(item.value), QuantityKind::kCount);
                 count && count->whole > share->instances) {
        diagnostics().error(item, "more copies than instances in " + item.key);
      }
    }
  }

  void add_spread(const NodeEntry& entry,
                  const ComponentKind& kind,
                  const Copy& copy,
                  const std::string& region,
                  const Node& place,
                  const Node& node) {
    const std::optional<std::size_t> index = find_region(region);
    if (!index) {
      report_region(place, region);
      return;
    }
    add_part(copy.prefix + entry.key + "." + region, copy, kind, *index, node);
  }

  std::optional<std::size_t> find_region(const std::string& name) const {
    const auto region = std::ranges::find(plan_.regions, name, &ScenarioPlan::Region::name);
    return region == plan_.regions.end()
               ? std::nullopt
               : std::optional(static_cast<std::size_t>(region - plan_.regions.begin()));
  }

  void report_region(const Node& place, const std::string& name) {
    diagnostics().error(
        place,
        "unknown region " + quote(name),
        plan_.root.at("regions")
            ? suggestion(name, plan_.region_names())
            : fmt::format("declare each region at the top, as in regions: {{{}: {{zones: 3}}}}",
                          printable(name)));
  }

  const ComponentKind* read_kind(const NodeEntry& entry) {
    const Node node = entry.value.at("kind");
    std::vector<std::string> names = collected(ComponentKinds::all(), &ComponentKind::name);
    if (!node || !node.is_scalar()) {
      diagnostics().error(entry,
                          "the component \"" + entry.key + "\" has no kind",
                          fmt::format("kinds: {}", fmt::join(names, ", ")));
      return nullptr;
    }
    const ComponentKind* const kind = ComponentKinds::find(node.text());
    if (kind == nullptr) {
      std::string meant(kind_for(node.text()));
      meant = meant.empty() ? nearest_name(node.text(), names) : meant;
      const Product* const product = find_product(node.text());
      diagnostics().add(
          {.mark = node.mark(),
           .length = node.length(),
           .message = "unknown kind \"" + node.text() + "\"",
           .hint = product != nullptr
                       ? fmt::format("write kind: {}, like: {}", product->kind, product->name)
                   : meant.empty() ? suggestion(node.text(), names)
                                   : "did you mean " + quote(meant) + "?",
           .kind = MistakeKind::kUnknownKind,
           .meant = meant,
           .lists_in_part = product == nullptr && meant.empty()});
    }
    return kind;
  }

  std::size_t read_region(const Node& part, const Copy& copy) {
    const Node node = part.at("region");
    if (!node) {
      return copy.region.value_or(0);
    }
    const std::optional<std::size_t> region = find_region(unquoted(node));
    if (!region) {
      report_region(node, unquoted(node));
    }
    return region.value_or(0);
  }

  ScenarioPlan& plan_;
  const ReadContext& context_;
  std::size_t nodes_ = 0;  // of all parts, those of each copy counted
};

}  // namespace

void read_parts(ScenarioPlan& plan, const ReadContext& context) {
  PartReader(plan, context).read();
}

}  // namespace napkin
