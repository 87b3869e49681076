#pragma once

#include <memory>    // unique_ptr
#include <optional>  // optional
#include <string>    // string
#include <unordered_set>
#include <vector>  // vector

#include "models/common/calls/reached_by_name.h"
#include "models/common/client/lasting_connections.h"
#include "models/common/client/user_count.h"
#include "models/common/servers/host_keys.h"
#include "models/common/servers/life/replica_set.h"
#include "models/common/steps/step_operations.h"
#include "models/components/push_service/connection_ages.h"
#include "models/components/push_service/connection_map.h"
#include "models/components/push_service/passages.h"
#include "models/components/push_service/send_buffers.h"
#include "models/components/push_service/user_homes.h"
#include "models/components/push_service/user_returns.h"
#include "sim/component/component_kind.h"
#include "sim/component/directory.h"
#include "sim/kernel/timer.h"
#include "sim/random/law.h"

namespace napkin::components {

/// Servers that hold a persistent connection to each online user and push messages over it. A user
/// costs a few bytes of the connection map, not a process.
///
/// When a server dies, stops or misses their heartbeats, its users are disconnected. Each of them
/// reconnects to another server after a while with a request of its own, so the reconnect storm is
/// simulated user by user. Until then, pushes to them fail.
///
/// With long polling, a message is the reply to a request for messages, and the user asks again.
///
/// Services in several regions that one name leads to are peers: they share their users, who
/// connect through the name. A push to a user of another region is passed on to that region.
class PushService final : public ReplicaSet, public ReachedByName, public LastingConnections {
 public:
  static constexpr std::string_view kKind = "push_service";
  static constexpr std::string_view kSynonyms = "websocket websockets socket sockets sse";

  static constexpr const char* kStalledDevices = "stalled_devices";

  enum class WhenFull : std::uint8_t { kClose, kDrop, kBlock };

  /// How a server tests its connections.
  struct Pings {
    Duration every{0};  ///< kNever: it does not
    Duration timeout{0};
  };

  struct Options {
    std::int64_t replicas = 1;
    UserCount users;
    std::int64_t connected = 0;
    std::int64_t connection_bytes = 0;
    CallReference deliver;
    std::optional<CallReference> on_connect;
    std::optional<CallReference> through;
    bool long_polling = false;
    std::optional<Duration> idle_after;
    std::optional<Law> max_age;
    std::optional<std::int64_t> send_buffer;
    std::optional<WhenFull> when_full;
    Steps handshake;
    Pings ping;
    Law push;
    Law hear;
    Law connect;
    Law reconnect_after;
    std::optional<Law> start_up;
    StopKeys stop;
    std::optional<ClientKeys> client;  ///< of the devices
    HostKeys host;

    [[nodiscard]] OnKeys steps() const { return {{"connect", handshake}}; }
  };

  [[nodiscard]] static Profile profile(const Options& options);

  PushService(const ComponentContext& context, const Options& options);
  ~PushService() override;

  [[nodiscard]] bool is_balanced(std::string_view operation) const override {
    return options_.through && operation == "connect";
  }

  [[nodiscard]] std::int64_t connections_at(std::size_t instance) const override;
  void pass_through(Host& balancer) override;

  void connect(const Directory& directory) override;
  void start() override;

  void roll(const RollKeys& keys) { begin_roll(keys); }

  void prefetch_route(const Request& request) const override;

  [[nodiscard]] bool places_requests() const override { return true; }

  void restart_statistics() override;
  [[nodiscard]] std::string layout() const override;
  void report_notices(Notices& notices) const override;
  void report_slow_processes(SlowProcesses& processes) const override;

  void limit_jump(JumpLimit& limit) const override;
  std::optional<double> set(std::string_view key, double value) override;
  void on_failed(Region& here, const FailedRequest& request) const override;
  void reach_by(const Name& name) override;

 private:
  friend void declare(Measures<PushService>& measures);

  class Server;
  class PushClient;
  class DialClient;
  class Pinger;

  /// Marks an entry of the connection map whose device has left. Pushes still go to its server.
  static constexpr std::uint32_t kBroken = 0x8000;

  /// The devices of the users of one place. Only the region of that place changes `returns`.
  struct Devices {
    std::unique_ptr<PushConnect> way;
    Client* client = nullptr;
    std::unique_ptr<PollingDevices> polling{};
    std::unique_ptr<UserReturns> returns{};
  };

  [[nodiscard]] std::unique_ptr<Client> make_client(const Client::Setup& setup) override;
  [[nodiscard]] Endpoint& make_replica(Host& host) override;

  void on_added(std::size_t) override { start_heartbeats(); }

  void on_stopping(std::size_t index, Duration open_for) override;
  void start_heartbeats();
  void find_peers();
  void find_ways();
  void add_first_connections();

