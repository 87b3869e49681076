// What one pass through some steps asks of the system, also in the operations that they call.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

#include "sim/model/lumps/exposures.h"

namespace napkin {

/// The work in one component. Times are in seconds.
struct CoreDemand {
  double seconds = 0;
  double piece = 0;    ///< the longest mean of one
  double at_once = 1;  ///< the most pieces that it has there at a time
};

struct StepsDemand {
  std::map<std::size_t, CoreDemand> parts{};
  std::map<std::size_t, double> requests{};  ///< by part
  /// By part, the time that its workers need for the asynchronous messages.
  std::map<std::size_t, double> backlogs{};
  double narrowest = kUnlimited;  ///< the units of the smallest pool or limit on its way
  std::size_t limited = 0;        ///< the part whose requests wait for that one

  void add(std::size_t part, const CoreDemand& more);
  void narrow(double units, std::size_t part);
};

class StepsDemands {
 public:
  /// `system` must outlive it.
  explicit StepsDemands(const Exposures& system)
      : system_(system), known_(system.traffic().operations().size()) {}

  /// That of one request for the operation with this index. A call that closes a cycle counts as
  /// empty.
  [[nodiscard]] const StepsDemand& of(std::size_t index);

  /// `passes` is the number for which the pieces of `steps` are written. With 0, they count with
  /// their frequencies in the steady state.
  [[nodiscard]] StepsDemand of(const Traffic::Operation& operation,
                               const Profile::Burst& steps,
                               double passes);

 private:
  void add_calls(const Profile::Call& call,
                 const Traffic::Callee& callee,
                 double calls,
                 StepsDemand& sum);

  const Exposures& system_;
  std::vector<std::optional<StepsDemand>> known_;  // by operation
};

/// The units of the smallest limit that a request holds during a call. A partition counts as one.
[[nodiscard]] double narrowest_of(const Profile::Call& call, const Profile& callee);

/// The same for the blocks of an operation.
[[nodiscard]] double narrowest_of(const Traffic::Operation& operation);

}  // namespace napkin
