#include "models/components/service.h"

#include <algorithm>
#include <span>
#include <utility>

#include "models/common/client/fleet_client.h"
#include "models/common/servers/life/on_demand.h"
#include "models/components/service_replica.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/component/machines.h"
#include "sim/component/simulator_limit.h"

namespace napkin::components {

namespace {

const ComponentRegistration<Service> registration;

constexpr std::int64_t kReplicasMax = 10'000;  // also the maximum of the key `replicas`

ClientKeys client_keys_of(const Service::Options& options) {
  return options.fleet.client.value_or(ClientKeys{})
      .over({.learns_after = options.life.learns_after,
             .balance = options.fleet.balance,
             .eject_for = options.fleet.eject_for});
}

}  // namespace

Profile Service::profile(const Options& options) {
  const std::int64_t replicas = options.fleet.replicas;
  Profile profile = options.fleet.host.profile("replicas", replicas);
  profile.instances = "replicas";
  profile.are_instances_interchangeable = true;
  for (const auto& [name, value] : options.settings) {
    profile.settings.push_back({name, value.kind});
  }
  add_operations(options.steps(), options.holds, options.settings, replicas, profile);
  options.life.add_to(profile);
  return profile;
}

Service::Service(const ComponentContext& context, const Options& options)
    : WithClients(context, client_keys_of(options), options.client_choices()),
      options_(options),
      operations_(options.steps()),
      programs_(compile_operations(operations_, options_.holds, options_.settings)),
      machines_(context.machines),
      choices_(random("balance")),
      learned_after_(client_keys()->learns_after.value_or(Duration::zero())),
      is_supervised_(options_.life.are_supervised()),
      start_up_(options_.life.start_up),
      roll_step_(kernel()) {
  if (options_.life.on_demand) {
    on_demand_ = std::make_shared<OnDemand>(region(), name(), options_.life);
  }
  for (std::int64_t index = 0; index < options_.fleet.replicas; ++index) {
    add_replica();
    replicas_.back()->listed = Time{0};
  }
  in_use_ = replicas_.size();
  if (on_demand_) {
    hosts().front()->resources().push_back(on_demand_);
  }
}

/// The zones, or the machines, take turns.
Host::Options Service::next_host() const {
  const std::size_t place = replicas_.size() + skipped_;
  Host::Options host = options_.fleet.host.host(
      name() + "[" + std::to_string(replicas_.size()) + "]", region(), place);
  for (const Machines* const machines : machines_) {
    if (&machines->region() == &region()) {
      machines->place(host, place);
    }
  }
  return host;
}

/// Skips places until the next one is usable. False if all places are down.
bool Service::find_place(const Places& places) {
  const Host::Options first = next_host();
  for (Host::Options host = first; !places.is_usable(host);) {
    ++skipped_;
    host = next_host();
    if (host.zone == first.zone && host.machine == first.machine) {
      return false;
    }
  }
  return true;
}

void Service::add_replica() {
  Host& host = add_host(next_host());
  replicas_.push_back(std::make_unique<Replica>(*this, host));
  options_.fleet.host.limit(*replicas_.back());
  add_endpoint(*replicas_.back());
  if (on_demand_) {
    on_demand_->add(*replicas_.back());
  }
}

std::vector<Service::Replica*> Service::members() const {
  std::vector<Replica*> members;
  for (const auto& replica : std::span(replicas_).first(in_use_)) {
    if (!replica->is_retired) {
      members.push_back(replica.get());
    }
  }
  return members;
}

/// Instances that were removed return first. A removed instance finishes its requests.
std::int64_t Service::resize(std::int64_t by) {
  const std::int64_t before = std::ssize(members());
  const std::int64_t wanted =
      within_limit(*hosts().front(),
                   std::max(before + by, std::int64_t{1}),
                   kReplicasMax,
                   "a service has at most 10,000 replicas; write larger ones");
  for (std::int64_t count = before; count > wanted;) {
    Replica& replica = *replicas_[--in_use_];
    if (!replica.is_retired) {
      --count;
      stop(replica);
    }
  }
  for (std::int64_t count = before; count < wanted; ++in_use_) {
    if (in_use_ == replicas_.size()) {
      add_replica();
      connect_replica(in_use_);
    }
    Replica& replica = *replicas_[in_use_];
    count += replica.is_retired ? 0 : 1;
    if (!replica.is_retired && is_supervised_) {
      replica.supervise().start(start_up_);
    }
  }
  publish();
  return wanted - before;
}

void Service::stop(Replica& replica) {
  if (is_supervised_) {
    replica.supervise().stop(options_.life.stop, learned_after_);
  }
}

void Service::publish() {
  for (const auto& replica : replicas_) {
    const bool is_listed = replica->index() < in_use_ && !replica->is_retired &&
                           (replica->supervisor() == nullptr || replica->supervisor()->is_ready());
    if (is_listed != replica->listed.has_value()) {
      replica->listed = is_listed ? std::optional(kernel().now()) : std::nullopt;
      listings_.push_back({kernel().now(), replica->index(), is_listed});
    }
    if (on_demand_) {
      on_demand_->set_in_use(replica->index(), is_listed);
    }
  }
  if (rollout_) {
    roll_step_.set(Duration::zero(), [this] { advance_roll(); });
  }
}

const std::vector<Roster::Listing>& Service::subscribe(Duration delay) {
  learned_after_ = std::max(learned_after_, delay);
  return listings_;
}

bool Service::start_instance(const Places& places) {
  std::size_t next = in_use_;
  while (next < replicas_.size() &&
         (replicas_[next]->is_retired || !places.is_live(replicas_[next]->host()))) {
    replicas_[next++]->is_retired = true;
  }
  return (next < replicas_.size() || find_place(places)) && resize(1) == 1;
}

bool Service::replace_instance(std::size_t index, const Places& places) {
  if (!start_instance(places)) {
    return false;
  }
  replicas_[index]->is_retired = true;
  stop(*replicas_[index]);
  publish();
  return true;
}

bool Service::has_retired(const Endpoint& instance) const {
  const auto* const replica = dynamic_cast<const Replica*>(&instance);
  return replica != nullptr && replica->is_retired;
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
    connect_replica(index);
    if (is_supervised_) {
      replicas_[index]->supervise();
    }
  }
  const auto held_by = [](const Component& service, std::size_t replica) -> const Held& {
    return static_cast<const Service&>(service).replicas_[replica]->held();
  };
  measures_ = with_held_caches(measures(), options_.holds, held_by);
  use_measures(measures_);
}

