// How a component takes part in the jumps of the calendar, see sim/stats/calendar.h.
#pragma once

#include <algorithm>
#include <compare>
#include <functional>
#include <string>
#include <utility>

#include "sim/kernel/time.h"

namespace napkin {

/// Why time is simulated, in clauses for users.
struct Refusal {
  std::string reason{};  ///< It names the key, the objective or the part.
  std::string remedy{};  ///< What would let the run skip; empty if no change of the scenario does.

  friend auto operator<=>(const Refusal&, const Refusal&) = default;
};

/// Collects the conditions for a jump at the end of a stretch. See Refusal for their clauses.
class JumpLimit {
 public:
  /// The stretch has ended at the date `now`, and the jump could reach `until`.
  JumpLimit(Time now, Duration stretch, Time until) : now_(now), stretch_(stretch), until_(until) {}

  [[nodiscard]] Time now() const { return now_; }

  [[nodiscard]] Duration stretch() const { return stretch_; }

  /// This stretch stands for no other time.
  void refuse(std::string reason, std::string remedy = {}) {
    if (refusal_.reason.empty()) {
      refusal_ = {std::move(reason), std::move(remedy)};
    }
  }

  /// The jump ends at this date, or earlier.
  void end_at(Time date) { until_ = std::min(until_, date); }

  /// Only a stretch of this length can stand for other time.
  void need(Duration length, const std::string& reason, const std::string& remedy = {}) {
    if (length > needed_) {
      needed_ = length;
      shortage_ = {reason, remedy};
    }
  }

  /// The stretch and the jump have whole periods of the longest cycle.
  void need_period(Duration period, const std::string& reason, const std::string& remedy = {}) {
    period_ = std::max(period_, period);
    need(period, reason, remedy);
  }

  /// Empty if the calendar may jump.
  [[nodiscard]] const std::string& refusal() const { return whole_refusal().reason; }

  [[nodiscard]] const Refusal& whole_refusal() const {
    return refusal_.reason.empty() && needed_ > stretch_ ? shortage_ : refusal_;
  }

  /// Why a stretch must be as long as `needed`.
  [[nodiscard]] const Refusal& shortage() const { return shortage_; }

  [[nodiscard]] Time until() const { return until_; }

  [[nodiscard]] Duration needed() const { return needed_; }

  /// It is 0 without a cycle.
  [[nodiscard]] Duration period() const { return period_; }

 private:
  Time now_;
  Duration stretch_;
  Time until_;
  Duration needed_{0};
  Duration period_{0};
  Refusal refusal_;
  Refusal shortage_;
};

/// Something that the requests use up, and that goes on being used in skipped time.
struct Stock {
  const char* name = "";  ///< The stocks of a component with the same name are of the same sort.
  double used = 0;        ///< A counter, of which only the growth in a stretch matters.
  double left = 0;
  double refill = 0;  ///< The amount that comes back in each second, on average.
  bool refills_at_once = false;
  bool is_rest_of_change = false;  ///< An event of the timeline is under way until it is used up.
  /// Takes the use of a skipped time, and adds the refill of that time.
  std::function<void(double used, Duration skipped)> advance{};
};

/// The requests per second that a component sends on its own, by the date. The rate is linear
/// between its points and steps.
class LoadCourse {
 public:
  [[nodiscard]] virtual double rate_at(Time date) const = 0;

  /// Both return kTimeMax if there is none after this date.
  [[nodiscard]] virtual Time next_point_after(Time date) const = 0;
  [[nodiscard]] virtual Time next_step_after(Time date) const = 0;

 protected:
  ~LoadCourse() = default;
};

}  // namespace napkin
