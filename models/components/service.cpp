#include "models/components/service.h"

#include <algorithm>
#include <span>
#include <utility>

#include "models/common/calls/tied_server.h"
#include "sim/base/printable.h"
#include "sim/component/machines.h"

namespace napkin::components {

namespace {

const ComponentRegistration<Service> registration;

constexpr std::int64_t kReplicasMax = 10'000;  // also the maximum of the key `replicas`

/// A quantity of any unit.
Value<Quantity> setting_value() {
  Value<Quantity> value{values::node().info, {}};
  value.read = [](const Node& node, const ValueInfo&, const ReadContext& context) {
    Parsed<Quantity> read = node.is_scalar() ? parse_any_quantity(node.text()) : Parsed<Quantity>{};
    if (!read) {
      context.diagnostics.error(node, "expected a number or a quantity", "write such as 5%");
    }
    return read;
  };
  return value;
}

}  // namespace

void declare(Declaration<Service::Options>& keys) {
  keys.about("An application server: replicas that run the steps of each operation");
  keys.include(&Service::Options::fleet);
  keys.map_of("holds", &Service::Options::holds, held_value())
      .help(
          "structures in the memory of each replica; steps call them like components, without a "
          "message, and a crash empties them");
  keys.map_of("settings", &Service::Options::settings, setting_value())
      .help(
          "values that steps read by their names, such as canary: 5%; a timeline or a controller "
          "may change them");
  keys.map_of("on", &Service::Options::on, values::list_of(values::object<Step>()))
      .at_least(1)
      .required()
      .help("the steps of each operation");
  keys.check([](const Service::Options& options, const KeyPlaces& places) {
    StepScope scope;
    for (const auto& [name, value] : options.settings) {
      if (!scope.add_variable(name, value.kind)) {
        places.error("settings", quote(name) + " is a name of the request", "choose another name");
      }
    }
    check_operations(options.on, options.holds, options.settings, places);
  });
}

Profile Service::profile(const Options& options) {
  const std::int64_t replicas = options.fleet.replicas;
  Profile profile = options.fleet.host.profile("replicas", replicas);
  profile.instances = "replicas";
  profile.are_instances_interchangeable = true;
  for (const auto& [name, value] : options.settings) {
    profile.settings.push_back({name, value.kind});
  }
  add_operations(options.on, options.holds, options.settings, replicas, profile);
  return profile;
}

/// One instance: runs the steps of all operations on its host.
class Service::Replica final : public TiedServer {
 public:
  using TiedServer::TiedServer;

  /// `number` is different for all replicas, in all regions.
  void connect(const Service& service, const Directory& directory, std::uint64_t number) {
    if (!service.options_.holds.empty()) {
      held_ = std::make_unique<HeldInMemory>(service.options_.holds, host(), number, directory);
    }
    steps_.connect(host(), held_.get(), service.programs_, directory);
  }

  Task<Reply> handle(const Request& request, Packet& packet) override {
    return steps_.run(request, packet);
  }

  [[nodiscard]] Caller::Counts calls() const { return steps_.calls(); }

  [[nodiscard]] const Held& held() const { return *held_; }

  void restart_counts() {
    steps_.restart_statistics();
    if (held_) {
      held_->restart_statistics();
    }
  }

  void retire() { is_retired_ = true; }

  [[nodiscard]] bool is_retired() const { return is_retired_; }

 private:
  bool is_retired_ = false;
  std::unique_ptr<Held> held_;  // null if it holds nothing
  StepRunners steps_;
};

Service::Service(const ComponentContext& context, const Options& options)
    : Component(context),
      options_(options),
      programs_(compile_operations(options_.on, options_.holds, options_.settings)),
      machines_(context.machines),
      fleet_(options_.fleet, kernel(), random("balance")) {
  for (std::int64_t index = 0; index < options_.fleet.replicas; ++index) {
    add_replica();
  }
  in_use_ = replicas_.size();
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
  replicas_.push_back(std::make_unique<Replica>(host, host.name()));
  options_.fleet.host.limit(*replicas_.back());
  add_endpoint(*replicas_.back());
  fleet_.add(*replicas_.back());
}

/// Instances that were removed return first. A removed instance finishes its requests.
std::int64_t Service::resize(std::int64_t by) {
  const auto is_active = [](const auto& replica) { return !replica->is_retired(); };
  const std::int64_t before = std::ranges::count_if(std::span(replicas_).first(in_use_), is_active);
  const std::int64_t wanted = std::clamp(before + by, std::int64_t{1}, kReplicasMax);
  for (std::int64_t members = before; members > wanted;) {
    members -= is_active(replicas_[--in_use_]) ? 1 : 0;
  }
  for (std::int64_t members = before; members < wanted;) {
    if (in_use_ == replicas_.size()) {
      add_replica();
      connect_replica(in_use_);
    }
    members += is_active(replicas_[in_use_++]) ? 1 : 0;
  }
  fleet_.use_first(in_use_);
  return wanted - before;
}

bool Service::start_instance(const Places& places) {
  std::size_t next = in_use_;
  while (next < replicas_.size() &&
         (replicas_[next]->is_retired() || !places.is_live(replicas_[next]->host()))) {
    replicas_[next++]->retire();
  }
  return (next < replicas_.size() || find_place(places)) && resize(1) == 1;
}

bool Service::replace_instance(std::size_t index, const Places& places) {
  if (!start_instance(places)) {
    return false;
  }
  replicas_[index]->retire();
  fleet_.use_first(in_use_);
  return true;
}

bool Service::has_retired(const Endpoint& instance) const {
  const auto* const replica = dynamic_cast<const Replica*>(&instance);
  return replica != nullptr && replica->is_retired();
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
  replicas_[index]->connect(*this, *directory_, number);
}

Endpoint* Service::route(const Request& request, Host&, const Endpoint* avoid) {
  return fleet_.choose(request, avoid);
}

void Service::on_outcome(Host&, Endpoint& chosen, const Reply& reply, Duration latency) {
  fleet_.on_outcome(chosen, reply.status, latency);
}

std::string Service::layout() const {
  return options_.fleet.replicas == 1 ? "" : std::to_string(options_.fleet.replicas) + " replicas";
}

void Service::restart_statistics() {
  Component::restart_statistics();
  for (const auto& replica : replicas_) {
    replica->restart_counts();
  }
}

void declare(Measures<Service>& measures) {
  measures
      .ratio("attempts",
             [](const Service& service, std::size_t replica) {
               const Caller::Counts counts = service.replicas_[replica]->calls();
               return Reading(counts.attempts, counts.requests);
             })
      .unit(QuantityKind::kNumber, "per request")
      .of_run(1)
      .help("messages sent for each request: one, and one for each retry");
}

}  // namespace napkin::components
