#include "sim/station/pool.h"

#include <algorithm>

namespace napkin {

void Lease::release() {
  if (pool_ != nullptr) {
    std::exchange(pool_, nullptr)->take_back(amount_);
  }
}

Pool::Pool(Kernel& kernel, std::string name, const Options& options)
    : kernel_(kernel), name_(std::move(name)), options_(options), open_(options.minimum) {
  NAPKIN_ASSERT(options_.maximum >= 1);
  NAPKIN_ASSERT(options_.minimum >= 0 && options_.minimum <= options_.maximum);
  NAPKIN_ASSERT(options_.open_cost >= Duration::zero());
}

void Pool::CheckOut::await_suspend(std::coroutine_handle<> waiting) {
  waiting_ = waiting;
  ++pool_.counts_.asked;
  if (pool_.has_room(amount_)) {
    pool_.grant(*this, /*from_line=*/false);
    return;
  }
  pool_.line_up(*this);
  if (timeout_ != kForever) {
    timer_ = pool_.kernel_.arm(add_checked(pool_.kernel_.now(), timeout_), *this);
  }
}

void Pool::CheckOut::run() {
  if (in_line_) {
    ++pool_.counts_.timed_out;
    pool_.step_out(*this);
    pool_.serve_line();
  }
  opening_ = false;
  held_ = group_ != nullptr && group_->paused();
  if (held_) {
    group_->hold(*this);
  } else {
    waiting_.resume();
  }
}

Pool::CheckOut::~CheckOut() {
  if (in_line_) {
    ++pool_.counts_.withdrawn;
    pool_.kernel_.disarm(timer_);
    pool_.step_out(*this);
    pool_.serve_line();
  }
  pool_.kernel_.cancel(*this);
  if (held_) {
    group_->forget(*this);
  }
  if (granted_) {
    // The requester ended before it used the item. An item that was not open yet is lost.
    pool_.open_ -= opening_ ? 1 : 0;
    pool_.take_back(amount_);
  }
}

/// Gives an item to the requester. An event resumes it, after the opening time if the item must be
/// opened first.
void Pool::grant(CheckOut& asker, bool from_line) {
  if (from_line) {
    kernel_.disarm(asker.timer_);
    step_out(asker);
  }
  Duration cost{0};
  hand_out(asker.amount_);
  if (in_use() > open_) {
    ++open_;
    ++counts_.opened;
    cost = options_.open_cost;
    asker.opening_ = true;
  }
  asker.granted_ = true;
  kernel_.schedule_in(cost, asker);
}

Lease Pool::try_check_out(std::int64_t amount) {
  ++counts_.asked;
  if (!has_room(amount)) {
    ++counts_.timed_out;
    return {};
  }
  hand_out(amount);
  return Lease(*this, amount);
}

void Pool::resize(std::int64_t size) {
  NAPKIN_ASSERT(options_.minimum == options_.maximum && size >= 1);
  options_.minimum = size;
  options_.maximum = size;
  open_ = std::max(size, in_use());
  serve_line();
}

void Pool::hand_out(std::int64_t amount) {
  ++counts_.granted;
  holders_.add(amount);
  use_.set(kernel_.now(), in_use());
}

void Pool::serve_line() {
  while (first_ != nullptr && holders_.admit(first_->amount_, options_.maximum)) {
    grant(*first_, /*from_line=*/true);
  }
}

void Pool::take_back(std::int64_t amount) {
  holders_.add(amount, -1);
  use_.set(kernel_.now(), in_use());
  if (first_ != nullptr) {
    serve_line();
  } else if (open_ > options_.minimum) {
    --open_;
  }
}

void Pool::line_up(CheckOut& asker) {
  asker.in_line_ = true;
  asker.previous_ = last_;
  (last_ == nullptr ? first_ : last_->next_) = &asker;
  last_ = &asker;
  line_.set(kernel_.now(), ++waiting_);
}

void Pool::step_out(CheckOut& asker) {
  asker.in_line_ = false;
  (asker.previous_ == nullptr ? first_ : asker.previous_->next_) = asker.next_;
  (asker.next_ == nullptr ? last_ : asker.next_->previous_) = asker.previous_;
  line_.set(kernel_.now(), --waiting_);
}

}  // namespace napkin