void Service::connect_replica(std::size_t index) {
  const std::size_t regions = region().world().regions().size();
  const std::uint64_t number = index * regions + static_cast<std::size_t>(region().id());
  replicas_[index]->connect(*directory_, number);
}

std::unique_ptr<Client> Service::make_client(const Client::Setup& setup) {
  if (!region().world().has_begun()) {
    has_direct_callers_ = true;
  }
  return std::make_unique<FleetClient>(
      setup, FleetClient::Balancing{.weights = options_.fleet.weights, .random = choices_});
}

Target& Service::client_for(Host& caller, const Request& request) {
  return on_demand_ ? *this : WithClients::client_for(caller, request);
}

Endpoint* Service::route(const Request& request, Host& caller, const Endpoint* avoid) {
  return on_demand_ ? on_demand_->reserve() : WithClients::route(request, caller, avoid);
}

void Service::on_outcome(Host&, Endpoint& chosen, const Reply&, Duration) {
  if (on_demand_) {
    on_demand_->release(chosen.index());
  }
}

bool Service::on_posted(Host& caller, Endpoint& chosen) {
  on_outcome(caller, chosen, {}, Duration::zero());
  return false;
}

bool Service::outlives(const HostLoss& loss) const {
  const bool has_spare = loss.count_of(endpoints()) < endpoints().size() &&
                         std::ranges::count(options_.fleet.weights, 0) == 0;
  return has_spare && (on_demand_ ? !loss.is_silent : callers_evade(loss));
}

void Service::report_warnings(std::vector<std::string>& warnings) const {
  const FleetKeys& keys = options_.fleet;
  warn_of_leak(warnings);
  const auto is_idle = [](const Endpoint* replica) { return replica->counts().empty(); };
  if (has_direct_callers_ || std::ranges::all_of(endpoints(), is_idle)) {
    warn_of_unused_weights(keys, name(), warnings);
    return;
  }
  warn_of_unused_client(warnings);
  for (const auto& [key, is_set] :
       {std::pair("balance", !keys.is_round_robin()),
        std::pair("weights", !keys.weights.empty()),
        std::pair("eject_for", keys.eject_for != 1s),
        std::pair("learns_after", options_.life.learns_after.has_value())}) {
    if (is_set) {
      warnings.push_back(name() + "." + key + " has no effect, because the component in front of " +
                         name() + " chooses the replica; a balancer has this key itself");
    }
  }
}

/// A balancer takes the other keys of the section.
void Service::warn_of_unused_client(std::vector<std::string>& warnings) const {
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
      warnings.push_back(name() + ".client." + key +
                         " has no effect, because the component in front of " + name() +
                         " chooses the replica");
    }
  }
}

void Service::warn_of_leak(std::vector<std::string>& warnings) const {
  Duration shortest = kTimeMax;
  for (const auto& replica : replicas_) {
    if (const MemoryLimit* const memory = replica->memory()) {
      shortest = std::min(shortest, memory->leak_lasts().value_or(kTimeMax));
    }
  }
  if (shortest != kTimeMax) {
    warnings.push_back("At this load, the leak of " + name() + " fills its memory about " +
                       reports::rough_duration(static_cast<double>(shortest.count())) +
                       " after each start");
  }
}

std::string Service::layout() const {
  if (on_demand_) {
    return "up to " + std::to_string(options_.fleet.replicas) + " on demand";
  }
  return options_.fleet.replicas == 1 ? "" : std::to_string(options_.fleet.replicas) + " replicas";
}

void Service::restart_statistics() {
  Component::restart_statistics();
  for (const auto& replica : replicas_) {
    replica->restart_counts();
  }
  if (on_demand_) {
    on_demand_->restart_statistics();
  }
}

}  // namespace napkin::components
