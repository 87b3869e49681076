#pragma once

#include <cstdint>  // int64_t, uint64_t
#include <deque>    // deque
#include <map>      // map
#include <memory>   // unique_ptr
#include <set>
#include <string>  // string
#include <unordered_map>
#include <vector>  // vector

#include "models/common/client/callee.h"
#include "models/common/client/probe.h"
#include "models/common/servers/health_check.h"
#include "sim/component/component_kind.h"
#include "sim/component/directory.h"

namespace napkin::components {

/// A name with addresses in several regions. Callers send their requests straight to the address
/// that their resolver has cached.
///
/// The name server is in no data centre. It checks the addresses from where its callers are. The
/// copies in the places of users share their results, so the loss of one line moves nobody. A
/// resolver keeps its answer for the time to live, so a caller goes on calling a dead address until
/// this time is over. A lookup takes no time, and fails while the name server is down.
class Dns final : public WithClients<> {
 public:
  static constexpr std::string_view kKind = "dns";
  static constexpr Site kSite = Site::kNearCallers;

  enum class Answer : std::uint8_t { kNearest, kWeighted };

  /// A component that the name leads to.
  struct Destination {
    PartReference component;
    std::vector<std::string> operations{};
    double weight = 1;
    double distance = 0;  ///< mean latency from here, in nanoseconds
    bool has_check_call = false;
  };

  struct Options {
    std::vector<PartReference> to;
    Answer answer = Answer::kNearest;
    std::vector<std::int64_t> weights;
    Duration ttl{0};
    std::int64_t resolvers = 1;
    HealthCheckKeys check;
    std::optional<ClientKeys> client;
    std::vector<Destination> destinations;  ///< of `to`, once all components are known

    /// The indices of the destinations that have an operation.
    [[nodiscard]] std::vector<std::size_t> having(const std::string& operation) const;

    /// The share of the answers for each of these destinations, while all are healthy.
    [[nodiscard]] std::vector<double> shares_of(const std::vector<std::size_t>& indices) const;
  };

  [[nodiscard]] static Options completed(Options options, const Neighbours& others);
  [[nodiscard]] static Profile profile(const Options& options);

  Dns(const ComponentContext& context, const Options& options);
  ~Dns() override;

  void connect(const Directory& directory) override;

  void report_notices(Notices& notices) const override;
  void limit_jump(JumpLimit& limit) const override;
  void report_slow_processes(SlowProcesses& processes) const override;
  [[nodiscard]] std::string lasting_draw() const override;

 private:
  friend void declare(Measures<Dns>& measures);

  class NameClient;

  struct Address {
    Component* component = nullptr;
    Endpoint* server = nullptr;  ///< null: the component is another name, as in a CNAME
    std::size_t destination = 0;
    double distance = 0;
    double weight = 1;       ///< its share of the weight of its destination
    bool is_up = true;       ///< by its health checks
    bool is_member = true;   ///< false: its instance was removed
    bool is_reached = true;  ///< by the checks of this copy
  };

  struct Resolver {
    Address* answer = nullptr;  ///< null: it was never asked
    Time expires{0};
  };

  /// The addresses of all operations that have the same destinations. A user has one answer for
  /// them.
  struct Record {
    std::vector<Address*> addresses{};
    std::vector<Resolver> resolvers{};
    bool keeps_connections = false;  ///< see ReachedByName
    bool has_aliases = false;
  };

  [[nodiscard]] std::unique_ptr<Client> make_client(const Client::Setup& setup) override;
  Address& add_address(std::size_t destination, Component& component, Endpoint& server);
  void on_membership(std::size_t destination,
                     Component& component,
                     Endpoint& server,
                     bool is_member);
  void add_addresses(std::size_t destination, const Directory& directory);
  void fill(Record& record,
            const std::vector<std::size_t>& destinations,
            const Directory& directory);
  [[nodiscard]] Address* look_up(Record& record, std::uint64_t user);
  /// Follows the answers through other names. Null if they end without a server.
  [[nodiscard]] std::pair<Record*, Address*> resolve(const Request& request);
  [[nodiscard]] std::size_t number_of(Endpoint& server);
  [[nodiscard]] bool has_healthy_address(int aliases_left) const;
  [[nodiscard]] Address& choose(const Record& record);
  [[nodiscard]] bool fails_open(const Record& record) const;
  [[nodiscard]] std::ptrdiff_t open_records() const;
  void on_check(Address& address, bool is_up);
  void count_vote(const Endpoint& server, const Dns& checker, bool is_up);
  void set_health(Address& address, bool is_up);

  Options options_;
  RandomStream random_;
  std::deque<Address> addresses_;
  std::vector<Endpoint*> servers_;                            // also those behind other names
  std::unordered_map<const Endpoint*, std::size_t> numbers_;  // in `servers_`; never iterated
  std::optional<OperationId> check_call_;
  std::map<std::vector<std::size_t>, Record> records_;  // by their destinations
  std::map<OperationId, Record*> record_of_;
  std::unique_ptr<HealthChecker> checker_;
  std::vector<Dns*> other_places_;
  std::unordered_map<const Endpoint*, std::set<const Dns*>> missed_by_;  // never iterated
  std::int64_t lookups_ = 0;
  Time answered_at_{0};
  bool has_distant_callers_ = false;
  bool has_loop_ = false;
};

void declare(Declaration<Dns::Options>& keys);

}  // namespace napkin::components
