#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <memory>

#include "sim/kernel/task.h"
#include "sim/station/signal.h"

namespace napkin {

/// A Signal for processes that each wait for their own position in a log. A plain one would resume
/// all of them at each step, so the events would grow with the square of the load.
class ProgressSignal {
 public:
  /// Awaitable: until a notice reaches `position`, or until `deadline`.
  [[nodiscard]] Task<void> wait(TaskGroup& group,
                                std::uint64_t position,
                                Time deadline = kTimeMax) {
    const std::shared_ptr<Signal> own =
        waiting_.try_emplace(position, std::make_shared<Signal>()).first->second;
    co_await own->wait(group, deadline);
  }

  /// Resumes the processes in the order of their positions.
  void notify_up_to(std::uint64_t position) {
    while (!waiting_.empty() && waiting_.begin()->first <= position) {
      waiting_.extract(waiting_.begin()).mapped()->notify();
    }
  }

  void notify_all() { notify_up_to(std::numeric_limits<std::uint64_t>::max()); }

 private:
  std::map<std::uint64_t, std::shared_ptr<Signal>> waiting_;
};

}  // namespace napkin
