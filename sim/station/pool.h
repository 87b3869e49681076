#pragma once

#include <coroutine>  // coroutine_handle
#include <cstdint>    // int64_t
#include <string>     // string
#include <utility>    // exchange

#include "sim/kernel/task_group.h"
#include "sim/stats/time_average.h"

namespace napkin {

class Pool;

/// An item from a Pool. The destructor returns it.
class Lease {
 public:
  Lease() = default;

  explicit Lease(Pool& pool, std::int64_t amount = 1) : pool_(&pool), amount_(amount) {}

  Lease(Lease&& other) noexcept
      : pool_(std::exchange(other.pool_, nullptr)), amount_(other.amount_) {}

  Lease& operator=(Lease&& other) noexcept {
    std::swap(pool_, other.pool_);
    std::swap(amount_, other.amount_);
    return *this;
  }

  ~Lease() { release(); }

  /// False after a timeout: then there is no item to return.
  [[nodiscard]] bool held() const { return pool_ != nullptr; }

  void release();

 private:
  Pool* pool_ = nullptr;
  std::int64_t amount_ = 1;
};

/// A limited number of items that processes check out and return: database connections, permits, a
/// lock.
///
///     Lease connection = co_await pool.check_out(50ms);
///     if (!connection.held()) co_return Reply::failed(Status::kTimeout);
///
/// First come, first served. Items between `minimum` and `maximum` are opened on demand and closed
/// when no process waits for them. The process that needs a new item waits until it is open.
///
/// If `minimum` equals `maximum`, a process may also take several items, or share the whole pool.
class Pool {
 public:
  /// The amount of a reader: any number of them hold the pool together, while no item is in use.
  static constexpr std::int64_t kShared = 0;

  /// The holders of a pool, or some of them.
  struct Holders {
    std::int64_t items = 0;
    std::int64_t readers = 0;

    void add(std::int64_t amount, std::int64_t times = 1) {
      items += times * amount;
      readers += amount == kShared ? times : 0;
    }

    [[nodiscard]] bool admit(std::int64_t amount, std::int64_t maximum) const {
      return amount == kShared ? items == 0 : readers == 0 && items + amount <= maximum;
    }
  };

  struct Options {
    std::int64_t minimum = 0;  ///< kept open always, 0 <= minimum <= maximum
    std::int64_t maximum = 1;  ///< >= 1
    Duration open_cost{0};     ///< time to open one more
  };

  struct Counts {
    std::int64_t asked = 0;
    std::int64_t granted = 0;
    std::int64_t timed_out = 0;
    std::int64_t withdrawn = 0;  ///< destroyed while waiting
    std::int64_t opened = 0;
  };

  /// Awaitable: one check-out. Destroying it leaves the queue.
  class CheckOut final : public Event {
   public:
    CheckOut(Pool& pool, TaskGroup* group, Duration timeout, std::int64_t amount = 1)
        : pool_(pool), group_(group), timeout_(timeout), amount_(amount) {}

    ~CheckOut();

    bool await_ready() const noexcept { return false; }

    void await_suspend(std::coroutine_handle<> waiting);

    /// The lease; not held after a time-out.
    Lease await_resume() noexcept { return granted_ ? take() : Lease(); }

    void run() override;

    [[nodiscard]] std::string describe() const override { return "check-out from a pool"; }

   private:
    friend class Pool;

    Lease take() {
      granted_ = false;
      return Lease(pool_, amount_);
    }

    Pool& pool_;
    TaskGroup* group_;  // that of the process that waits; null: it is never paused
    Duration timeout_;
    std::int64_t amount_;
    std::coroutine_handle<> waiting_;
    TimerId timer_;
    CheckOut* previous_ = nullptr;
    CheckOut* next_ = nullptr;
    bool in_line_ = false;
    bool opening_ = false;  // its item is being opened
    bool held_ = false;     // done, while its process is paused
    bool granted_ = false;  // holds an item that await_resume has not yet passed on
  };

  static constexpr Duration kForever = Duration::max();

  /// `kernel` must outlive the pool; leases and check-outs must not.
  Pool(Kernel& kernel, std::string name, const Options& options);
  Pool(const Pool&) = delete;
  Pool& operator=(const Pool&) = delete;

  /// Awaitable: an item, or none after `timeout` of waiting.
  [[nodiscard]] CheckOut check_out(Duration timeout = kForever) {
    return CheckOut(*this, nullptr, timeout);
  }

  /// The same for a process of `group`, which does not continue while the group is paused.
  [[nodiscard]] CheckOut check_out(TaskGroup& group,
                                   Duration timeout = kForever,
                                   std::int64_t amount = 1) {
    return CheckOut(*this, &group, timeout, amount);
  }

  /// True if a check-out would not have to wait.
  [[nodiscard]] bool has_room(std::int64_t amount) const {
    return first_ == nullptr && holders_.admit(amount, options_.maximum);
  }

  /// A check-out that does not wait, and needs no event. Requires: `minimum` equals `maximum`.
  [[nodiscard]] Lease try_check_out(std::int64_t amount = 1);

  /// Those who hold an item keep it, also above a smaller size. Requires: `minimum` equals
  /// `maximum`, and `size` is at least 1.
  void resize(std::int64_t size);

  [[nodiscard]] std::int64_t in_use() const { return holders_.items; }

  [[nodiscard]] std::int64_t waiting() const { return waiting_; }

  [[nodiscard]] std::int64_t maximum() const { return options_.maximum; }

  /// Items in use and waiting processes over time, since the start of the run.
  [[nodiscard]] const TimeAverage& use() const { return use_; }

  [[nodiscard]] const TimeAverage& line() const { return line_; }

  [[nodiscard]] const Counts& counts() const { return counts_; }

  [[nodiscard]] const std::string& name() const { return name_; }

 private:
  friend class Lease;

  void grant(CheckOut& asker, bool from_line);
  void hand_out(std::int64_t amount);
  void take_back(std::int64_t amount);
  void serve_line();
  void line_up(CheckOut& asker);
  void step_out(CheckOut& asker);

  Kernel& kernel_;
  std::string name_;
  Options options_;
  CheckOut* first_ = nullptr;
  CheckOut* last_ = nullptr;
  std::int64_t open_ = 0;  // items that exist, in use or idle
  Holders holders_;
  std::int64_t waiting_ = 0;
  Counts counts_;
  TimeAverage use_;
  TimeAverage line_;
};

}  // namespace napkin
