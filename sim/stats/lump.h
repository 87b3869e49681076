// A lump is a rare event that harms many requests at once: a long pause, a huge fan-out, a breaker
// that opens by chance. A run that is shorter than the time between two of them says nothing about
// their harm, so arithmetic bounds it, see sim/model/lumps.
#pragma once

#include <string>
#include <vector>

#include "sim/kernel/time.h"

namespace napkin {

struct Lump {
  std::string subject{};  ///< a component
  std::string clause{};   ///< for users: "api.gc makes a long pause"
  double per_second = 0;
  /// One of them harms as many requests as arrive in this time.
  double harm_seconds = 0;
  double delay_seconds = 0;  ///< the most by which it delays a request
  double piled_up = 0;       ///< the most requests or messages that then wait
  bool may_fail = false;     ///< the requests that it harms
  bool is_regular = false;   ///< a timer starts it
  /// The rate is only an upper bound. So a high one does not prove that a stretch has any.
  bool may_be_rarer = false;
  std::vector<std::string> spared{};  ///< the operations of users that it cannot harm

  friend bool operator==(const Lump&, const Lump&) = default;
};

/// The lumps of a skipped time that its stretch was too short to show.
struct UnseenLumps {
  Time since{0};
  Time until{0};
  double load = 0;      ///< requests per second
  double rate_max = 0;  ///< The stretch would have shown a lump that comes more often a second.
  std::vector<Lump> lumps{};

  friend bool operator==(const UnseenLumps&, const UnseenLumps&) = default;
};

/// The lump that keeps a run with jumps from passing an objective.
struct DecidingLump {
  std::string clause{};
  Duration stretch{0};  ///< A stretch of this length would show it; kNever if none does.

  friend bool operator==(const DecidingLump&, const DecidingLump&) = default;
};

}  // namespace napkin
