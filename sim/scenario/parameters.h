#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/schema/value_reader.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/loader.h"
#include "sim/yaml/node.h"

namespace napkin {

/// The size of a tree: all of its nodes, and the length of its longest path.
struct Extent {
  std::size_t nodes = 1;
  std::size_t depth = 1;
};

[[nodiscard]] Extent extent_of(const Node& node);

/// The `params:` of a scenario, which a sweep may vary. Replaces names in braces by their values:
///
///     params: {peak: 5, cost: {p50: 2ms, p99: 20ms}}
///     rate:     "{peak * 100/s}"     an expression, see formula.h
///     hit_cost: "{cost}"             a value alone may stand for a whole map or list
///     about:    "{peak} times {{"    within a text; {{ stands for a brace
///
/// A parameter may use other parameters; a cycle is a mistake. Inserted values count towards the
/// limits of a file, so parameters cannot make a scenario too large.
class Parameters final {
 public:
  /// `params` is a map or absent. `names` (or null) resolves names that are not parameters.
  /// `diagnostics` and `names` must outlive this object.
  Parameters(Node params,
             Diagnostics& diagnostics,
             const QuantityNames* names = nullptr,
             const LoadLimits& limits = {});

  /// The tree with all parameters replaced. Reports mistakes and leaves the affected scalars
  /// unchanged.
  [[nodiscard]] Node substitute(const Node& node);

  /// The value of a parameter, with other parameters replaced; absent if it does not exist.
  [[nodiscard]] Node find(std::string_view name);

  /// True if an expression has used this parameter so far.
  [[nodiscard]] bool is_used(std::string_view name) const;

  /// Adds names that later expressions can use.
  void set_names(const QuantityNames* names) { names_ = names; }

 private:
  enum class State : std::uint8_t { kOpen, kResolving, kDone };

  struct Parameter {
    Node node;
    State state = State::kOpen;
    std::size_t size = 0;  // nodes, once resolved
    std::size_t depth = 0;
    bool is_used = false;
  };

  [[nodiscard]] Node substitute_scalar(const Node& node);
  [[nodiscard]] Node whole_value(const Node& node, std::string_view expression);
  [[nodiscard]] std::optional<std::string> text_of(const Node& node, std::string_view expression);
  [[nodiscard]] std::optional<Quantity> quantity_of(std::string_view name);
  [[nodiscard]] bool admit(const Node& node, const Parameter& parameter);
  const Parameter* resolve(std::string_view name);
  void report_unknown(const Node& node, const std::string& message, const std::string& name);

  Diagnostics& diagnostics_;
  const QuantityNames* names_;
  LoadLimits limits_;
  std::map<std::string, Parameter, std::less<>> parameters_;
  std::size_t nodes_ = 0;    // inserted so far
  std::size_t depth_ = 0;    // depth of the current position
  std::size_t nesting_ = 0;  // parameters being resolved
};

}  // namespace napkin
