// The server's end of the connections of one pool. Both ends know each other only by messages, so
// they may be in different regions.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

#include "sim/component/component.h"

namespace napkin::components {

class ConnectionTable;

/// A message of a pool to a ConnectionPort. The pool numbers its connections.
struct ConnectionNote {
  enum class Type : std::uint8_t {
    kOpen,   ///< a call; its reply has the ConnectionPort*
    kClose,  ///< one-way
    /// One-way. The port closes the connections up to `number` that both lists lack. It sends the
    /// pool those of `open` that it does not have.
    kCompare,
  };

  Type type = Type::kOpen;
  std::uint64_t number = 0;
  std::optional<Time> abandoned{};  ///< with kClose: see ConnectionTable::close
  std::vector<std::uint64_t> open{};
  std::vector<std::uint64_t> opening{};
  bool is_last = false;  ///< with kCompare: the process of the pool has ended
};

/// The facts about a pool that its ports need.
struct PoolEnd {
  Endpoint* inbox = nullptr;  ///< gets the numbers of lost connections; not owned
  OperationId operation{};    ///< of all these messages
  Duration open_work{0};
  std::int64_t kept = 0;  ///< connections that the pool may keep idle
};

class ConnectionPort final : public Endpoint, private HostListener {
 public:
  /// Changes nothing at `server`, which may be in another region.
  ConnectionPort(Endpoint& server, const PoolEnd& pool)
      : Endpoint(server.host(), server.address()), server_(server), pool_(pool) {}

  [[nodiscard]] Endpoint& server() const { return server_; }

  std::optional<Reply> handle_at_once(const Request& request, const Packet& packet) override;
  Task<Reply> handle(const Request& request, Packet& packet) override;

 private:
  void close(std::uint64_t number, std::optional<Time> abandoned);
  void compare(const ConnectionNote& note);
  void set_expected(bool is_expected);

  void host_crashed(DiskFate) override { numbers_.clear(); }

  void host_restarted() override {}

  Endpoint& server_;
  PoolEnd pool_;
  bool is_listening_ = false;
  bool is_expected_ = false;          // the table counts the wish of the pool
  ConnectionTable* table_ = nullptr;  // null without a limit
  std::set<std::uint64_t> numbers_;   // of the open connections
};

/// The target of a new connection: the port of the instance that the client chooses. Only the
/// region that chooses uses it.
class Dialler final : public Target {
 public:
  Dialler(Component& callee, Target& client, const PoolEnd& pool)
      : callee_(callee), client_(client), pool_(pool) {}

  [[nodiscard]] Region& region() const override { return callee_.region(); }

  [[nodiscard]] Region& entrance(Region& from) const override { return client_.entrance(from); }

  [[nodiscard]] Patience patience() const override { return client_.patience(); }

  /// The value of `request` is the operation of the callee that needs the connection.
  Endpoint* route(const Request& request, Host& caller, const Endpoint* avoid) override;
  void on_outcome(Host& caller, Endpoint& chosen, const Reply& reply, Duration latency) override;
  void on_news(Endpoint& chosen, const Reply& reply, Duration latency) override;
  Endpoint* route_again(const Request& request,
                        Host& caller,
                        const Endpoint& refusing,
                        std::size_t refusals) override;

  [[nodiscard]] ConnectionPort& port_of(Endpoint& server);

 private:
  /// The request that needs the connection.
  [[nodiscard]] static Request first_of(const Request& opening);

  Component& callee_;
  Target& client_;
  PoolEnd pool_;
  std::unordered_map<const Endpoint*, std::unique_ptr<ConnectionPort>> ports_;  // never iterated
};

/// False if the instance on `host` was removed or replaced.
[[nodiscard]] bool is_in_service(const Host& host);

}  // namespace napkin::components
