// A run has two clocks. The event clock belongs to the kernel and the models, and never jumps,
// because a jump would expire every lease at once. The calendar is the time that users write and
// read. It may jump while the system is stationary, and the stretch before the jump then stands for
// the skipped time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/kernel/time.h"
#include "sim/stats/lump.h"

namespace napkin {

struct Jump {
  Time at{0};           ///< The first instant after the jump, on the event clock.
  Duration stretch{0};  ///< The simulated time before `at` that stands for the skipped time.
  Time since{0};        ///< The first skipped instant, on the calendar.
  Duration skipped{0};
  double load = 1;  ///< The mean load of the skipped time, relative to that of the stretch.

  [[nodiscard]] Time until() const { return since + skipped; }

  /// The number of stretches that fit into the skipped time.
  [[nodiscard]] double times() const { return to_seconds(skipped) / to_seconds(stretch); }

  /// The number of skipped requests for each request of the stretch.
  [[nodiscard]] double work() const { return times() * load; }
};

/// Converts between the two clocks. A date is a time on the calendar.
class Calendar {
 public:
  /// Requires: the jump begins at the present date.
  void add(const Jump& jump);

  [[nodiscard]] const std::vector<Jump>& jumps() const { return jumps_; }

  /// The lead of the calendar over the event clock.
  [[nodiscard]] Duration skipped() const { return skipped_; }

  /// The date of an instant. For a future instant, it holds until the next jump.
  [[nodiscard]] Time date_of(Time instant) const;

  /// The instant of a date, likewise. A skipped date has the first instant after its jump, and
  /// kTimeMax stays as it is.
  [[nodiscard]] Time instant_of(Time date) const;

 private:
  std::vector<Jump> jumps_;
  Duration skipped_{0};
};

/// A span of the calendar whose figures are estimates.
struct SkippedSpan {
  Time since{0};
  Time until{0};
  double weight = 1;  ///< The number of requests for which one simulated request stands.

  friend bool operator==(const SkippedSpan&, const SkippedSpan&) = default;
};

/// What the replications of a result have skipped.
struct Skipping {
  /// The spans that any of them has skipped, in order and without overlaps.
  std::vector<SkippedSpan> spans{};
  Duration skipped{0};  ///< The mean of the replications.
  /// The most frequent reason why a run that was allowed to jump did not, as a clause.
  std::string refusal{};
  std::uint64_t pilot_events = 0;     ///< They are not among the events of the result.
  std::string remedy{};               ///< What the user can do about the refusal, as a clause.
  std::vector<UnseenLumps> unseen{};  ///< Those of the first replication that has jumped.
  std::optional<DecidingLump> deciding{};

  /// Adds another replication to the `runs` so far.
  void merge(const Skipping& other, std::int64_t runs);

  /// The largest weight of the spans that overlap this time; 1 if all of it was simulated.
  [[nodiscard]] double weight_in(Time since, Time until) const;

  friend bool operator==(const Skipping&, const Skipping&) = default;
};

}  // namespace napkin
