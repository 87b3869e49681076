#pragma once

#include <optional>  // optional
#include <string>    // string
#include <utility>   // pair
#include <vector>    // vector

#include "sim/base/quantity.h"
#include "sim/model/system_model.h"

namespace napkin {

/// The load of a scenario as one number: a parameter such as `load`, a number of the workload such
/// as `daily_users`, or the rate of all users together.
class LoadParameter {
 public:
  /// Looks for the parameter. If there is none and the name is `load`, all arrivals and populations
  /// are scaled together. Reports other names, and parameters that are not positive numbers.
  [[nodiscard]] static std::optional<LoadParameter> find(const ScenarioPlan& plan,
                                                         const std::string& name,
                                                         Diagnostics& diagnostics);

  /// The load of the scenario as written, in base units.
  [[nodiscard]] double value() const { return written_.value; }

  /// The same parameter with whole values only, because the scenario uses it as a count.
  [[nodiscard]] LoadParameter as_count() const {
    return {path_, make_quantity(QuantityKind::kCount, written_.value)};
  }

  /// True for a whole number without a unit, which may be a count.
  [[nodiscard]] bool may_be_count() const;

  /// As in results: "1/s"; empty for a number.
  [[nodiscard]] std::string unit() const;

  /// The nearest load that the scenario can have: three digits, and whole if the parameter is.
  [[nodiscard]] double round(double load) const;

  /// The same, but not below `load`.
  [[nodiscard]] double at_least(double load) const;

  /// "1.18k/s".
  [[nodiscard]] std::string text(double load) const;

  /// The overrides that give the scenario this load: "params.load=1.18k/s".
  [[nodiscard]] std::vector<std::string> settings(double load) const;

  /// Reads a load as the user writes it, "5k/s". Reports a quantity of another kind.
  [[nodiscard]] std::optional<double> read(const std::string& text, Diagnostics& diagnostics) const;

 private:
  LoadParameter(std::string path, Quantity written) : path_(std::move(path)), written_(written) {}

  [[nodiscard]] static std::optional<LoadParameter> of_all_users(const SystemModel& model,
                                                                 Diagnostics& diagnostics);

  std::string path_;  ///< of the parameter; empty: the paths of all users are scaled
  Quantity written_;
  /// Further paths with their values at the written load, for the load of all users.
  std::vector<std::pair<std::string, Quantity>> scaled_{};
};

/// The overrides for the load to plan for, written "load=5k/s". An empty text stands for the load
/// of the scenario. `reserve` is a share of further load.
[[nodiscard]] std::vector<std::string> load_settings(const ScenarioPlan& plan,
                                                     const std::string& target,
                                                     Diagnostics& diagnostics,
                                                     double reserve = 0);

}  // namespace napkin
