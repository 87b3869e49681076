// Trials that kill a server during a copy, and watch whether the move goes on.
#pragma once

#include <cstdint>
#include <string>

#include "planning/moves/move_runs.h"

namespace napkin::planning {

struct MoveLoss {
  enum class Course : std::uint8_t {
    kGoesOn,       ///< without the server
    kNeedsServer,  ///< only after its return
    kStuck,
  };

  std::string server{};
  Course course = Course::kStuck;
  bool has_standby = false;   ///< an operator could promote a replica
  bool starts_again = false;  ///< a stream has lost its progress
  Duration pause{0};          ///< of the move if it goes on; else the time that was watched
  double failed = 0;          ///< requests in that time, beyond the usual ones
  double failing = 0;         ///< their share at the end of that time
  std::uint64_t events = 0;
};

/// The server dies at this time, and stays dead. If the move waits, a second run brings it back.
[[nodiscard]] MoveLoss lose_during_move(const MoveRuns& runs, const std::string& server, Time at);

}  // namespace napkin::planning
