#pragma once

#include <memory>    // unique_ptr
#include <optional>  // optional
#include <string>    // string
#include <utility>   // pair
#include <vector>    // vector

#include "models/common/client/callee.h"
#include "models/common/servers/fleet.h"
#include "models/common/servers/life/life_keys.h"
#include "models/common/steps/step_operations.h"
#include "sim/component/component_kind.h"
#include "sim/component/directory.h"
#include "sim/component/roster.h"
#include "sim/kernel/timer.h"

namespace napkin::components {

class OnDemand;

/// An application server: the scenario writes its logic as steps. Each request runs the steps of
/// its operation as one process on one of the replicas.
class Service final : public WithClients<>, public Roster {
 public:
  static constexpr std::string_view kKind = "service";
  static constexpr std::string_view kSynonyms =
      "server app application api backend web microservice tomcat node lambda function worker";

  struct Options {
    FleetKeys fleet;
    LifeKeys life;
    HoldsKeys holds;       ///< in the memory of each replica
    SettingKeys settings;  ///< that steps read
    OnKeys on;
    std::vector<std::pair<std::string, NumberKey>> overhead;

    /// The operations, each with its overhead as the first step.
    [[nodiscard]] OnKeys steps() const;

    [[nodiscard]] ClientChoices client_choices() const {
      return {.of_server = !life.on_demand, .of_balance = true, .of_list = true};
    }
  };

  [[nodiscard]] static Profile profile(const Options& options);

  Service(const ComponentContext& context, const Options& options);
  ~Service() override;

  void connect(const Directory& directory) override;
  std::int64_t resize(std::int64_t by) override;
  std::optional<double> set(std::string_view key, double value) override;

  [[nodiscard]] std::size_t instances_in_use() const override { return in_use_; }

  /// Replicas on demand are chosen by the service alone.
  [[nodiscard]] bool places_requests() const override { return on_demand_ != nullptr; }

  /// Begins a rolling deployment.
  void roll(const RollKeys& keys);

  [[nodiscard]] const std::vector<Listing>& subscribe(Duration delay) override;

  [[nodiscard]] std::size_t first_instances() const override {
    return static_cast<std::size_t>(options_.fleet.replicas);
  }

  bool start_instance(const Places& places) override;
  bool replace_instance(std::size_t index, const Places& places) override;
  [[nodiscard]] bool has_retired(const Endpoint& instance) const override;

  [[nodiscard]] bool outlives(const HostLoss& loss) const override;

  // With on_demand, the service is its own target. Otherwise each caller has a client.
  [[nodiscard]] Target& client_for(Host& caller, const Request& request) override;
  Endpoint* route(const Request& request, Host& caller, const Endpoint* avoid) override;
  void on_outcome(Host& caller, Endpoint& chosen, const Reply& reply, Duration latency) override;
  bool on_posted(Host& caller, Endpoint& chosen) override;

  [[nodiscard]] std::string layout() const override;
  void restart_statistics() override;
  void report_warnings(std::vector<std::string>& warnings) const override;

 private:
  friend void declare(Measures<Service>& measures);

  class Replica;

  /// A deployment in progress.
  struct Rollout {
    RollKeys keys;
    std::int64_t surplus = 0;  ///< replicas that it has added, less those that it has removed
  };

  [[nodiscard]] std::unique_ptr<Client> make_client(const Client::Setup& setup) override;
  [[nodiscard]] Host::Options next_host() const;
  [[nodiscard]] bool find_place(const Places& places);
  void add_replica();
  void connect_replica(std::size_t index);
  [[nodiscard]] std::vector<Replica*> members() const;
  void stop(Replica& replica);
  /// Lists the members that are ready, and no other replicas.
  void publish();
  void warn_of_unused_client(std::vector<std::string>& warnings) const;
  void warn_of_leak(std::vector<std::string>& warnings) const;

  void advance_roll();
  void retire_old(Rollout& rollout, std::int64_t available_min);
  [[nodiscard]] bool is_available(const Rollout& rollout, const Replica& replica) const;
  void record_roll();

  Options options_;
  OnKeys operations_;  // the programs refer to these steps
  StepPrograms programs_;
  std::optional<Directory> directory_;
  std::vector<const Machines*> machines_;
  std::size_t in_use_ = 0;   // replicas that get requests, unless retired; later ones are removed
  std::size_t skipped_ = 0;  // places that were down when their turn came
  std::vector<std::unique_ptr<Replica>> replicas_;
  std::vector<PartMeasure> measures_;    // of the kind, and of the caches that the replicas hold
  RandomStream choices_;                 // of all its clients
  std::shared_ptr<OnDemand> on_demand_;  // null if the replicas always run
  std::vector<Listing> listings_;
  Duration learned_after_{0};  // by the slowest caller
  bool has_direct_callers_ = false;
  bool is_supervised_;
  std::optional<Law> start_up_;  // of the newest version
  std::optional<Rollout> rollout_;
  Timer roll_step_;
};

void declare(Declaration<Service::Options>& keys);
void declare(Actions<Service>& actions);

}  // namespace napkin::components
