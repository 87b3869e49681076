// The calling side of every request: a call, a one-way message, a delivery to a consumer, or the
// forwarding of a balancer.
//
// A client belongs to one host and one callee, and learns only from its own requests and probes.
// Its state lives in the region that chooses the server, see `Target::entrance`. If that is not the
// region of its host, news between the two takes the time of a message.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "models/common/client/client_keys.h"
#include "models/common/client/probe.h"
#include "models/common/client/server_health.h"
#include "sim/component/component.h"

namespace napkin::components {

/// A kind derives its client, which chooses among the endpoints of the callee.
class Client : public Target {
 public:
  struct Setup {
    Component& callee;
    Host& host;
    std::shared_ptr<const ClientKeys> keys;
    std::uint32_t view = 0;  ///< its number among the clients that share the users of the host
    std::optional<OperationId> check_call{};
    /// The rules of a balancer, in place of those that follow from `keys`. Such a client chooses in
    /// the region of its host.
    std::optional<ServerHealth::Rules> health{};
  };

  ~Client() override;
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  [[nodiscard]] const ClientKeys& keys() const { return *keys_; }

  /// Frees the list of servers if its host was replaced and has stopped. False if that is not so.
  bool retire_with_host();

  /// A further client of the same host, which serves a share of the users.
  void add_view(std::unique_ptr<Client> view) { views_.push_back(std::move(view)); }

  /// `listener` runs in the region of the host after each ejection.
  void on_ejection(std::function<void(const Endpoint&)> listener);

  /// The result of a call that has used a server without a choice, as an open connection does.
  /// Runs in the region of the host.
  void report(Endpoint& server, const Reply& reply, Duration latency);

  /// For a call without a choice. Requires: the client chooses in the region of its host.
  [[nodiscard]] bool avoids(const Endpoint& server) {
    advance(now());
    return health_.avoids(number_of(server), now());
  }

  [[nodiscard]] Region& region() const final { return callee_.region(); }

  [[nodiscard]] Region& entrance(Region&) const final { return entrance_; }

  [[nodiscard]] const Target& callee() const final { return callee_; }

  [[nodiscard]] Target& client_for(Host& caller, const Request& request) override;
  [[nodiscard]] Patience patience() const final;
  Endpoint* route(const Request& request, Host& caller, const Endpoint* avoid) final;
  Endpoint* route_again(const Request& request,
                        Host& caller,
                        const Endpoint& refusing,
                        std::size_t refusals) final;
  void on_outcome(Host& caller, Endpoint& chosen, const Reply& reply, Duration latency) override;
  bool on_posted(Host& caller, Endpoint& chosen) final;
  void on_news(Endpoint& chosen, const Reply& reply, Duration latency) final;

 protected:
  explicit Client(const Setup& setup);

  /// The server for a request, if possible not `avoid`. Null if there is none.
  virtual Endpoint* choose(const Request& request, const Endpoint* avoid, Time now) = 0;

  /// The most servers that one request is sent to.
  [[nodiscard]] virtual std::size_t choices(const Request& request) const = 0;

  /// A choice has ended. `latency` is missing if no reply was expected.
  virtual void release(const Endpoint& /*chosen*/, std::optional<Duration> /*latency*/) {}

  /// By default it updates `health`, and records the decision.
  virtual void learn(const Endpoint& server, const Reply& reply, Duration latency, Time now);

  /// A health check has a result. By default it updates `health`, and records the decision.
  virtual void learn_from_check(const Endpoint& server, bool is_up);

  /// True if a success at this server would teach the client something.
  [[nodiscard]] virtual bool is_unsure_of(const Endpoint& server) const {
    return health_.doubts(number_of(server));
  }

  /// Requires: it has no request in progress.
  virtual void forget_servers() {}

  /// The number of the callee's endpoints that it knows.
  [[nodiscard]] virtual std::size_t known_servers() const { return callee_.endpoints().size(); }

  /// The number of a server in `health`, and the reverse. By default its index in the callee.
  [[nodiscard]] virtual std::size_t number_of(const Endpoint& server) const {
    return server.index();
  }

  [[nodiscard]] virtual Endpoint& server_at(std::size_t number) const {
    return *callee_.endpoints()[number];
  }

  /// Ends ejections, and starts the probes and checks that are due. Call it before each choice.
  void advance(Time now) {
    if (health_.is_due(now) || has_checks_) [[unlikely]] {
      watch_servers(now);
    }
  }

  /// Ejections are no news of a client that looks for a leader: the store reports its own changes.
  void record_no_decisions() { records_decisions_ = false; }

  [[nodiscard]] Time now() const { return entrance_.kernel().now(); }

  [[nodiscard]] Host& host() const { return host_; }

  [[nodiscard]] std::uint32_t view() const { return view_; }

  [[nodiscard]] Component& component() const { return callee_; }

  [[nodiscard]] ServerHealth& health() { return health_; }

  [[nodiscard]] const ServerHealth& health() const { return health_; }

 private:
  void watch_servers(Time now);
  [[nodiscard]] Task<void> probe(Endpoint& server, Duration timeout, Time sent);
  void record(ServerHealth::Change change, const Endpoint& server);
  void at_host(std::function<void()> action);
  void at_entrance(std::function<void()> action);

  Region& entrance_;
  std::vector<std::unique_ptr<Client>> views_;
  bool has_checks_;
  bool records_decisions_ = true;
  std::uint32_t view_;
  ServerHealth health_;
  Component& callee_;
  Host& host_;
  std::shared_ptr<const ClientKeys> keys_;
  std::optional<OperationId> check_call_;
  std::size_t watched_ = 0;  // servers with checks
  Duration last_wait_{0};    // for the last request without an answer

  // Used only in the region of the host.
  std::unique_ptr<HealthChecker> checker_;
  std::unordered_map<const Endpoint*, LivenessPort> ports_;  // never iterated
  std::vector<std::function<void(const Endpoint&)>> listeners_;
};

}  // namespace napkin::components
