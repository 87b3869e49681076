// Requests of users that a checker watches.
#include <algorithm>

#include "models/components/clients/devices.h"
#include "models/components/clients/request_kind.h"

namespace napkin::components {

Task<Reply> Clients::call_watched(const Kind& kind, Request request) {
  if (std::ranges::any_of(kind.watchers, &OperationWatcher::numbers_requests)) {
    request.value = 0;
  }
  for (OperationWatcher* const watcher : kind.watchers) {
    watcher->prepare(request);
  }
  WatchedCall watched(kind.watchers, request, kernel());
  Reply reply = co_await kind.caller->call(request, kind.timeout);
  if (kind.may_have_ring) {
    reply.content = Content();
  }
  watched.end(reply, kind.may_repeat);
  co_return reply;
}

void Clients::add_watcher(const std::string& operation, OperationWatcher& watcher) {
  bool is_request = false;
  for (Kind& kind : kinds_) {
    if (kind.keys.name() == operation) {
      kind.watchers.push_back(&watcher);
      const PolicyKeys& policy = options_.policy;
      kind.may_repeat = policy.retry || policy.hedge_after || kind.caller->client_keys().retry;
      is_request = true;
    }
  }
  if (!is_request) {
    devices_->add_watcher(operation, watcher);
  }
}

}  // namespace napkin::components
