#pragma once

#include <cstdint>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>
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

  [[nodiscard]] const std::vector<ComponentDecision>& decisions() const { return all_.decisions; }

  /// Decisions that came after the log was full.
  [[nodiscard]] std::int64_t left_out() const { return all_.left_out; }

  struct Entries {
    std::vector<ComponentDecision> decisions;
    std::int64_t left_out = 0;

    void add(ComponentDecision decision);
  };

  /// Those since the last call. They have a bound of their own, so a full log does not hide them.
  [[nodiscard]] Entries take_news() { return std::exchange(news_, {}); }

  /// `path` is a literal, see model_path.h.
  void add_path(const Target* component, std::string_view path) { paths_[component].insert(path); }

  [[nodiscard]] bool has_path(const Target* component, std::string_view path) const {
    const auto found = paths_.find(component);
    return found != paths_.end() && found->second.contains(path);
  }

 private:
  std::unordered_map<const Target*, std::set<std::string_view>> paths_;  // never iterated
  Entries all_;
  Entries news_;
};

}  // namespace napkin
