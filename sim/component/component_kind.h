#pragma once

#include <cstdint>      // uint8_t
#include <functional>   // function
#include <memory>       // make_unique, unique_ptr
#include <string>       // string
#include <string_view>  // string_view
#include <utility>      // move
#include <vector>       // vector

#include "sim/component/component.h"
#include "sim/component/part_actions.h"
#include "sim/component/part_measures.h"
#include "sim/component/profile.h"
#include "sim/schema/declaration.h"

namespace napkin {

/// Another component, as one that calls it sees it before the run.
struct Neighbour {
  std::string name;
  const Profile* profile = nullptr;
  double distance = 0;  ///< the mean latency in nanoseconds; 0 within a region
};

/// The other components of a scenario.
struct Neighbours {
  /// The copies of a component in all regions; empty if there is none of this name.
  std::function<std::vector<Neighbour>(std::string_view name)> find_all;
  Diagnostics& diagnostics;
};

/// Where the components of a kind are, unless the scenario names a region.
enum class Site : std::uint8_t {
  kDataCentre,   ///< in the first region
  kPlaces,       ///< users: in all places, or without places in the first region
  kNearCallers,  ///< one copy in each place, and in each region with callers
};

/// A component as the scenario describes it: read and checked, not yet built.
struct ComponentPlan {
  Profile profile;
  std::function<std::unique_ptr<Component>(const ComponentContext&)> build;
  /// Returns the final plan, if that depends on other components; else empty.
  std::function<ComponentPlan(const Neighbours&)> complete{};
};

/// A kind of component, such as `cache`: its keys, and how a scenario's entry becomes a plan.
struct ComponentKind {
  std::string name;
  /// With `regions:` it is one component with instances in each region, not one in each.
  bool spans_regions = false;
  /// With `spans_regions`: only a map of regions spans them. A list makes one component in each.
  bool is_copied_by_list = false;
  /// Its measures exist also where another component holds it.
  bool is_measured_when_held = false;
  Site site = Site::kDataCentre;
  /// Common terms for it, and products without a file; in lower case and separated by spaces.
  std::string_view synonyms{};
  const DeclarationInfo& (*keys)() = nullptr;
  std::vector<PartAction> (*actions)() = nullptr;
  /// `other_keys` are those that every component has.
  ComponentPlan (*read)(const Node&,
                        const ReadContext&,
                        const std::vector<std::string>& other_keys) = nullptr;
};

/// All linked kinds by name. The registrations fill it before main().
class ComponentKinds {
 public:
  /// Throws std::logic_error when the name is taken.
  static void add(ComponentKind kind);
  /// Null when there is none.
  [[nodiscard]] static const ComponentKind* find(std::string_view name);
  /// In alphabetical order.
  [[nodiscard]] static std::vector<const ComponentKind*> all();
};

/// Registers the component class `Part` when constructed:
///
///     const ComponentRegistration<Cache> registration;
///
/// Part must have:
/// - `static constexpr std::string_view kKind`;
/// - a struct `Options` with a function `declare`;
/// - `static Profile profile(const Options&)`, see sim/component/profile.h;
/// - a constructor from (const ComponentContext&, const Options&).
///
/// Part may have:
/// - `void declare(Measures<Part>&)` beside it, for its own measures;
/// - `void declare(Actions<Part>&)` beside it, for what a timeline can do with it;
/// - `static constexpr bool kSpansRegions`, if one component may have instances in several regions;
/// - `static constexpr bool kIsCopiedByList`, if only a map of regions has this meaning;
/// - `static constexpr bool kIsMeasuredWhenHeld`, `Site kSite` and `std::string_view kSynonyms`,
/// see
///   ComponentKind;
/// - `static Options completed(Options, const Neighbours&)`, if it depends on other components.
template <class Part>
class ComponentRegistration {
  static constexpr bool kDoesSpanRegions = requires { Part::kSpansRegions; };
  static constexpr bool kDoesCopyByList = requires { Part::kIsCopiedByList; };
  static constexpr bool kDoesMeasureWhenHeld = requires { Part::kIsMeasuredWhenHeld; };

 public:
  ComponentRegistration() {
    ComponentKinds::add({
        .name = std::string(Part::kKind),
        .spans_regions = kDoesSpanRegions,
        .is_copied_by_list = kDoesCopyByList,
        .is_measured_when_held = kDoesMeasureWhenHeld,
        .site = site(),
        .synonyms = synonyms(),
        .keys = +[]() -> const DeclarationInfo& {
          return declaration_of<typename Part::Options>().info();
        },
        .actions = &declared_actions<Part>,
        .read = &read,
    });
    add_measures(
        Part::kKind, +[] {
          std::vector<MeasureInfo> infos;
          for (const PartMeasure& measure : measures()) {
            infos.push_back(measure.info);
          }
          return infos;
        });
  }

 private:
  static constexpr std::string_view synonyms() {
    if constexpr (requires { Part::kSynonyms; }) {
      return Part::kSynonyms;
    }
    return {};
  }

  static constexpr Site site() {
    if constexpr (requires { Part::kSite; }) {
      return Part::kSite;
    }
    return Site::kDataCentre;
  }

  static ComponentPlan read(const Node& node,
                            const ReadContext& context,
                            const std::vector<std::string>& other_keys) {
    const typename Part::Options options =
        declaration_of<typename Part::Options>().read(node, context, other_keys);
    ComponentPlan plan = plan_of(options);
    if constexpr (requires { &Part::completed; }) {
      plan.complete = [options](const Neighbours& others) {
        return plan_of(Part::completed(options, others));
      };
    }
    return plan;
  }

  static ComponentPlan plan_of(const typename Part::Options& options) {
    return {.profile = Part::profile(options),
            .build = [options](const ComponentContext& place) -> std::unique_ptr<Component> {
              auto part = std::make_unique<Part>(place, options);
              part->use_measures(measures());
              return part;
            }};
  }

  static const std::vector<PartMeasure>& measures() {
    static const std::vector<PartMeasure> kMeasures = [] {
      Measures<Part> measures;
      if constexpr (requires { declare(measures); }) {
        declare(measures);
      }
      return std::move(measures).take();
    }();
    return kMeasures;
  }
};

/// The kind of component for a product or a common term: "sql" for "postgres". Ignores letter case.
/// Empty if there is none.
[[nodiscard]] std::string_view kind_for(std::string_view word);

}  // namespace napkin
