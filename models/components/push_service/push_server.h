#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <unordered_set>
#include <vector>

#include "models/common/client/probe.h"
#include "models/common/servers/keyed_server.h"
#include "models/components/push_service/push_service.h"

namespace napkin::components {

/// A push server, with the connections of its users.
class PushService::Server final : public KeyedServer, private HostListener {
 public:
  Server(PushService& service, std::uint32_t number, Host& host);

  void connect(const Directory& directory) {
    handshake_.connect(host(), nullptr, service_.handshake_, directory);
  }

  Task<Reply> handle(const Request& request, Packet& packet) override;

  [[nodiscard]] std::uint32_t number() const { return number_; }

  /// The user is no longer in the map. With long polling, the user gets a reply and asks again.
  void end_connection(std::uint64_t user);

  using Users = std::function<bool(std::uint64_t user)>;

  /// The devices of these users leave, although the connection map still names this server. If they
  /// leave `silently`, the server still has their sockets.
  void lose(const Users& is_lost, bool silently, Duration unnoticed = {}, Duration least = {});

  /// The heartbeats of this group of devices have failed.
  void on_failed_heartbeats(std::size_t group);

  /// A ping to this group has ended.
  void on_ping(std::size_t group, bool is_answered);

  void send(const CallTarget& target, Request message);

  /// Closes its connections evenly over this time.
  void drain(Duration time);

  std::int64_t connections = 0;
  std::int64_t half_closed = 0;  ///< connections whose devices have left while it hung
  std::int64_t dialled = 0;      ///< attempts to connect that have no result yet
  std::int64_t wasted = 0;       ///< pushes to users who were offline

 private:
  Task<Reply> push(const Request& request, Time awaited_until);
  Task<Reply> broadcast(Request request);
  /// Marks the connections of these users as broken, and returns the users.
  [[nodiscard]] std::vector<std::uint64_t> break_connections(const Users& is_lost);
  Task<Reply> relay(Request request, PushService& home, Time awaited_until);
  Task<Reply> accept(const Request& request, Packet& packet);
  Task<Reply> disconnect(const Request& request);
  /// Puts it into the send buffer, and applies `when_full`.
  Task<Status> write(const Request& message);

  [[nodiscard]] bool holds(std::uint64_t user) const {
    return service_.connections_.server_of(user) == number_;
  }

  Task<void> end_poll(std::uint64_t user);
  Task<void> close_in_steps(Duration time);
  void close(std::size_t count);
  [[nodiscard]] std::vector<std::uint64_t>& users();
  void host_closed() override;
  void host_crashed(DiskFate disk) override;

  void host_restarted() override;

  PushService& service_;
  std::uint32_t number_;
  RandomStream costs_;
  StepRunners handshake_;

  // While users leave: all its users, and some former ones. It saves searches of the whole map.
  std::vector<std::uint64_t> users_;

  // Connections of which only one end knows that they are broken.
  std::unordered_set<std::uint64_t> dead_sockets_;  // the device knows; its order decides nothing
  std::map<std::size_t, Time> last_handshakes_;     // by group; only with pings
  std::map<std::size_t, std::vector<std::uint64_t>> unaware_devices_;  // the server; by group
};

/// The pings of one server.
class PushService::Pinger {
 public:
  Pinger(PushService& service, Server& server, const Pings& pings);

 private:
  /// Stands for the devices of one place.
  class Door final : public Endpoint {
   public:
    explicit Door(Host& devices) : Endpoint(devices, devices.name()) {}

    Task<Reply> handle(const Request&, Packet&) override { co_return Reply{}; }
  };

  Task<void> ping_again(LivenessPort& port, std::size_t group);

  Server& server_;
  Duration last_wait_;  // the end of the timeout, for the second attempt
  std::deque<Door> doors_;
  std::deque<LivenessPort> ports_;  // by door
  HealthChecker checker_;
};

}  // namespace napkin::components