  [[nodiscard]] Devices& devices_of(std::uint64_t user) { return devices_[homes_->place_of(user)]; }

  /// The peer that has the connection of `user`; null if it is this one, or if there is none.
  [[nodiscard]] PushService* other_home(std::uint64_t user) const;
  /// Sends the peers the news that a user has come or gone. False if that is no news.
  bool announce(std::uint64_t user, bool is_here);
  void learn(std::uint64_t user, std::size_t from, bool is_there);

  /// Records a push that cannot reach a user who wants to be online. It decides nothing.
  [[nodiscard]] bool lacks_connection(std::uint64_t user, std::optional<std::uint32_t> entry) const;
  void note_push(std::uint64_t user, std::optional<std::uint32_t> entry);
  void note_undelivered();
  void note_missing_recipients(Notices& notices) const;
  void count_lost(Region& here, const FailedRequest& message) const;

  /// An entry has left the connection map.
  void forget(std::uint32_t entry);

  /// The users connect again after `reconnect_after`. Each needs `least`, and up to `unnoticed`
  /// more, to find out.
  void send_back(const std::vector<std::uint64_t>& users,
                 Duration unnoticed = {},
                 Duration least = {});

  // The ends of healthy connections, see push_limits.cpp.
  void find_idle_limit(const Directory& directory);
  [[nodiscard]] ConnectionMap make_connections(std::uint64_t connected) const;
  void start_limits();
  /// In seconds; the first connections are older than the run.
  [[nodiscard]] ConnectionMap::Tick tick() const;
  void close_idle();
  [[nodiscard]] bool was_really_quiet(const ConnectionMap::Connection& idle);
  void close_old(std::uint64_t user);
  /// Its device connects again. Requires: the user has a working connection.
  void close(std::uint64_t user);
  /// The same for a user who has just left the map.
  void reconnect(std::uint64_t user, std::uint32_t server);
  void note_quiet_connections(Notices& notices) const;

  // What each end knows of a broken connection, see push_pings.cpp.
  [[nodiscard]] std::size_t views() const;
  /// The devices of one view in one place send their heartbeats and get their pings together.
  [[nodiscard]] std::size_t group_of(std::uint64_t user) const;
  void start_pings();

  // Slow devices, see push_buffers.cpp.
  void make_buffers();
  void send_buffered(const Request& message);
  void lose_buffered(const Request& message);

  Options options_;
  OnKeys steps_;
  StepPrograms handshake_;  // empty without steps
  std::optional<Directory> directory_;
  OperationId push_{};
  OperationId connect_{};
  OperationId disconnect_{};
  OperationId relay_{};  // a push from a peer
  OperationId broadcast_{};
  OperationId broadcast_here_{};  // from a peer
  OperationId hear_{};            // from the server that has got a broadcast
  CallTarget deliver_;
  std::optional<CallTarget> on_connect_;
  std::optional<CallTarget> through_;
  ConnectionMap connections_{0, 0};
  Passages passages_;
  std::vector<std::unique_ptr<Server>> servers_;
  std::vector<std::unique_ptr<Pinger>> pingers_;  // by server; empty without pings
  std::optional<Duration> idle_limit_;
  bool is_closed_by_proxy_ = false;  // and not by `idle_after`, so the device connects again
  std::int64_t closed_by_proxy_ = 0;
  std::int64_t written_ = 0;  // messages to connections
  bool has_lost_many_ = false;
  Timer idle_check_;
  std::optional<ConnectionAges> ages_;
  std::optional<SendBuffers> buffers_;
  std::uint64_t stalled_ = 0;  // the first so many of the connected users
  std::shared_ptr<const ClientKeys> device_keys_;
  std::vector<DialClient*> device_clients_;
  RandomStream waits_;
  /// The users that have lost their entry in the map, and will connect again. Never iterated.
  std::unordered_set<std::uint64_t> returning_;
  std::int64_t pushes_ = 0;
  std::int64_t pushes_to_nobody_ = 0;   // beyond `users`
  std::int64_t pushes_to_assumed_ = 0;  // to offline users, if `users` has its default

  std::vector<Component*> users_;  // by place
  std::vector<Devices> devices_;   // likewise
  std::vector<Name> names_;
  std::vector<PushService*> peers_;  // with this one
  std::size_t number_ = 0;           // among the peers
  Duration news_delay_{0};           // the longest latency between peers
  std::optional<UserHomes> homes_;
  bool has_strangers_ = false;
  bool lacks_name_ = false;
};

void declare(Declaration<PushService::Pings>& keys);
void declare(Declaration<PushService::Options>& keys);
void declare(Actions<PushService>& actions);

}  // namespace napkin::components
