// The connections that a server has open, and its limit `max_connections`.
//
// A pool announces each connection by a message. A request uses such a connection of its host if
// one is free. Otherwise it has a connection of its own while it is served.
//
// Invariant: a request in progress has a connection, also after its caller has closed it.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "sim/component/resource.h"

namespace napkin::components {

/// The resource `connections`. Idle connections count as busy only as far as they take the room of
/// requests, because their number does not grow with the load.
class ConnectionTable final : public HostResource, private HostListener {
  struct Running {
    Time intended{0};  // of the request, which identifies it
    bool is_abandoned = false;
  };

  struct Client {
    std::int64_t pooled = 0;
    std::int64_t waited_for = 0;  // requests in `running` that are not abandoned
    std::list<Running> running;
  };

 public:
  /// Adds a table to the resources of `host`, unless it has one.
  static ConnectionTable& add_to(Host& host, std::int64_t limit);
  /// Null if the host has no limit.
  [[nodiscard]] static ConnectionTable* of(Host& host);

  ConnectionTable(Host& host, std::int64_t limit);

  /// The connection of a request while it is served.
  class Use {
   public:
    Use(ConnectionTable& table, const Host& caller, const Request& request);
    ~Use();
    Use(const Use&) = delete;
    Use& operator=(const Use&) = delete;

    [[nodiscard]] bool is_admitted() const { return running_.has_value(); }

   private:
    ConnectionTable& table_;
    Client& client_;
    std::optional<std::list<Running>::iterator> running_;
  };

  /// Opens a connection of a pool. False if it is refused.
  [[nodiscard]] bool open(const Host& caller);
  /// `abandoned` identifies a request of the connection that has no reply yet.
  void close(const Host& caller, std::optional<Time> abandoned = std::nullopt);

  /// A pool wants to keep `change` more connections. Read only by reports.
  void expect(std::int64_t change) { expected_ += change; }

  [[nodiscard]] std::int64_t connections() const { return open_; }

  /// Since the last restart of statistics.
  [[nodiscard]] std::int64_t refused() const { return refused_ - refused_before_; }

  void restart_statistics() { refused_before_ = refused_; }

  [[nodiscard]] ResourceState state(Time now) const override;
  void report_notices(Notices& notices) const override;

 private:
  /// Changes the numbers of a client, and the sums.
  void count(Client& client, std::int64_t pooled, std::int64_t waited_for, std::int64_t abandoned);
  /// False, and counted, if there is no room for a further connection.
  [[nodiscard]] bool admits();
  [[nodiscard]] double busy_ns_until(Time now) const;

  void host_crashed(DiskFate disk) override;

  void host_restarted() override {}

  Host& host_;
  std::int64_t limit_;
  std::unordered_map<const Host*, Client> clients_;  // their order has no effect
  std::int64_t open_ = 0;
  std::int64_t pooled_ = 0;
  std::int64_t in_use_ = 0;

  // For reports.
  std::int64_t served_ = 0;
  std::int64_t refused_ = 0;
  std::int64_t refused_before_ = 0;  // in the warm-up
  std::int64_t expected_ = 0;
  std::int64_t needed_ = 0;           // the largest `expected_` at a refusal
  std::int64_t idle_at_refusal_ = 0;  // at the last one
  const Host* short_pool_ = nullptr;  // the last one that got only a part of its connections
  Time full_until_{0};
  Time changed_{0};
  double busy_ns_ = 0;  // until `changed_`
};

}  // namespace napkin::components
