#include "models/components/push_service/user_returns.h"

#include <algorithm>

namespace napkin::components {

namespace {

PolicyKeys policy_of_devices(const ClientKeys& keys) {
  PolicyKeys policy;
  policy.deadline = keys.deadline;
  policy.retry = keys.retry;
  policy.is_handshake = true;
  return policy;
}

}  // namespace

PushConnect::PushConnect(
    Host& phones, CallTarget service, const ClientKeys& keys, Law pause, RandomStream random)
    : phones_(phones),
      timeout_(*keys.timeout),
      pause_(std::move(pause)),
      random_(random),
      caller_(phones,
              service,
              policy_of_devices(keys),
              RandomStream(random_.next(), phones.name(), "back-off")) {}

Task<void> PushConnect::connect(std::uint64_t user) {
  const Request request{
      .bytes = 500, .key = user, .user = user, .intended = phones_.kernel().now()};
  while (true) {
    const Reply reply = co_await caller_.call(request, timeout_);
    if (reply.ok()) {
      co_return;
    }
    co_await phones_.sleep(std::max<Duration>(pause_.sample_duration(random_), 1ms));
  }
}

void UserReturns::add(const std::vector<Return>& returns) {
  for (const Return& one : returns) {
    returns_.push(one);
  }
  connect_.phones().kernel().cancel(*this);
  schedule();
}

UserReturns::~UserReturns() {
  connect_.phones().kernel().cancel(*this);
}

void UserReturns::run() {
  const std::uint64_t user = returns_.top().user;
  returns_.pop();
  schedule();
  if (connect_.phones().up()) {
    connect_.phones().tasks().start(connect_.connect(user));
  }
}

std::string UserReturns::describe() const {
  return "user connects again from " + connect_.phones().name();
}

void UserReturns::schedule() {
  if (!returns_.empty()) {
    Kernel& kernel = connect_.phones().kernel();
    kernel.schedule_at(std::max(returns_.top().at, kernel.now()), *this);
  } else {
    returns_ = {};
  }
}

}  // namespace napkin::components
