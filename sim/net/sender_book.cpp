#include "sim/net/sender_book.h"

#include "sim/net/endpoint.h"

namespace napkin {

void SenderBook::add_attempt(const Endpoint& server, OperationId operation, const Reply& reply) {
  const Target* const owner = server.host().owner();
  const bool was_cancelled = reply.status == Status::kRejected && !reply.inherited;
  if (owner != nullptr && owner->is_judged() && !was_cancelled && !reply.is_redirect) {
    Counts& counts = of({owner->serial(), &server, operation});
    ++counts.sent;
    counts.end(reply);
  }
}

}  // namespace napkin
