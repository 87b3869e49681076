#pragma once

#include <cstdint>
#include <set>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "sim/stats/decision.h"

namespace napkin {

class Target;

/// The decisions of the components in one region, and the paths of their models that the run has
/// taken. Its memory is bounded.
class DecisionLog {
 public:
  /// Counts a decision with an equal recent one, unless another decision about the same instance
  /// came between them.
  void add(ComponentDecision decision);

  [[nodiscard]] const std::vector<ComponentDecision>& decisions() const { return decisions_; }

  /// Decisions that came after the log was full.
  [[nodiscard]] std::int64_t left_out() const { return left_out_; }

  /// `path` is a literal, see model_path.h.
  void add_path(const Target* component, std::string_view path) { paths_[component].insert(path); }

  [[nodiscard]] bool has_path(const Target* component, std::string_view path) const {
    const auto found = paths_.find(component);
    return found != paths_.end() && found->second.contains(path);
  }

 private:
  std::unordered_map<const Target*, std::set<std::string_view>> paths_;  // never iterated
  std::vector<ComponentDecision> decisions_;
  std::int64_t left_out_ = 0;
};

}  // namespace napkin
