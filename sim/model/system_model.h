// A checked scenario as typed data.
//
// Planning, the advice, the bill, `graph`, `swarm` and the judge read this model and no YAML,
// because a name in the text misses defaults, products and short forms. The kinds declare the
// facts: in their profiles, and as the roles of their keys. `Traffic`, `Durations` and the
// forecasts add the arithmetic. The way back to a scenario is a `KeyChange` or a `Fault`.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/model/component_model.h"
#include "sim/scenario/places.h"

namespace napkin {

class SystemModel {
 public:
  /// A value of `params`, or a number of the workload.
  struct Parameter {
    std::string key;  ///< "params.load", "workload.daily_users"
    Place value;
  };

  /// `plan` must outlive it.
  explicit SystemModel(const ScenarioPlan& plan);
  explicit SystemModel(ScenarioPlan&&) = delete;

  [[nodiscard]] const ScenarioPlan& plan() const { return plan_; }

  /// In the order of the plan's parts.
  [[nodiscard]] const std::vector<ComponentModel>& components() const { return components_; }

  /// Requires: the part is one of this plan.
  [[nodiscard]] const ComponentModel& of(const ScenarioPlan::Part& part) const;

  /// Null if there is none of this name.
  [[nodiscard]] const ComponentModel* find(std::string_view name) const;

  /// The loads of all users. The copies of a component share their keys, so they count once.
  [[nodiscard]] std::vector<const LoadShape*> loads() const;

  /// The changes that remove all spikes of the load.
  [[nodiscard]] std::vector<KeyChange> without_spikes() const;

  /// `name` is such as `load`, `daily_users` or `post.average`.
  [[nodiscard]] std::optional<Parameter> find_parameter(const std::string& name) const;

  /// The names under `params`; `with_workload` adds the single numbers of the workload.
  [[nodiscard]] std::vector<std::string> parameter_names(bool with_workload) const;

  /// The single value at a path of `--set`, or the default of a component's key. Empty if there is
  /// neither.
  [[nodiscard]] std::string value_text(const std::string& path) const;

  /// True if all components have the same values.
  [[nodiscard]] bool has_components_of(const SystemModel& other) const;

 private:
  const ScenarioPlan& plan_;
  std::vector<ComponentModel> components_;
};

/// The addresses of the zones of a region: "eu.zone[0]".
[[nodiscard]] std::vector<std::string> zones_of(const ScenarioPlan::Region& region);

/// The changes as the settings of a `LoadRequest`.
[[nodiscard]] std::vector<std::string> settings_of(const std::vector<KeyChange>& changes);

}  // namespace napkin
