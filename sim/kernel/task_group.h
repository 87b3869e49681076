#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint64_t
#include <vector>   // vector

#include "sim/kernel/kernel.h"
#include "sim/kernel/task.h"

namespace napkin {

/// The processes of one host, which are paused and killed together.
///
/// The group owns their frames. Killing destroys the frames, newest first; destructors release
/// everything that the processes held or waited for. Pausing stops all processes: events that are
/// due meanwhile run after the pause, in their original order.
///
/// The group keeps the addresses of its processes in an array. A linked list through the frames
/// would touch the memory of two other processes whenever one ends. Free places are reused first,
/// so the array stays short and in the cache. Processes are sorted by age only when they are
/// killed.
class TaskGroup {
 public:
  /// `kernel` must outlive the group.
  explicit TaskGroup(Kernel& kernel) : kernel_(kernel) {}

  ~TaskGroup() { kill_all(); }

  TaskGroup(const TaskGroup&) = delete;
  TaskGroup& operator=(const TaskGroup&) = delete;

  [[nodiscard]] Kernel& kernel() const { return kernel_; }

  [[nodiscard]] std::size_t size() const { return count_; }

  /// Starts `task` as a process and runs it until it first waits. Call it only from the run() of an
  /// event. Inside a process the stack would grow, so use `spawn` there. In a paused group the
  /// process begins after the pause.
  void start(Task<void> task);

  /// The same; `observer` gets the result and must outlive the process. Requires: the group is not
  /// paused.
  template <typename T>
  void start(Task<T> task, TaskObserver<T>& observer);

  /// Starts `task` as a process with an event at the current time.
  void spawn(Task<void> task);

  /// Destroys all processes, the newest first. Do not call it from one of them.
  void kill_all();

  [[nodiscard]] bool paused() const { return paused_; }

  /// Prefetches the memory that the start of the next process will write.
  void prefetch_place() const {
    if (first_free_ != kNowhere) {
      __builtin_prefetch(&row_[first_free_]);
    }
  }

  void pause() { paused_ = true; }

  void resume();

  /// Keeps `event`, which was due during a pause, until resume(). Check paused() before you resume
  /// a process.
  void hold(Event& event) { held_.push_back(&event); }

  /// Forgets a held event that is being destroyed.
  void forget(Event& event);

 private:
  template <typename T>
  friend class Task;
  class Beginning;

  [[nodiscard]] static Task<void> start_later(TaskGroup& group, Task<void> task);

  template <typename T>
  PromiseBase& adopt(Task<T>& task);
  void add(PromiseBase& promise);
  void unlink(PromiseBase& promise);

  struct Place {
    PromiseBase* promise;  // null: free
    std::uint64_t number;  // of the process, in order of age; of a free place: the next free one
  };

  static constexpr std::uint64_t kNowhere = ~std::uint64_t{0};

  // Each request uses the first members. Those up to the number of processes share one cache line.
  Kernel& kernel_;
  bool killing_ = false;
  bool paused_ = false;
  std::vector<Place> row_;
  std::uint64_t first_free_ = kNowhere;
  std::uint64_t started_ = 0;  // processes so far
  std::size_t count_ = 0;
  std::vector<Event*> held_;
};

template <typename T>
PromiseBase& TaskGroup::adopt(Task<T>& task) {
  NAPKIN_ASSERT(!killing_);
  PromiseBase& promise = task.handle_.promise();
  NAPKIN_ASSERT(promise.group_ == nullptr);
  task.handle_ = nullptr;
  promise.group_ = this;
  add(promise);
  return promise;
}

inline void TaskGroup::add(PromiseBase& promise) {
  if (first_free_ == kNowhere) {
    first_free_ = row_.size();
    row_.push_back({nullptr, kNowhere});
  }
  promise.place_ = first_free_;
  Place& place = row_[first_free_];
  first_free_ = place.number;
  place = {&promise, started_++};
  ++count_;
}

inline void TaskGroup::unlink(PromiseBase& promise) {
  // Write-only, so a cache miss does not stall.
  row_[promise.place_] = {nullptr, first_free_};
  first_free_ = promise.place_;
  --count_;
}

template <typename T>
void TaskGroup::start(Task<T> task, TaskObserver<T>& observer) {
  NAPKIN_ASSERT(!paused_);
  const typename Task<T>::Handle handle = task.handle_;
  adopt(task).observer_ = &observer;
  handle.resume();
}

template <typename T>
void Task<T>::promise_type::finish_root() noexcept {
  auto* const observer = static_cast<TaskObserver<T>*>(this->observer_);
  TaskGroup& group = *this->group_;
  std::exception_ptr failure = std::move(this->exception_);
  std::optional<T> result = std::move(result_);
  group.unlink(*this);
  Handle::from_promise(*this).destroy();
  if (failure) {
    group.kernel().fail(std::move(failure));
  } else if (observer != nullptr) {
    observer->task_finished(std::move(*result));
  }
}

template <typename T>
void Task<T>::promise_type::kill_root() noexcept {
  auto* const observer = static_cast<TaskObserver<T>*>(this->observer_);
  Handle::from_promise(*this).destroy();
  if (observer != nullptr) {
    observer->task_killed();
  }
}

}  // namespace napkin
