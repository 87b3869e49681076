#include "sim/net/gather.h"

#include <algorithm>
#include <memory>
#include <new>
#include <utility>

#include "sim/net/traffic_book.h"

namespace napkin {

Gather::Gather(Host& caller, std::size_t calls_max) : caller_(caller), capacity_(calls_max) {
  NAPKIN_ASSERT(calls_max >= 1);
  parts_ = static_cast<Part*>(FramePool::allocate(capacity_ * sizeof(Part)));
}

Gather::~Gather() {
  drop_deadline();
  const Time now = caller_.kernel().now();
  const Time known_until = may_be_early_ ? kTimeMax - Duration{1} : now;
  for (std::size_t index = 0; index < size_; ++index) {
    Part& part = parts_[index];
    if (!part.ended && part.noted_for <= known_until) {
      close(part, Reply(part.reply), part.noted_for);
    } else if (!part.ended) {
      close(part, Reply::failed(has_timed_out_ ? Status::kTimeout : Status::kRejected), now);
    }
  }
  std::destroy_n(parts_, size_);
  FramePool::release(parts_, capacity_ * sizeof(Part));
}

std::size_t Gather::send(Endpoint& server, const Request& request) {
  return send(Packet::Destination{.server = &server}, request);
}

std::size_t Gather::send(Target& target, const Request& request, const Endpoint* avoid) {
  Packet::Destination to{.target = &target.client_for(caller_, request)};
  if (&to.target->entrance(caller_.region()) == &caller_.region()) {
    to.server = to.target->route(request, caller_, avoid);
  }
  return send(to, request);
}

std::size_t Gather::send(Packet::Destination to, const Request& request) {
  NAPKIN_ASSERT(size_ < capacity_);
  Region& region = caller_.region();
  Part& part = *new (&parts_[size_]) Part;
  part.gather = this;
  part.record.to = to;
  ++under_way_;
  const std::size_t index = size_++;
  if (to.server == nullptr && &to.target->entrance(region) == &region) {
    if (TrafficBook* const book = region.traffic()) {
      ++book->of(caller_.owner(), to.callee()).sent;
    }
    finish(part, Reply::failed(Status::kUnavailable), region.kernel().now());
    return index;
  }
  part.id = region.calls().open(part);
  Packet* const packet = Packet::make(caller_, request);
  part.record.begin(caller_, part.id, *packet);
  packet->make_joint();
  packet->send(to, part.id, {.call = &part, .frame = this, .until = leaves_at_});
  return index;
}

void Gather::on_reply(Part& part, const Reply& reply) {
  finish(part, reply, caller_.kernel().now());
  if (waiting_) {
    look();
  }
}

/// Records a reply before it arrives. The reply needs an event if the process waits for some
/// successes and no earlier event checks the replies.
bool Gather::note(Part& part, const Reply& reply, Time arrival) {
  if (part.noted_for != kTimeMax) {
    return false;  // another reply to the same request
  }
  if (waiting_ && !all_ && arrival < event_at_) {
    event_at_ = arrival;
    return false;
  }
  part.reply = reply;
  part.noted_for = arrival;
  ++noted_;
  if (waiting_ && satisfied()) {
    resume();  // may destroy this object
  } else if (waiting_ && all_) {
    wait_for_noted();
  }
  return true;
}

/// Ends the calls whose noted replies have arrived.
void Gather::use_noted() {
  const Time now = caller_.kernel().now();
  for (std::size_t index = 0; index < size_ && noted_ > 0; ++index) {
    Part& part = parts_[index];
    if (!part.ended && part.noted_for <= now) {
      finish(part, Reply(part.reply), part.noted_for);
    }
  }
}

/// Schedules an event for the next noted reply that may end the wait: any, or the last one of all.
void Gather::wait_for_noted() {
  event_at_ = kTimeMax;
  if (noted_ == 0 || (all_ && noted_ < under_way_)) {
    return;
  }
  Time next = all_ ? Time{0} : kTimeMax;
  for (std::size_t index = 0; index < size_; ++index) {
    const Part& part = parts_[index];
    if (!part.ended && part.noted_for != kTimeMax) {
      next = all_ ? std::max(next, part.noted_for) : std::min(next, part.noted_for);
    }
  }
  event_at_ = next;
  if (!pending()) {
    caller_.kernel().schedule_at(next, *this);
  }
}

/// Ends the wait if the calls allow it.
void Gather::look() {
  use_noted();
  if (satisfied()) {
    resume();
  } else {
    wait_for_noted();
  }
}

void Gather::finish(Part& part, const Reply& reply, Time when) {
  noted_ -= part.noted_for == kTimeMax ? 0 : 1;
  part.reply = reply;
  if (!is_answer(reply.status)) [[unlikely]] {
    part.record.to.inherit_failure(caller_, part.reply);
  }
  close(part, reply, when);
  --under_way_;
  successes_ += reply.ok() ? 1 : 0;
}

/// Ends the wait for one call and reports `reply` to its target.
void Gather::close(Part& part, const Reply& reply, Time when) {
  part.ended = true;
  caller_.region().calls().close(part.id);
  part.record.end(caller_, part.id, reply, when);
}

void Gather::blame_unanswered() {
  has_timed_out_ = true;
  for (std::size_t index = 0; index < size_; ++index) {
    if (!parts_[index].ended) {
      Reply missing = Reply::failed(Status::kTimeout);
      parts_[index].record.to.inherit_failure(caller_, missing);
    }
  }
}

bool Gather::satisfied() const {
  if (all_) {
    return under_way_ == (may_be_early_ ? noted_ : 0);
  }
  return successes_ >= needed_ || successes_ + under_way_ < needed_;
}

Gather::Waiting Gather::until(std::size_t successes, Time deadline) {
  all_ = false;
  may_be_early_ = false;
  needed_ = successes;
  return Waiting(*this, deadline);
}

Gather::Waiting Gather::until_all_ended(Time deadline) {
  all_ = true;
  may_be_early_ = false;
  return Waiting(*this, deadline);
}

Gather::Waiting Gather::until_all_known(Time deadline) {
  all_ = true;
  may_be_early_ = true;
  return Waiting(*this, deadline);
}

std::optional<Time> Gather::success_at() const {
  Time last = caller_.kernel().now();
  for (std::size_t index = 0; index < size_; ++index) {
    const Part& part = parts_[index];
    if (!part.reply.ok()) {
      return std::nullopt;
    }
    last = part.ended ? last : std::max(last, part.noted_for);
  }
  return last;
}

bool Gather::Waiting::await_suspend(std::coroutine_handle<> waiting) {
  Kernel& kernel = gather_.caller_.kernel();
  gather_.use_noted();
  if (gather_.satisfied() || deadline_ <= kernel.now()) {
    return false;
  }
  gather_.waiting_ = waiting;
  gather_.deadline_ = deadline_;
  if (deadline_ != kTimeMax) {
    gather_.timer_ = kernel.arm(deadline_, gather_);
  }
  gather_.wait_for_noted();
  return true;
}

/// A noted reply has arrived, or the deadline has come.
void Gather::run() {
  Kernel& kernel = caller_.kernel();
  if (!kernel.is_armed(timer_)) {
    timer_ = TimerId{};
  }
  if (caller_.paused()) {
    held_ = true;
    caller_.hold(*this);
  } else if (kernel.now() >= deadline_) {
    use_noted();
    resume();
  } else {
    look();
  }
}

/// Cancels the events of this wait, so that they cannot end a later one.
void Gather::drop_deadline() {
  caller_.kernel().disarm_armed(timer_);
  if (pending()) {
    caller_.kernel().cancel(*this);
  }
  if (held_) {
    held_ = false;
    caller_.forget(*this);
  }
}

void Gather::resume() {
  drop_deadline();
  std::exchange(waiting_, nullptr).resume();
}

}  // namespace napkin
