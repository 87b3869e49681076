#include "sim/net/attempt.h"

#include <utility>

#include "sim/net/call_observer.h"

namespace napkin {

void Attempt::begin(Host& caller, CallId id, Packet& packet) {
  Region& region = caller.region();
  Request& request = packet.request();
  is_open_ = true;
  sent_ = region.kernel().now();
  operation_ = request.operation;
  parent_span_ = request.trace.span;
  trace_ = region.spans().begin(request.trace);
  request.trace = trace_;
  if (trace_.trace != 0) {
    region.spans().end(trace_,
                       {.endpoint = to.server,
                        .target = to.callee(),
                        .operation = operation_,
                        .parent = parent_span_,
                        .sent = sent_,
                        .ended_at = kTimeMax});
  }
  if (CallObserver* const observer = CallObserver::of(region)) [[unlikely]] {
    observer->call_begins(caller, id, to.callee(), request);
  }
}

void Attempt::end(Host& caller, CallId id, const Reply& reply, Time when) {
  if (!std::exchange(is_open_, false)) [[unlikely]] {
    return;
  }
  Region& region = caller.region();
  if (CallObserver* const observer = CallObserver::of(region)) [[unlikely]] {
    observer->call_ends(caller, id, reply, when);
  }
  if (trace_.trace != 0) {
    region.spans().end(trace_,
                       {.endpoint = to.server,
                        .target = to.callee(),
                        .operation = operation_,
                        .status = reply.status,
                        .parent = parent_span_,
                        .sent = sent_,
                        .ended_at = when,
                        .served = reply.served});
  }
  if (region.sender_book().is_open() && to.server != nullptr) [[unlikely]] {
    region.sender_book().add_attempt(*to.server, operation_, reply);
  }
  if (WaitBook::has_tick(sent_, when)) [[unlikely]] {
    const Target* const callee = to.server == nullptr ? to.callee() : to.server->host().owner();
    region.waits().add(caller.owner(), callee, sent_, when);
  }
  if (to.target != nullptr && to.server != nullptr) {
    to.target->on_outcome(caller, *to.server, reply, when - sent_);
  }
}

bool Attempt::passes_on(Host& caller, CallId id, Packet& packet) {
  if (to.target == nullptr || to.server == nullptr) {
    return false;
  }
  if (packet.refusals() != refusals_) {
    packet.drop();
    return true;
  }
  end(caller, id, packet.reply(), caller.kernel().now());
  Endpoint* const next = packet.choose_again();
  if (next == nullptr) {
    return false;
  }
  refusals_ = packet.refusals();
  to.server = next;
  packet.request().trace = {.trace = trace_.trace, .span = parent_span_};
  begin(caller, id, packet);
  packet.send_again(*next);
  return true;
}

}  // namespace napkin
