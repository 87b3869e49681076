#pragma once

#include <memory>    // shared_ptr
#include <optional>  // optional
#include <string>    // string
#include <utility>   // pair
#include <vector>    // vector

#include "sim/component/component_kind.h"
#include "sim/component/part_names.h"
#include "sim/component/population.h"
#include "sim/measure/expectation.h"
#include "sim/net/region.h"
#include "sim/scenario/scenario_tree.h"
#include "sim/spec/cases.h"
#include "sim/spec/control.h"
#include "sim/spec/scenario_keys.h"

namespace napkin {

/// A scenario that was read and checked: everything a `Simulation` is built from.
struct ScenarioPlan {
  struct Region {
    std::string name;
    RegionKeys keys;
    std::optional<double> share{};  ///< of the users, for an entry of `places`

    [[nodiscard]] bool is_place() const { return share.has_value(); }
  };

  struct Part {
    std::string name;
    std::string kind;
    std::size_t region = 0;  ///< index into `regions`; of its first instance
    std::string group;       ///< "cell[1]."; empty outside of groups
    Node node;
    ComponentPlan plan;
    std::vector<std::string> laws_without_variance;  ///< of its times
    /// The regions of its instances in turn, if there are several.
    std::vector<std::size_t> spread{};
    /// The parts that are the machines of its hosts, one for each region; indices into `parts`.
    std::vector<std::size_t> machines{};
    std::string path{};  ///< of its entry: "components.web", "groups.cell.components.web"
    std::shared_ptr<const Population> population{};  ///< set if it has the users of one place

    /// Its place in the file.
    [[nodiscard]] const Mark& mark() const { return node.mark(); }
  };

  /// A part that gets some of the calls to a component.
  struct Receiver {
    std::size_t part = 0;
    double share = 1;
  };

  ScenarioKeys keys;
  std::vector<Region> regions;  ///< at least one; the places come last
  std::vector<Part> parts;      ///< in the order of the scenario; machines come last
  std::vector<Expectation> expectations;
  std::vector<Claim> claims;
  std::vector<Control> controls;  ///< of the components that are controllers
  std::vector<Case> cases;
  std::optional<PrecisionGoal> until;          ///< replications are added until it is reached
  Node root;                                   ///< the scenario after parameter substitution
  std::shared_ptr<const ScenarioTree> tree{};  ///< from which it was read
  std::vector<Diagnostic> warnings;            ///< probable mistakes that do not prevent a run
  /// From then on, the rest of a copy and its catch-up take no time, and each further step at most
  /// 10 s. `plan --move` reaches the cut-over of a long move in this way.
  Time skips_copies_from = kTimeMax;
  /// Before this time, moves have no pauses either. They only prepare the store for a later one.
  Time skips_copies_before{0};
  /// From this time on, the curves of the load keep their values.
  Time load_stays_from = kTimeMax;
  /// A fault may hit a zone or a region without servers. That is so if a command chooses the
  /// faults; in a user's timeline, such a fault is a mistake.
  bool allows_empty_places = false;

  /// Set for a side of a comparison. Each replication then also has the values of these measures,
  /// which are not judged, and those of each event of the timeline; see compared_values.h.
  std::optional<std::vector<Expectation>> compared{};

  [[nodiscard]] const Part* find_part(std::string_view name) const;

  /// The reason why the mean latency of `operation` has no valid confidence interval: a
  /// distribution without variance on the path of its requests. Empty if there is none.
  [[nodiscard]] std::string mean_withheld(const std::string& operation) const;

  /// The measures of all objectives, claims, the precision goal and a comparison, each once.
  [[nodiscard]] std::vector<const Measure*> measures() const;

  /// The full names of all parts.
  [[nodiscard]] std::vector<std::string> part_names() const;
  [[nodiscard]] std::vector<std::string> region_names() const;

  /// The names of the regions that are no places.
  [[nodiscard]] std::vector<std::string> data_centre_names() const;

  /// The name that the copies of a part in several regions share.
  [[nodiscard]] std::string common_name(const Part& part) const {
    return without_region(part.name, regions[part.region].name);
  }

  /// The parts that get the calls from `region` to the part `callee`. A server reaches the users of
  /// a population in all places.
  [[nodiscard]] std::vector<Receiver> receivers(std::size_t callee, std::size_t region) const;

  /// Finds parts by the names that other parts use for them.
  [[nodiscard]] PartIndex part_index() const;

  /// The scope in which a part looks up others.
  [[nodiscard]] PartScope scope_of(const Part& part) const {
    return {part.group, regions[part.region].name};
  }
};

/// The settings of a line, with the defaults of its distance.
[[nodiscard]] LinkOptions line_options(const LineKeys& keys, LinkOptions defaults);

}  // namespace napkin
