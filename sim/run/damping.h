// Damping of an autoscaler: stabilisation windows and limits on steps, as in the field `behavior`
// of the Horizontal Pod Autoscaler of Kubernetes.
#pragma once

#include <algorithm>
#include <cmath>
#include <deque>
#include <optional>

#include "sim/spec/scaling_rules.h"

namespace napkin {

/// Damps the changes of a size in one direction.
class Damping {
 public:
  enum class Way : bool { kDown, kUp };

  /// The size at the start counts as the first recommendation. Without rules, nothing is damped.
  Damping(Way way, const std::optional<StepRules>& rules, double size)
      : sign_(way == Way::kUp ? 1 : -1),
        rules_(rules.value_or(StepRules{})),
        recommendations_{{Time{0}, size}} {}

  /// Records a recommendation, and returns the size to which `size` may change now. The result is
  /// `size` for a recommendation in the other direction.
  [[nodiscard]] double allow(Time now, double size, double wanted) {
    forget(recommendations_, now - rules_.window);
    while (!recommendations_.empty() && sign_ * recommendations_.back().value >= sign_ * wanted) {
      recommendations_.pop_back();
    }
    recommendations_.push_back({now, wanted});
    const double step = sign_ * (recommendations_.front().value - size);
    return size + sign_ * std::max(std::min(step, step_max(now, size)), 0.0);
  }

  /// Records a change in either direction.
  void changed(Time now, double by) {
    forget(changes_, now - rules_.per);
    changes_.push_back({now, by});
  }

 private:
  struct Entry {
    Time time;
    double value = 0;
  };

  static void forget(std::deque<Entry>& entries, Time until) {
    while (!entries.empty() && entries.front().time <= until) {
      entries.pop_front();
    }
  }

  [[nodiscard]] double step_max(Time now, double size) {
    if (!rules_.instances && !rules_.share) {
      return HUGE_VAL;
    }
    forget(changes_, now - rules_.per);
    double changed = 0;
    for (const Entry& change : changes_) {
      changed += change.value;
    }
    const double by_share = std::ceil((size - changed) * rules_.share.value_or(0) - 1e-9);
    const double step =
        std::max(by_share, static_cast<double>(rules_.instances.value_or(0))) - sign_ * changed;
    return std::max(step, static_cast<double>(rules_.up_to.value_or(0)) - size);
  }

  double sign_;
  StepRules rules_;
  std::deque<Entry> recommendations_;  // within the window; the most cautious one is the first
  std::deque<Entry> changes_;          // within the period
};

}  // namespace napkin
