#include "sim/base/parallel.h"

#include <algorithm>
#include <exception>
#include <mutex>
#include <optional>

#include "sim/base/assert.h"
#include "sim/base/crew.h"

namespace napkin {

namespace {

/// The state that the threads share.
class Queue {
 public:
  Queue(std::size_t count, const std::function<bool(std::size_t)>& go_on)
      : count_(count), go_on_(go_on), failed_(count) {}

  std::optional<std::size_t> take() {
    const std::lock_guard lock(mutex_);
    if (failure_ || next_ == count_ || (go_on_ && !go_on_(next_))) {
      count_ = next_;
      return std::nullopt;
    }
    return next_++;
  }

  /// Lower jobs have begun before, so the lowest one that throws is always the same.
  void fail(std::size_t job, std::exception_ptr failure) {
    const std::lock_guard lock(mutex_);
    if (job < failed_ || !failure_) {
      failed_ = job;
      failure_ = std::move(failure);
    }
  }

  void rethrow() const {
    if (failure_) {
      std::rethrow_exception(failure_);
    }
  }

 private:
  std::size_t count_;
  const std::function<bool(std::size_t)>& go_on_;
  std::mutex mutex_;
  std::size_t next_ = 0;
  std::size_t failed_;
  std::exception_ptr failure_;
};

}  // namespace

void run_in_parallel(std::size_t count,
                     int threads,
                     const std::function<void(std::size_t)>& run,
                     const std::function<bool(std::size_t)>& go_on) {
  NAPKIN_ASSERT(threads >= 1);
  Queue queue(count, go_on);
  Crew(std::clamp<std::size_t>(count, 1, static_cast<std::size_t>(threads))).run([&](std::size_t) {
    std::optional<std::size_t> job;
    try {
      while ((job = queue.take())) {
        run(*job);
      }
    } catch (...) {
      queue.fail(job.value_or(count), std::current_exception());
    }
  });
  queue.rethrow();
}

}  // namespace napkin
