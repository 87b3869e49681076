#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "sim/yaml/node.h"

namespace napkin::components {

/// The kind of damage to one key of a scenario.
enum class Damage {
  kDropped,
  kRenamed,
  kDoubled,
  kOtherType,
  kWrongUnit,
  kNegative,
  kHuge,
};

/// A scenario with one mistake in it.
struct Mutant {
  Damage damage = Damage::kDropped;
  std::string path;      ///< "components.api.replicas", "timeline[0].at"
  std::string key;       ///< the damaged key, "replicas"
  std::string text;      ///< the scenario, every key on a line of its own
  std::size_t line = 0;  ///< of the key in the text; of the map around it when it was dropped
  std::size_t parent_line = 0;  ///< of the key of the enclosing map; 1 at the top
  std::string change;           ///< "5ms -> -5ms"
};

/// Tells by its index whether a mutant is wanted. It is asked once for each, in order.
using MutantChoice = std::function<bool(std::size_t)>;

/// The wanted mutants of the scenario, which has one for each key with every kind of damage, in
/// some variants.
[[nodiscard]] std::vector<Mutant> mutants_of(const Node& root, const MutantChoice& is_wanted);

/// The tree as YAML, every key on a line of its own.
[[nodiscard]] std::string written(const Node& root);

}  // namespace napkin::components
