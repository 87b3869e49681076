#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint64_t
#include <unordered_map>

#include "models/common/servers/parts.h"
#include "sim/history/store_history.h"
#include "sim/net/endpoint.h"

namespace napkin::components {

/// A server that also takes requests for several keys, see structures::Arguments. It works on all
/// of them at the same time, as far as it has cores, and merges the replies.
///
///     Task<Reply> Server::handle(const Request& request, Packet& packet) {
///       if (has_keys(request)) {
///         return handle_each(request, packet);
///       }
///       ...
class KeyedServer : public Endpoint {
 protected:
  using Endpoint::Endpoint;

  [[nodiscard]] static bool has_keys(const Request& request) {
    return !request.content.empty() && names_keys(request);
  }

  /// Calls `handle` for each key, which takes the place of `place` in the request. Returns the list
  /// of the keys that exist, and those that are missing. If `returns_lists`, a reply that is a
  /// list replaces its key.
  [[nodiscard]] Task<Reply> handle_each(const Request& request,
                                        Packet& packet,
                                        std::uint64_t Request::* place = &Request::key);

  /// As `Packet::reply_early`, also for one of several keys.
  void reply_early(Packet& packet, const Reply& reply);

  /// As `Packet::is_abandoned`, also for one of several keys.
  [[nodiscard]] bool is_abandoned(const Packet& packet) const;

  /// False if replies may have other content than structures::Items.
  [[nodiscard]] virtual bool returns_lists() const { return false; }

  /// Gets a call of this server for each key; null if none is recorded.
  [[nodiscard]] virtual StoreHistory* history() const { return nullptr; }

 private:
  struct Round;
  class OwnPacket;

  [[nodiscard]] static bool names_keys(const Request& request);
  [[nodiscard]] Task<void> handle_one(Request request, std::size_t number, Round& round);

  std::unordered_map<const Packet*, OwnPacket*> own_packets_;  // never iterated
};

}  // namespace napkin::components
