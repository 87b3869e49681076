#include "sim/net/counted_call.h"

#include <utility>

namespace napkin {

namespace {

/// Null if no objective judges the callee.
SenderBook::Counts* count_sent(Region& region, const Target* callee, OperationId operation) {
  if (callee == nullptr || !callee->is_judged()) {
    return nullptr;
  }
  SenderBook::Counts& counts = region.sender_book().of({callee->serial(), nullptr, operation});
  ++counts.sent;
  return &counts;
}

}  // namespace

void CountedCall::Withdraw::operator()(Open* open) const {
  if (open->counts != nullptr) {
    --open->counts->sent;
  }
  delete open;
}

void CountedCall::begin(Region& region, const Target& callee, const FailedRequest& request) {
  open_.reset(new Open{region, callee, request, count_sent(region, &callee, request.operation)});
}

void CountedCall::finish(const Reply& reply, const Endpoint* server) {
  auto& [region, callee, request, counts] = *open_;
  const Target* const owner = server == nullptr ? nullptr : server->host().owner();
  for (SenderBook::Counts* const one :
       {std::exchange(counts, nullptr),
        owner == &callee ? nullptr : count_sent(region, owner, request.operation)}) {
    if (one != nullptr) {
      one->end(reply);
    }
  }
  if (!reply.ok()) {
    request.status = reply.status;
    callee.on_failed(region, request);
  }
  open_.reset();
}

}  // namespace napkin
