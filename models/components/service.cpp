#include "models/components/service.h"

#include <algorithm>
#include <span>
#include <utility>

#include "models/common/caching/memory.h"
#include "models/common/calls/caller_pool.h"
#include "models/common/client/fleet_client.h"
#include "models/common/client/idle_end.h"
#include "models/common/locks/held_resource.h"
#include "models/common/servers/life/on_demand.h"
#include "models/components/service_replica.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/component/machines.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/world.h"

namespace napkin::components {

namespace {

const ComponentRegistration<Service> registration;

/// The platform of a function knows which instances it cannot reach.
ClientKeys client_keys_of(const Service::Options& options) {
  return options.fleet.client.value_or(ClientKeys{})
      .over(
          {.learns_after = options.life.learns_after,
           .balance = options.fleet.balance,
           .eject_for = options.fleet.eject_for,
           .unreachable_after = options.life.on_demand ? std::optional<Duration>(0s) : std::nullopt,
           .server_idle = options.idle_timeout});
}

}  // namespace

Profile Service::profile(const Options& options) {
  const std::int64_t replicas = options.fleet.replicas;
  Profile profile = options.fleet.host.profile("replicas", replicas);
  profile.caller_pool = caller_pool_of(options.fleet.client);
  profile.has_affinity = options.fleet.has_affinity();
  profile.instances = "replicas";
  profile.are_instances_interchangeable = true;
  for (const auto& [name, value] : options.settings) {
    profile.settings.push_back({name, value.kind});
  }
  add_limits(options.resources, profile);
  add_operations(options.steps(), options.holds, options.settings, replicas, profile);
  options.life.add_to(profile);
  return profile;
}

Service::Service(const ComponentContext& context, const Options& options)
    : ReplicaSet(
          context,
          client_keys_of(options),
          options.client_choices(),
          {.replicas = options.fleet.replicas, .host = options.fleet.host, .life = options.life}),
      options_(options),
      operations_(options.steps()),
      programs_(compile_operations(operations_, options_.holds, options_.settings)),
      choices_(random("balance")) {
  if (options_.life.on_demand) {
    on_demand_ = std::make_shared<OnDemand>(region(), name(), options_.life);
  }
  add_first_replicas();
  if (on_demand_) {
    hosts().front()->resources().push_back(on_demand_);
  }
}

Endpoint& Service::make_replica(Host& host) {
  HeldResource::add_to(host, name(), options_.resources);
  replicas_.push_back(std::make_unique<Replica>(*this, host));
  if (on_demand_) {
    on_demand_->add(*replicas_.back());
  }
  return *replicas_.back();
}

void Service::on_listed(std::size_t index, bool is_listed) {
  if (on_demand_) {
    on_demand_->set_in_use(index, is_listed);
  }
}

void declare(Actions<Service>& actions) {
  actions.add("roll", &Service::roll).help("new replicas replace all old ones, a few at a time");
}

void Service::roll(const RollKeys& keys) {
  if (on_demand_) {
    on_demand_->replace_all(keys.start_up ? keys.start_up : options_.life.start_up);
    record_roll();
  } else {
    begin_roll(keys);
  }
}

std::optional<double> Service::set(std::string_view key, double value) {
  const auto setting =
      std::ranges::find(options_.settings, key, &std::pair<std::string, Quantity>::first);
  if (setting == options_.settings.end()) {
    return Component::set(key, value);
  }
  for (auto& [name, program] : programs_) {
    program.settings[static_cast<std::size_t>(setting - options_.settings.begin())] = value;
  }
  return std::exchange(setting->second.value, value);
}

Service::~Service() = default;

void Service::connect(const Directory& directory) {
  directory_.emplace(directory);
  for (std::size_t index = 0; index < replicas_.size(); ++index) {
    on_added(index);
  }
  supervise_first_replicas();
  const auto held_by = [](const Component& service, std::size_t replica) -> const Held& {
    return static_cast<const Service&>(service).replicas_[replica]->held();
  };
  measures_ = with_held_caches(measures(), options_.holds, held_by);
  use_measures(measures_);
}

void Service::on_added(std::size_t index) {
  const std::size_t regions = region().world().regions().size();
  const std::uint64_t number = index * regions + static_cast<std::size_t>(region().id());
  replicas_[index]->connect(*directory_, number);
}

std::unique_ptr<Client> Service::make_client(const Client::Setup& setup) {
  if (!region().world().has_begun()) {
    has_direct_callers_ = true;
  }
  if (on_demand_) {
    return on_demand_->make_client(setup);
  }
  return std::make_unique<FleetClient>(
      setup, FleetClient::Balancing{.weights = options_.fleet.weights, .random = choices_});
}

bool Service::outlives(const HostLoss& loss) const {
  const bool has_spare = loss.count_of(endpoints()) < endpoints().size() &&
                         std::ranges::count(options_.fleet.weights, 0) == 0;
  return has_spare && ((on_demand_ && !loss.is_silent) || callers_evade(loss));
}

void Service::settle(const std::shared_ptr<const SettledCache>& cache) {
  for (const auto& replica : replicas_) {
    replica->held().settle(cache);
  }
}

void Service::report(ComponentResult& result) const {
  ReplicaSet::report(result);
  for (std::size_t index = 0; index < options_.holds.size(); ++index) {
    if (const auto& [own_name, held] = options_.holds[index]; held.cache) {
      CacheCounts sum;
      for (const auto& replica : replicas_) {
        sum += replica->held().counts(index);
      }
      report_fill(name() + "." + own_name, sum, *held.cache, result);
    }
  }
}

void Service::report_notices(Notices& notices) const {
  if (std::ranges::any_of(region().world().regions(), [this](const auto& one) {
        return one->decisions().has_path(this, kClosedUnderWay);
      })) {
    notices.add(NoticeCode::kStaleConnections,
                name(),
                worded("{service} closed idle connections just as requests were sent on them, "
                       "which got a reset: make its idle_timeout longer than that of its callers",
                       {{"service", name()}}));
  }
  const FleetKeys& keys = options_.fleet;
  const auto is_idle = [](const Endpoint* replica) { return replica->counts().empty(); };
  if (has_direct_callers_ || std::ranges::all_of(endpoints(), is_idle)) {
    warn_of_unused_weights(keys, name(), notices);
    return;
  }
  warn_of_unused_client(notices);
  for (const auto& [key, is_set] :
       {std::pair("balance", !keys.is_round_robin()),
        std::pair("weights", !keys.weights.empty()),
        std::pair("eject_for", keys.eject_for != 1s),
        std::pair("learns_after", options_.life.learns_after.has_value())}) {
    if (is_set) {
      notices.add(NoticeCode::kNoEffect,
                  name(),
                  name() + "." + key + " has no effect, because the component in front of " +
                      name() + " chooses the replica; a balancer has this key itself");
    }
  }
}

/// A balancer takes the other keys of the section.
void Service::warn_of_unused_client(Notices& notices) const {
  const Node section = options_.fleet.client.value_or(ClientKeys{}).node;
  for (const char* const key : {"timeout",
                                "deadline",
                                "retry",
                                "cancels",
                                "balance",
                                "learns",
                                "learns_after",
                                "views",
                                "eject_for"}) {
    if (section && section.find(key) != nullptr) {
      notices.add(NoticeCode::kNoEffect,
                  name(),
                  name() + ".client." + key + " has no effect, because the component in front of " +
                      name() + " chooses the replica");
    }
  }
}

void Service::report_slow_processes(SlowProcesses& processes) const {
  for (std::size_t index = 0; index < replicas_.size(); ++index) {
    const auto& replica = replicas_[index];
    if (!has_member(index)) {
      continue;
    }
    replica->steps().report_slow_processes(processes);
    if (const MemoryLimit* const memory = replica->memory()) {
      memory->report_slow_processes(processes);
    }
    if (!options_.holds.empty()) {
      replica->held().report_slow_processes(processes);
    }
  }
}

void Service::limit_jump(JumpLimit& limit) const {
  limit_jump_of_steps(name(), programs_, options_.holds, limit);
  if (on_demand_) {
    limit.refuse("the replicas of " + name() + " start on demand",
                 "write fixed replicas instead of on_demand");
  }
}

void Service::add_stocks(Time now, std::vector<Stock>& stocks) {
  ReplicaSet::add_stocks(now, stocks);
  for (std::size_t index = 0; index < replicas_.size(); ++index) {
    if (MemoryLimit* const memory = replicas_[index]->memory();
        memory != nullptr && has_member(index)) {
      stocks.push_back(memory->leak());
    }
  }
}

std::string Service::layout() const {
  if (on_demand_) {
    return "up to " + std::to_string(options_.fleet.replicas) + " on demand";
  }
  return options_.fleet.replicas == 1 ? "" : std::to_string(options_.fleet.replicas) + " replicas";
}

void Service::restart_statistics() {
  ReplicaSet::restart_statistics();
  for (const auto& replica : replicas_) {
    replica->restart_counts();
  }
  if (on_demand_) {
    on_demand_->restart_statistics();
  }
}

}  // namespace napkin::components
