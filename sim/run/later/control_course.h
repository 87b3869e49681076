// A controller may wait for minutes before it removes the instances on which a run has relied.
#pragma once

#include <algorithm>
#include <cmath>
#include <optional>

#include "sim/spec/control.h"
#include "sim/spec/scaling_rules.h"
#include "sim/stats/fullness.h"
#include "sim/stats/slow_process.h"

namespace napkin {

/// Follows the decisions of one controller, and declares its next change as a slow process.
class ControlCourse {
 public:
  /// `control` must outlive it. `down` are its rules for removing instances.
  ControlCourse(const Control& control, const std::optional<StepRules>& down)
      : control_(control),
        hold_(std::max({down ? down->window : 0s, down ? down->per : 0s, control.cool_down})) {}

  /// The controller has read its measure, and would like to have the size `wanted`.
  void recommended(Time now, double measured, double size, double wanted) {
    has_decided_ = true;
    if (wanted >= size) {
      content_at_ = now;
      return;
    }
    wants_less_ = true;
    use_with_less_ = control_.measure.function == "utilisation" ? measured * size / wanted : 1;
  }

  /// A change takes effect at this time.
  void changed(Time when, double by) {
    reversals_ += by * last_step_ < 0 ? 1 : 0;
    last_step_ = by;
    changed_at_ = when;
    wants_less_ = false;
  }

  /// `due` is the time of the next decision; kTimeMax if the controller has ended.
  void report_slow_processes(double size, Time due, SlowProcesses& processes) const {
    if (reversals_ >= kReversalsOfCycle) {
      return;
    }
    SlowProcess next{.type = PhaseType::kScaling,
                     .subject = control_.name,
                     .next_phase = changed_at_,
                     .is_likely_harmless = true,
                     .is_open_ended = true,
                     .detail = control_.component.text() + "." + control_.setting};
    const double left = control_.add.value_or(0) > 0 ? control_.to - size : control_.from - size;
    if (due != kTimeMax && control_.add && left * *control_.add > 0) {
      const double steps = std::ceil(left / *control_.add) - 1;
      next.next_phase = time_after(due, steps * to_seconds(control_.every));
      next.is_likely_harmless = control_.is_size && left > 0;
      next.is_open_ended = false;
    } else if (due != kTimeMax && !has_decided_) {
      next.next_phase = due;
    } else if (is_held_back(processes.now())) {
      next.next_phase = std::max(add_saturating(std::max(content_at_, changed_at_), hold_), due);
      next.is_likely_harmless = use_with_less_ <= kAdvisedUse;
      next.is_open_ended = false;
    }
    processes.add(next);
  }

 private:
  /// After so many changes of direction, the run has seen the controller's ups and downs.
  static constexpr int kReversalsOfCycle = 3;

  /// Noise makes some recommendations too low. So a size that has outlasted the window is in doubt
  /// only after a row of them.
  [[nodiscard]] bool is_held_back(Time now) const {
    return wants_less_ && (now - changed_at_ <= hold_ || now - content_at_ >= hold_ / 2) &&
           hold_ > 0s;
  }

  const Control& control_;
  Duration hold_;  // the time for which it keeps a size that has become too large
  bool has_decided_ = false;
  bool wants_less_ = false;   // at some decision since the last change
  double use_with_less_ = 0;  // the utilisation at that size; 1 if it watches another measure
  Time content_at_{0};        // the last decision that wanted no smaller size
  Time changed_at_{0};
  double last_step_ = 0;
  int reversals_ = 0;
};

}  // namespace napkin
