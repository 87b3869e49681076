#include "models/common/servers/avoided_servers.h"

#include <algorithm>

namespace napkin::components {

bool AvoidedServers::learn(std::size_t server, Status status, Time now, std::optional<Time> sent) {
  if (status == Status::kRejected) {
    return false;  // the caller has given up
  }
  if (server >= servers_.size()) {
    servers_.resize(server + 1);
  }
  Server& known = servers_[server];
  const bool is_down = AvoidedByCaller::is_down(status);
  if (status != Status::kTimeout && !is_down) [[likely]] {
    doubted_ -= known.unanswered > 0 ? 1 : 0;
    known.unanswered = 0;
    known.answered = now;
    return false;
  }
  if (!is_down && sent && known.answered >= *sent) {
    return false;
  }
  doubted_ += known.unanswered == 0 ? 1 : 0;
  known.unanswered = is_down ? rule_.timeouts : std::min(known.unanswered + 1, rule_.timeouts);
  if (known.unanswered < rule_.timeouts) {
    return false;
  }
  known.avoided_until = add_saturating(now, rule_.avoid_for);
  return true;
}

void AvoidedServers::end_doubts() {
  for (Server& server : servers_) {
    server.unanswered = 0;
  }
  doubted_ = 0;
}

void AvoidedServers::clear() {
  servers_.clear();
  doubted_ = 0;
}

bool AvoidedByCaller::add_failure(const Host& caller, std::size_t server, Time now) {
  AvoidedServers& view =
      views_.try_emplace(&caller, AvoidedServers::Rule{.avoid_for = avoid_for_}).first->second;
  const bool was_avoided = view.avoids(server, now);
  view.learn(server, Status::kRefused, now);
  avoided_until_ = std::max(avoided_until_, view.avoided_until(server));
  return !was_avoided && view.avoids(server, now);
}

bool AvoidedByCaller::view_avoids(const Host& caller, std::size_t server, Time now) const {
  const auto view = views_.find(&caller);
  return view != views_.end() && view->second.avoids(server, now);
}

}  // namespace napkin::components
