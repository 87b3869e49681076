// Links that traces lack: lost spans, and the call that a wait for a connection belongs to.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "import/traces/requests.h"

namespace napkin::traced {

/// The calls of client spans with one service, name and peer.
struct ClientCalls {
  /// The number of server spans, by their component and name.
  std::map<std::pair<std::size_t, std::uint32_t>, std::size_t> answered;
  std::vector<std::size_t> unanswered;  ///< requests that stand for a client span alone
};

using ClientSpans = std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, ClientCalls>;

/// Gives a client span that usually has a server span its usual callee.
void find_lost_servers(Requests& requests, const ClientSpans& clients);

/// The requests with a missing caller that do not come from users, because their operation has
/// callers elsewhere. `callerless` has for each such request whether it is a server span.
[[nodiscard]] std::set<std::size_t> fragments_of(const Requests& requests,
                                                 const std::map<std::size_t, bool>& callerless);

/// Adds a wait for a connection to the call of a request that starts nearest to its end. `system`
/// is that of the wait, and may be empty.
void add_pool_wait(Requests& requests,
                   std::size_t request,
                   const Span& wait,
                   const std::string& system);

}  // namespace napkin::traced
