#include "models/components/push_service/user_returns.h"

#include <algorithm>

namespace napkin::components {

Task<void> PushConnect::connect(std::uint64_t user) const {
  constexpr Duration kTimeout = 5s;
  const Time since = phones.kernel().now();
  Status status = Status::kUnavailable;
  while (status != Status::kOk) {
    const Request request{.operation = operation,
                          .bytes = 500,
                          .key = user,
                          .user = user,
                          .deadline = add_checked(phones.kernel().now(), kTimeout),
                          .intended = since};
    const Reply reply = co_await Call(phones, service, request);
    status = reply.status;
    if (status != Status::kOk) {
      co_await phones.sleep(1s);
    }
  }
}

UserReturns::UserReturns(const PushConnect& connect, std::vector<Return> returns)
    : connect_(connect), returns_(std::move(returns)) {
  std::sort(returns_.begin(), returns_.end(), [](const Return& a, const Return& b) {
    return a.at != b.at ? a.at < b.at : a.user < b.user;
  });
  schedule();
}

UserReturns::~UserReturns() {
  connect_.phones.kernel().cancel(*this);
}

void UserReturns::run() {
  const std::uint64_t user = returns_[next_++].user;
  schedule();
  if (connect_.phones.up()) {
    connect_.phones.tasks().start(connect_.connect(user));
  }
}

std::string UserReturns::describe() const {
  return "user connects again from " + connect_.phones.name();
}

void UserReturns::schedule() {
  if (next_ < returns_.size()) {
    Kernel& kernel = connect_.phones.kernel();
    kernel.schedule_at(std::max(returns_[next_].at, kernel.now()), *this);
  } else {
    returns_ = {};
  }
}

}  // namespace napkin::components
