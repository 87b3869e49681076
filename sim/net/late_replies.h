// Replies that arrive after their caller has left.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/net/endpoint.h"
#include "sim/net/world.h"

namespace napkin {

/// Counts a reply of `server` that finds no waiting call at `caller`. The FailureBook keeps late
/// answers under the status kOk. After an inherited failure, the caller has blamed the server for
/// the timeout, but the server itself waited for a component that is blamed already.
inline void count_late_reply(const Host& caller, const Endpoint* server, const Reply& reply) {
  const Target* const owner = server == nullptr ? nullptr : server->host().owner();
  if (owner == nullptr || owner == caller.owner()) {
    return;
  }
  FailureBook& book = caller.region().failures();
  if (is_answer(reply.status)) {
    book.add(owner, Status::kOk);
  } else if (reply.inherited && book.of(*owner)[static_cast<std::size_t>(Status::kTimeout)] > 0) {
    book.add(owner, Status::kTimeout, -1);
  }
}

/// Counts an answer that left its server in time, but was lost or delayed on its way. The
/// SenderBook keeps these without a callee.
inline void count_lost_answer(Region& here,
                              const Endpoint* server,
                              OperationId operation,
                              const Reply& reply) {
  if (server != nullptr && is_answer(reply.status)) {
    ++here.sender_book().of({0, server, operation}).failed;
  }
}

/// Since the start of the run.
[[nodiscard]] inline std::int64_t lost_answers_of(const Endpoint& server, OperationId operation) {
  std::int64_t answers = 0;
  for (const auto& region : server.host().region().world().regions()) {
    const auto& all = region->sender_book().all();
    const auto found = all.find({0, &server, operation});
    answers += found == all.end() ? 0 : found->second.failed;
  }
  return answers;
}

/// The answers of `component` that found no waiting caller, since the end of the warm-up.
[[nodiscard]] inline std::int64_t late_answers_of(const Target& component, World& world) {
  std::int64_t answers = 0;
  for (const auto& region : world.regions()) {
    answers += region->failures().of(component)[static_cast<std::size_t>(Status::kOk)];
  }
  return answers;
}

}  // namespace napkin
