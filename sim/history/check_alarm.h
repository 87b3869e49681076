#pragma once

#include <atomic>

namespace napkin {

/// While this object exists, the checks of histories on its thread give up as soon as another
/// thread sets the alarm. A check runs within one reading of a measure, where the guard of the run
/// cannot stop it.
class CheckAlarm {
 public:
  /// `alarm` must outlive this object.
  explicit CheckAlarm(const std::atomic<bool>& alarm) : alarm_(alarm), outer_(of_thread()) {
    of_thread() = this;
  }

  ~CheckAlarm() { of_thread() = outer_; }

  CheckAlarm(const CheckAlarm&) = delete;
  CheckAlarm& operator=(const CheckAlarm&) = delete;

  /// Called by a check before each step. True if the check must give up.
  [[nodiscard]] static bool stops_check() {
    CheckAlarm* const current = of_thread();
    if (current == nullptr || !current->alarm_.load(std::memory_order_relaxed)) {
      return false;
    }
    current->has_stopped_ = true;
    return true;
  }

  /// True if a check has given up. The result of the run is then incomplete.
  [[nodiscard]] bool has_stopped_a_check() const { return has_stopped_; }

 private:
  static CheckAlarm*& of_thread() {
    thread_local constinit CheckAlarm* current = nullptr;
    return current;
  }

  const std::atomic<bool>& alarm_;
  CheckAlarm* outer_;
  bool has_stopped_ = false;
};

}  // namespace napkin
