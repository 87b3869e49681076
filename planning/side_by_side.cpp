// Independent trials on several threads.

#include <atomic>
#include <exception>

#include "planning/trials.h"
#include "sim/base/parallel.h"

namespace napkin::planning {

void Trials::run_side_by_side(std::size_t count,
                              const std::function<bool(Trials&, std::size_t)>& job) {
  struct Branch {
    Trials trials;
    bool goes_on = false;
    std::exception_ptr error{};
  };

  std::vector<Branch> branches(count, Branch{branch()});
  std::atomic<bool> is_decided = false;
  const auto run_one = [&](std::size_t index) {
    Branch& own = branches[index];
    try {
      own.goes_on = job(own.trials, index);
    } catch (...) {
      own.error = std::current_exception();
    }
    if (!own.goes_on) {
      is_decided = true;
    }
  };
  run_in_parallel(count, runner_.threads, run_one, [&](std::size_t) { return !is_decided; });
  for (const Branch& one : branches) {
    add_runs(one.trials.effort_, one.trials.highest_load_);
    notices_.merge(one.trials.notices_);
    if (one.error) {
      std::rethrow_exception(one.error);
    }
    if (!one.goes_on) {
      return;
    }
  }
}

}  // namespace napkin::planning
