#pragma once

#include <memory>    // unique_ptr
#include <optional>  // optional
#include <string>    // string
#include <utility>   // pair
#include <vector>    // vector

#include "models/common/servers/fleet.h"
#include "models/common/steps/step_operations.h"
#include "sim/component/component_kind.h"
#include "sim/component/directory.h"
#include "sim/component/roster.h"

namespace napkin::components {

/// An application server: the scenario writes its logic as steps. Each request runs the steps of
/// its operation as one process on one of the replicas.
class Service final : public Component, public Roster {
 public:
  static constexpr std::string_view kKind = "service";
  static constexpr std::string_view kSynonyms =
      "server app application api backend web microservice tomcat node lambda function worker";

  struct Options {
    FleetKeys fleet;
    HoldsKeys holds;       ///< in the memory of each replica
    SettingKeys settings;  ///< that steps read
    OnKeys on;
  };

  [[nodiscard]] static Profile profile(const Options& options);

  Service(const ComponentContext& context, const Options& options);
  ~Service() override;

  void connect(const Directory& directory) override;
  std::int64_t resize(std::int64_t by) override;
  std::optional<double> set(std::string_view key, double value) override;

  [[nodiscard]] std::size_t instances_in_use() const override { return in_use_; }

  bool start_instance(const Places& places) override;
  bool replace_instance(std::size_t index, const Places& places) override;
  [[nodiscard]] bool has_retired(const Endpoint& instance) const override;

  Endpoint* route(const Request& request, Host& caller, const Endpoint* avoid) override;
  void on_outcome(Host& caller, Endpoint& chosen, const Reply& reply, Duration latency) override;
  [[nodiscard]] std::string layout() const override;
  void restart_statistics() override;
  void report_warnings(std::vector<std::string>& warnings) const override;

 private:
  friend void declare(Measures<Service>& measures);

  class Replica;

  [[nodiscard]] Host::Options next_host() const;
  [[nodiscard]] bool find_place(const Places& places);
  void add_replica();
  void connect_replica(std::size_t index);

  Options options_;
  StepPrograms programs_;
  std::optional<Directory> directory_;
  std::vector<const Machines*> machines_;
  std::size_t in_use_ = 0;   // replicas that get requests, unless retired; later ones are removed
  std::size_t skipped_ = 0;  // places that were down when their turn came
  std::vector<std::unique_ptr<Replica>> replicas_;
  std::vector<PartMeasure> measures_;  // of the kind, and of the caches that the replicas hold
  Fleet fleet_;
};

void declare(Declaration<Service::Options>& keys);

}  // namespace napkin::components
