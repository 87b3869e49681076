// A request that replies before it has written its data can lose this data. The store has never
// accepted such a write, so its own count of losses lacks it.
#pragma once

#include <cstdint>
#include <vector>

#include "models/common/steps/step_program.h"
#include "sim/component/directory.h"
#include "sim/component/resource.h"

namespace napkin::components {

/// Gives each action its `StepAction::Callees`.
void mark_callees(StepProgram& program);

/// The writes that the requests of one operation on one host have owed, and never made.
class OwedWrites final : public HostResource {
 public:
  /// Null if the steps cannot owe a write. The host keeps the result.
  [[nodiscard]] static OwedWrites* add_to(Host& host,
                                          const StepProgram& program,
                                          const Directory& directory);

  /// A store or a queue that the calls with this bit reach, directly or not.
  struct Destination {
    std::uint64_t bit = 0;
    CallTarget store;
    const Component* one_way_to = nullptr;  ///< the receiver, if the step waits for no reply
  };

  OwedWrites(Host& host, std::vector<Destination> destinations);

  /// True if one of these calls writes to a store or a queue.
  [[nodiscard]] bool has_write(std::uint64_t calls) const;

  /// A request has ended without these calls.
  void count(std::uint64_t calls);
  void restart_statistics();

  [[nodiscard]] ResourceState state(Time /*now*/) const override { return {}; }

  [[nodiscard]] bool is_limit() const override { return false; }

  void report_notices(Notices& notices) const override;

 private:
  struct Loss {
    std::uint64_t calls = 0;
    Time since{0};  // on the kernel's clock
    std::int64_t requests = 0;
  };

  Host& host_;
  std::vector<Destination> destinations_;
  std::vector<Loss> losses_;
};

/// The calls that one request owes since its successful reply. Those that are left at its end, or
/// when it dies with its server, are lost.
class WriteDebt {
 public:
  explicit WriteDebt(OwedWrites* book) : book_(book) {}

  ~WriteDebt() {
    if ((ahead_ | open_) != 0) [[unlikely]] {
      book_->count(ahead_ | open_);
    }
  }

  WriteDebt(const WriteDebt&) = delete;
  WriteDebt& operator=(const WriteDebt&) = delete;

  /// False if the steps cannot owe a write.
  [[nodiscard]] bool begin(const StepAction& respond) {
    ahead_ = book_ != nullptr ? respond.callees.later : 0;
    return book_ != nullptr;
  }

  void send(const StepAction& call) { open_ |= call.callees.own; }

  /// A write after a failure takes the place of the one that has failed.
  void confirm(const StepAction& call) {
    const StepAction::Callees& callees = call.callees;
    const bool replaces = callees.replaced != 0 && book_->has_write(callees.own);
    const std::uint64_t done = callees.own | (replaces ? callees.replaced : 0);
    open_ &= ~done;
    ahead_ &= ~done | callees.later;
  }

  /// The block has skipped the rest of its steps.
  void fail(const StepAction& block) { open_ |= ahead_ & block.callees.inner; }

  /// The step has ended, so the ways that it has not taken owe nothing.
  void pass(const StepAction& action) { ahead_ &= ~action.callees.inner | action.callees.later; }

  /// The request has ended with an answer. It owes no more, unless it has returned after a failure.
  void end(bool has_returned) { ahead_ = has_returned && open_ != 0 ? ahead_ : 0; }

 private:
  OwedWrites* book_;
  std::uint64_t ahead_ = 0;  // the calls that may still come
  std::uint64_t open_ = 0;   // those that have begun, or were skipped, and have no answer
};

}  // namespace napkin::components
