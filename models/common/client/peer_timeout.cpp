#include "models/common/client/peer_timeout.h"

#include <algorithm>
#include <utility>

#include "sim/net/host.h"

namespace napkin::components {

Task<Reply> PeerTimeout::call(Host& host, Endpoint& peer, Request request) {
  const Time sent = host.kernel().now();
  const Duration wait = wait_;
  request.deadline = add_checked(sent, wait);
  auto answer = std::make_unique<Gather>(host, 1);
  answer->send(peer, request);
  co_await answer->until_all_ended(request.deadline);
  if (!answer->ended(0)) {
    answer->blame_unanswered();
    host.tasks().spawn(listen(std::move(answer), sent, wait));
    co_return Reply{.status = Status::kTimeout, .inherited = true};
  }
  // It falls slowly, because small messages alternate with large ones.
  const Duration took = std::min(host.kernel().now() - sent, wait);
  wait_ = std::max({shortest_, wait_ - wait_ / 8, add_saturating(took, took)});
  co_return answer->reply(0);
}

Task<void> PeerTimeout::listen(std::unique_ptr<Gather> answer, Time sent, Duration waited) {
  constexpr std::int64_t kLateFactorMax = 256;
  const Duration bounded = std::min(waited, Law::kDurationMax / kLateFactorMax);
  co_await answer->until_all_ended(add_saturating(sent, kLateFactorMax * bounded));
  if (answer->ended(0) && is_answer(answer->reply(0).status)) {
    wait_ = std::max(wait_, 2 * bounded);
  }
}

}  // namespace napkin::components
