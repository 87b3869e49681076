// The givens of a scenario, each with the direction in which it does harm.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "planning/input_name.h"
#include "planning/variants.h"

namespace napkin::planning {

/// An input that is wrong by more than this factor is no longer a guess.
inline constexpr double kFarthestFactor = 10;

/// An input at another value than the written one.
struct InputValue {
  std::vector<std::string> settings{};  ///< empty if the value is the written one
  std::string text{};                   ///< its leading number; empty for a formula
  double factor = 1;                    ///< the one that it has after rounding
};

/// A given that can be made worse. A factor above 1 does so, and one below 1 makes it better.
struct MarginInput {
  InputName name{};
  std::string written{};  ///< as `InputValue::text`
  bool grows = true;      ///< the factor multiplies the number; else it divides it
  /// That number is what a share above one half leaves: the misses of a hit ratio.
  bool is_of_rest = false;
  /// One run cannot vary it beside other inputs, because it might hide their harm.
  bool is_alone = false;
  std::function<InputValue(double factor)> at{};
};

struct MarginInputs {
  std::vector<MarginInput> single{};  ///< an input that may harm in both directions is here twice
  std::optional<MarginInput> all_cpu_times{};  ///< nothing unless the system has several
  std::vector<std::string> fixed{};            ///< the paths of those that napkin cannot vary
};

/// `settings` apply to the scenario first. Throws ScenarioError.
[[nodiscard]] MarginInputs inputs_of(const Variants& variants,
                                     const std::vector<std::string>& settings);

}  // namespace napkin::planning
