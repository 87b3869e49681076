#pragma once

#include <functional>   // function, less
#include <map>          // map
#include <string>       // string
#include <string_view>  // string_view
#include <utility>      // move
#include <vector>       // vector

#include "sim/component/tolerance.h"
#include "sim/schema/declaration.h"

namespace napkin {

/// A key or setting of a component, and the values that trials give it, the simplest one first.
/// An empty value leaves the key out.
struct TrialChoice {
  std::string name;
  std::vector<std::string> values;
  bool by_region = false;  ///< one of them for each region of the component: {east: 2, west: 1}
};

/// The limits of random trials with a kind of component.
struct TrialRules {
  std::vector<TrialChoice> keys;      ///< drawn if the scenario does not contain them
  std::vector<TrialChoice> settings;  ///< drawn for the whole run
  /// The tolerances of a component with these keys; a trial draws one of them.
  std::function<std::vector<Tolerance>(const Node& component, const ReadContext&)> tolerances;
};

/// The rules of all linked kinds that have some. The registrations fill it before main().
class TrialKinds {
 public:
  /// Throws std::logic_error if the kind has rules.
  static void add(std::string kind, std::function<TrialRules()> rules);
  /// Null if there are none.
  [[nodiscard]] static const TrialRules* find(std::string_view kind);
  /// By the name of the kind.
  [[nodiscard]] static const std::map<std::string, TrialRules, std::less<>>& all();
};

/// The trials of `napkin swarm` for a kind of component. A kind declares them beside its keys:
///
///     void declare(Trials<Sql>& trials) {
///       trials.key("replicas", {"1", "2", "3"});
///       trials.tolerates(&tolerances_of);  // takes Sql::Options
///     }
///     const TrialRegistration<Sql> trials;
template <class Part>
class Trials {
 public:
  using Options = typename Part::Options;

  void key(std::string name, std::vector<std::string> values) {
    rules_.keys.push_back({std::move(name), std::move(values)});
  }

  /// A key with a value for each region, if the component has several.
  void key_by_region(std::string name, std::vector<std::string> values) {
    rules_.keys.push_back({std::move(name), std::move(values), true});
  }

  /// A setting that a timeline can change, such as `rate_factor` of clients.
  void setting(std::string name, std::vector<std::string> values) {
    rules_.settings.push_back({std::move(name), std::move(values)});
  }

  void tolerates(std::vector<Tolerance> (*tolerances)(const Options&)) {
    rules_.tolerances = [tolerances](const Node& component, const ReadContext& context) {
      return tolerances(
          declaration_of<Options>().read(component, context, {"kind", "region", "regions"}));
    };
  }

  [[nodiscard]] TrialRules take() && { return std::move(rules_); }

 private:
  TrialRules rules_;
};

/// Registers the trials that `Part` declares when constructed.
template <class Part>
class TrialRegistration {
 public:
  TrialRegistration() {
    TrialKinds::add(std::string(Part::kKind), [] {
      Trials<Part> trials;
      declare(trials);
      return std::move(trials).take();
    });
  }
};

}  // namespace napkin
