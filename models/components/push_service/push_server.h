#pragma once

#include <cstdint>

#include "models/common/servers/keyed_server.h"
#include "models/components/push_service/push_service.h"

namespace napkin::components {

/// A push server, with the connections of its users.
class PushService::Server final : public KeyedServer, private HostListener {
 public:
  Server(PushService& service, std::uint32_t number, Host& host);

  Task<Reply> handle(const Request& request, Packet& packet) override;

  [[nodiscard]] std::uint32_t number() const { return number_; }

  /// The user is no longer in the map. With long polling, the user gets a reply and asks again.
  void end_connection(std::uint64_t user);

  std::int64_t connections = 0;
  std::int64_t wasted = 0;  ///< pushes to users who were offline

 private:
  Task<Reply> push(const Request& request);
  Task<Reply> relay(Request request, PushService& home);
  Task<Reply> accept(const Request& request);
  Task<Reply> disconnect(const Request& request);
  void send(const CallTarget& target, Request message);

  void host_crashed(DiskFate) override { service_.on_server_crash(*this); }

  void host_restarted() override;

  PushService& service_;
  std::uint32_t number_;
  RandomStream costs_;
};

}  // namespace napkin::components
