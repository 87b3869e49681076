// The keys of a service.
#include <algorithm>
#include <chrono>
#include <utility>

#include "models/components/service.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::components {

namespace {

/// A quantity of any unit.
Value<Quantity> setting_value() {
  Value<Quantity> value{values::node().info, {}};
  value.read = [](const Node& node, const ValueInfo&, const ReadContext& context) {
    Parsed<Quantity> read = node.is_scalar() ? parse_any_quantity(node.text()) : Parsed<Quantity>{};
    if (!read) {
      context.diagnostics.error(node, "expected a number or a quantity", "for example, write 5%");
    }
    return read;
  };
  return value;
}

bool is_default_of_fleet(const FleetKeys& keys) {
  return keys.is_round_robin() && keys.weights.empty() && keys.eject_for == std::chrono::seconds(1);
}

void check_life_of(const Service::Options& options, const KeyPlaces& places) {
  const LifeKeys& life = options.life;
  const std::vector<std::string> operations =
      collected(options.on, [](const auto& operation) { return operation.first; });
  for (const auto& [key, probe] :
       {std::pair("readiness", life.readiness), std::pair("liveness", life.liveness)}) {
    if (probe && probe->call && std::ranges::count(operations, *probe->call) == 0) {
      places.error(key,
                   "expected an operation of this service in call, found " + quote(*probe->call),
                   suggestion(*probe->call, operations));
    }
  }
  if (!life.on_demand) {
    return;
  }
  if (life.on_demand->warm > options.fleet.replicas) {
    places.error("on_demand", "warm is larger than replicas", "replicas is the most that run");
  }
  for (const std::string key : {"balance", "weights", "eject_for"}) {
    if (places.given(key) && !is_default_of_fleet(options.fleet)) {
      places.error(key, key + " has no effect with on_demand", "remove " + key);
    }
  }
}

}  // namespace

OnKeys Service::Options::steps() const {
  OnKeys all = on;
  for (const auto& [operation, time] : overhead) {
    if (auto* const found = find_in(all, operation, &OnKeys::value_type::first)) {
      found->second.emplace(found->second.begin())->work = time;
    }
  }
  return all;
}

void declare(Declaration<Service::Options>& keys) {
  keys.about("An application server: replicas that run the steps of each operation");
  keys.include(&Service::Options::fleet);
  keys.include(&Service::Options::life);
  keys.duration("idle_timeout", &Service::Options::idle_timeout)
      .role(KeyRole::kPeriod)
      .more_than("0s")
      .help(
          "a replica closes a connection of a balancer or a pool that is idle for this long; "
          "default: never")
      .setting()
      .more("failures",
            "resets become only rarer, unless it exceeds the idle_timeout of each caller");
  keys.map_of("holds", &Service::Options::holds, held_value())
      .help(
          "structures in the memory of each replica; steps call them like components, without a "
          "message, and a crash empties them");
  keys.map_of("resources", &Service::Options::resources, values::object<ResourceKeys>())
      .help("locks, semaphores and other capacities that steps take with hold");
  keys.map_of("settings", &Service::Options::settings, setting_value())
      .help(
          "values that steps read by their names, such as canary: 5%; a timeline or a controller "
          "may change them, and requests in progress see the change");
  keys.map_of("on", &Service::Options::on, values::list_of(values::object<Step>()))
      .at_least(1)
      .required()
      .help("the steps of each operation");
  keys.map_of("overhead",
              &Service::Options::overhead,
              values::number_key(QuantityKind::kDuration).at_least("0s"))
      .role(KeyRole::kCpuTime)
      .help("by operation, CPU time of each request before its steps, as for parsing it")
      .lumps(Lumping::kTime);
  keys.check([](const Service::Options& options, const KeyPlaces& places) {
    const FleetKeys& fleet = options.fleet;
    if (!fleet.weights.empty() && std::ssize(fleet.weights) != fleet.replicas) {
      places.error("weights", "expected one weight per replica");
    }
    check_life_of(options, places);
    check_client(fleet.client, options.client_choices(), places);
    for (const auto& [operation, time] : options.overhead) {
      if (find_in(options.on, operation, &OnKeys::value_type::first) == nullptr) {
        places.error_at(time.node,
                        "this service has no operation " + quote(operation),
                        suggestion(operation, collected(options.on, &OnKeys::value_type::first)));
      }
    }
    StepScope scope;
    for (const auto& [name, value] : options.settings) {
      if (!scope.add_variable(name, value.kind)) {
        places.error("settings", quote(name) + " is a name of the request", "choose another name");
      }
    }
    check_operations(options.steps(), options.holds, options.settings, options.resources, places);
  });
}

}  // namespace napkin::components
