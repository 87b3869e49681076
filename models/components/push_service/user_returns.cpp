#include "models/components/push_service/user_returns.h"

#include <algorithm>

namespace napkin::components {

namespace {

PolicyKeys policy_of_devices(const ClientKeys& keys) {
  PolicyKeys policy;
  policy.deadline = keys.deadline;
  policy.retry = keys.retry;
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

UserReturns::UserReturns(PushConnect& connect, std::vector<Return> returns)
    : connect_(connect), returns_(std::move(returns)) {
  std::sort(returns_.begin(), returns_.end(), [](const Return& a, const Return& b) {
    return a.at != b.at ? a.at < b.at : a.user < b.user;
  });
  schedule();
}

UserReturns::~UserReturns() {
  connect_.phones().kernel().cancel(*this);
}

void UserReturns::run() {
  const std::uint64_t user = returns_[next_++].user;
  schedule();
  if (connect_.phones().up()) {
    connect_.phones().tasks().start(connect_.connect(user));
  }
}

std::string UserReturns::describe() const {
  return "user connects again from " + connect_.phones().name();
}

void UserReturns::schedule() {
  if (next_ < returns_.size()) {
    Kernel& kernel = connect_.phones().kernel();
    kernel.schedule_at(std::max(returns_[next_].at, kernel.now()), *this);
  } else {
    returns_ = {};
  }
}

}  // namespace napkin::components
