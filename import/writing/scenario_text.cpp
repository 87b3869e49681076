#include "import/writing/scenario_text.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/traces/facts_file.h"
#include "import/traces/names.h"
#include "import/traces/open_waits.h"
#include "import/writing/cpu_text.h"
#include "import/writing/deployment_text.h"
#include "import/writing/evidence_text.h"
#include "import/writing/steps_text.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/scenario/input_basis.h"

namespace napkin::traced {

namespace {

constexpr const char* kOrigins =
    "Times, shares and the order of calls are those of the spans. \"work\" is the part of a time "
    "that "
    "the CPU seconds explain, and \"wait\" is the rest. A timeout without a comment is ten times "
    "the "
    "longest traced call, and at least 1s.";

std::string_view role_text(const Component& component, bool is_of_log) {
  return is_of_log                          ? "the access log"
         : component.role == Role::kService ? "server spans"
         : component.role == Role::kQueue
             ? "producer and consumer spans; the broker has the defaults"
             : "client spans";
}

class ScenarioWriter {
 public:
  explicit ScenarioWriter(Written written)
      : written_(std::move(written)),
        requests_(written_.requests),
        facts_(written_.facts),
        model_(written_.model),
        open_(open_waits(requests_, facts_, model_, rate_of(requests_, facts_))) {
    Names parameters("value", {"load", "cpu_saving"});
    for (const Component& component : requests_.components) {
      static_cast<void>(names_.add(component.name));
    }
    for (std::size_t index = 0; index < requests_.components.size(); ++index) {
      const std::string& name = requests_.components[index].name;
      if (model_.processors[index].is_known) {
        written_.cpu_names[index] = parameters.add(name + "_cpu");
      }
      const ComponentFacts& known = facts_.components[index];
      if (requests_.components[index].role == Role::kService && known.threads.limits() &&
          known.is_blocking.value_or(known.threads.value > 1)) {
        written_.thread_names[index] = parameters.add(name + "_threads");
      }
      if (known.workers.value) {
        worker_names_[index] = parameters.add(name + "_workers");
      }
      if (facts_.components[index].has_balancer()) {
        written_.balancer_names[index] = names_.add(name + "_service");
      }
      for (const auto& [callee, size] : facts_.components[index].pools) {
        if (size.limits()) {
          written_.pool_names[{index, callee}] = parameters.add(name + "_pool");
        }
      }
    }
    for (const Places& places : requests_.limits) {
      written_.place_names.push_back(
          parameters.add(requests_.components[places.component].name + "_places"));
    }
    Names caches("cache");
    for (std::size_t index = 0; index < requests_.caches.size(); ++index) {
      if (const CachedObjects& cache = requests_.caches[index]; cache.is_modelled()) {
        std::string name = requests_.components[cache.component].name;
        std::ranges::replace(name, '-', '_');  // formulas use it
        written_.cache_names[index] = caches.add(name);
      }
    }
    for (const OpenWait& wait : open_) {
      written_.open_names[wait.component] =
          parameters.add(requests_.components[wait.component].name + "_places");
    }
  }

  WrittenScenario write(const ScenarioOptions& options) {
    std::string text = head_text(
        options.name, joined(options.remarks, {kOrigins}), open_questions(facts_, requests_));
    text += parameters_text() + waits_text() + caches_text(written_) + places_text() +
            "\ncomponents:\n" + users_text();
    for (std::size_t index = 0; index < requests_.components.size(); ++index) {
      const Component& component = requests_.components[index];
      const std::string traced =
          component.traced_name == component.name ? "" : quote(component.traced_name) + ", ";
      text += fmt::format("\n  {}:  # {}{}from {}\n",
                          component.name,
                          traced,
                          component.system.empty() ? "" : printable(component.system) + ", ",
                          role_text(component, requests_.log.has_value()));
      text += component.role == Role::kQueue ? queue_text(index)
                                             : service_text(index) + controls_text(index);
      add_places(index);
    }
    if (written_.has_probe) {
      text += fmt::format("  {}: {{kind: service, on: {{mark: [{{return: ok}}]}}}}\n", kProbe);
    }
    text += fmt::format("\nrun: {{seed: 1, {}}}\n",
                        run_length(requests_, model_, rate_of(requests_, facts_), 20'000));
    places_["components.users.arrivals"] =
        facts_.load.value ? facts_.load.place : facts_.sampling.place;
    for (const auto& [name, cores] : facts_.machines) {
      places_["machines." + name] = cores.place;
    }
    places_["expect"] = facts_.latency_limit.place;
    EvidenceKeys evidence = options.evidence;
    evidence.saving_follows = component_with_saving(written_, rate_of(requests_, facts_));

    for (const OpenWait& wait : open_) {
      evidence.waits.emplace_back(written_.open_names.at(wait.component), wait.enough_for);
    }
    for (const CachedObjects& cache : requests_.caches) {
      if (!cache.is_modelled()) {
        add_once(evidence.fixed_hit_ratios, requests_.components[cache.component].name);
      }
    }
    for (const auto& [index, parameter] : written_.cpu_names) {
      if (facts_.components[index].threads.value == 1 && !written_.thread_names.contains(index)) {
        evidence.one_thread.push_back(requests_.components[index].name);
      }
    }
    for (const auto& [index, parameter] : worker_names_) {
      places_["params." + parameter] = facts_.components[index].workers.place;
    }
    return {text + objectives_text() + evidence_text(evidence), places_};
  }

 private:
  void add_places(std::size_t index) {
    const ComponentFacts& known = facts_.components[index];
    const std::string path = "components." + requests_.components[index].name;
    const bool has_threads =
        facts_.usable_cores(index, requests_.components[index].role) == known.threads.value;
    places_[path + ".replicas"] = known.replicas.place;
    places_[path + ".cores"] = has_threads ? known.threads.place : known.cores.place;
    std::size_t consumers = 0;
    for (const Operation& operation : model_.operations) {
      if (operation.queues.contains(index)) {
        places_[fmt::format("{}.consumers[{}]", path, consumers++)] =
            facts_.components[operation.component].workers.place;
      }
    }
  }

  [[nodiscard]] std::string load_origin() const {
    if (facts_.load.value) {
      return facts_.load.origin;
    }
    const std::string traced = fmt::format("{} traces in {}",
                                           reports::grouped(requests_.entries),
                                           reports::duration(requests_.seconds * 1e9));
    return facts_.rate(requests_)  ? fmt::format("{}, sampling {} ({})",
                                                traced,
                                                reports::percent(*facts_.sampling.value),
                                                facts_.sampling.origin)
           : requests_.seconds > 0 ? traced + "; too low if the traces are sampled"
                                   : "placeholder";
  }

  [[nodiscard]] std::string parameters_text() const {
    std::string lines = cpu_parameters_text(written_, rate_of(requests_, facts_));
    for (const auto& [index, parameter] : written_.thread_names) {
      const Fact& threads = facts_.components[index].threads;
      lines += fmt::format("  {}: {}  # threads or processes of each replica ({})\n",
                           parameter,
                           threads.value.value_or(1),
                           printable(threads.origin));
    }
    for (const auto& [index, parameter] : worker_names_) {
      const ComponentFacts& known = facts_.components[index];
      lines += fmt::format("  {}: {}  # messages at once ({}, times the replicas)\n",
                           parameter,
                           known.workers.value.value_or(1) * known.replicas.value.value_or(1),
                           printable(known.workers.origin));
    }
    for (const auto& [ends, parameter] : written_.pool_names) {
      const Fact& size = facts_.components[ends.first].pools.at(ends.second);
      lines += fmt::format("  {}: {}  # connections to {} ({})\n",
                           parameter,
                           *size.value,
                           requests_.components[ends.second].name,
                           printable(size.origin));
    }
    return measured_cpu_text(written_) +
           fmt::format(
               "\nparams:\n  load: {}  # {}\n",
               format_quantity(QuantityKind::kRate, round_to_digits(rate_of(requests_, facts_), 3)),
               printable(load_origin())) +
           lines;
  }

  [[nodiscard]] std::string waits_text() const {
    std::string text;
    for (std::size_t index = 0; index < requests_.limits.size(); ++index) {
      const Places& places = requests_.limits[index];
      text += fmt::format("  {}: {}  # requests in its wait at once ({})\n",
                          written_.place_names[index],
                          places.count,
                          printable(places.origin));
    }
    for (const OpenWait& wait : open_) {
      text += fmt::format(
          "  {0}: {1} ({2} to {1})  # requests in its wait at once; {1} stands for unknown\n",
          written_.open_names.at(wait.component),
          kUnknownPlaces,
          wait.fewest);
    }
    return text;
  }

  [[nodiscard]] std::string places_text() const {
    std::string text = fmt::format(
        "\nregions:  # {1}\n  here: {{same_machine: {{latency: {0}}}, same_zone: {{latency: "
        "{0}}}}}\n",
        time_text(model_.network),
        model_.network > 1000
            ? "half of the shortest time between a client span and its server span"
            : "the times of the spans contain the network");
    text += facts_.machines.empty() ? "" : "machines:  # from the facts\n";
    for (const auto& [name, cores] : facts_.machines) {
      text += fmt::format("  {}: {{vcpus: {}, vcpu_is: core}}\n", name, *cores.value);
    }
    return text;
  }

  [[nodiscard]] std::string users_text() const {
    std::vector<const Operation*> entries;
    for (const Operation& operation : model_.operations) {
      if (operation.entries > 0) {
        entries.push_back(&operation);
      }
    }
    const Lines shares = shares_text(
        collected(entries, [](const Operation* one) { return static_cast<double>(one->entries); }));
    std::string text = fmt::format(
        "  users:\n    kind: clients\n    arrivals: {{poisson: \"{{load}}\"}}\n    timeout: {}\n   "
        " requests:\n",
        time_text(written_.longest_timeout()));
    for (std::size_t index = 0; index < entries.size(); ++index) {
      const std::string& row = model_.rows[entries[index]->row].name;
      text += fmt::format("      - {{call: {}, share: {}{}}}\n",
                          written_.address_of(*entries[index]),
                          shares[index],
                          row == entries[index]->name ? "" : ", as: " + row);
    }
    return text;
  }

  [[nodiscard]] std::string queue_text(std::size_t queue) const {
    std::string text = "    kind: queue\n    consumers:\n";
    for (const Operation& operation : model_.operations) {
      const ComponentFacts& known = facts_.components[operation.component];
      if (operation.queues.contains(queue)) {
        text += fmt::format("      - {{call: {}, workers: {}, in_order: false, attempts: 1{}}}{}\n",
                            written_.address_of(operation),
                            known.workers.value
                                ? fmt::format("\"{{{}}}\"", worker_names_.at(operation.component))
                                : "10000",
                            timeout_text(written_.timeout_of(operation)),
                            known.workers.value ? "" : "  # workers: placeholder");
      }
    }
    return text;
  }

  [[nodiscard]] std::string service_text(std::size_t index) const {
    const ComponentFacts& known = facts_.components[index];
    const Processor& processor = model_.processors[index];
    std::string text = "    kind: service\n";
    if (known.replicas.value > 1 ||
        (known.replicas.value && requests_.components[index].role == Role::kService)) {
      text +=
          key_line("replicas", fmt::format("{:.0f}", *known.replicas.value), known.replicas.origin);
    }
    if (const std::optional<double> cores =
            facts_.usable_cores(index, requests_.components[index].role)) {
      const std::string& origin =
          cores == known.threads.value ? known.threads.origin : known.cores.origin;
      text += key_line("cores",
                       fmt::format("{}", std::ceil(*cores)),
                       (origin.empty() ? "those of the machine" : origin) +
                           (*cores < processor.cores
                                ? fmt::format("; the limit of {} makes the work longer", *cores)
                                : ""));
    }
    text += processor.is_shared
                ? key_line("order", "processor_sharing", "its threads take turns on the cores")
                : "";
    for (const auto& [key, value, origin] : pod_keys(known.deployed.value_or(Deployed{}))) {
      text += key_line(key, value, origin);
    }
    text += known.machine.empty() ? "" : fmt::format("    machine: {}\n", known.machine);
    text += holds_text(written_, index) + "    on:\n";
    std::set<std::string> pools;
    for (const Operation& operation : model_.operations) {
      if (operation.component != index) {
        continue;
      }
      text += fmt::format(
          "      {}:  # {}: {} traced{}\n",
          operation.name,
          printable(operation.traced_name),
          reports::grouped(operation.visits),
          operation.timeout > 0 ? "; failed calls end after " + time_text(operation.timeout) : "");
      text +=
          fmt::format("{}\n", fmt::join(indented(steps_of(written_, operation, pools), 8), "\n"));
    }
    return text;
  }

  std::string controls_text(std::size_t index) {
    const ComponentFacts& known = facts_.components[index];
    const std::string& name = requests_.components[index].name;
    std::string text;
    if (known.has_balancer()) {
      Lines operations;
      for (const Operation& operation : model_.operations) {
        if (operation.component == index) {
          operations.push_back(name + "." + operation.name);
        }
      }
      text += fmt::format("  {}:\n{}    timeout: {}\n",
                          written_.balancer_names.at(index),
                          balancer_text(*known.deployed, name, operations),
                          time_text(written_.longest_timeout()));
      places_["components." + written_.balancer_names.at(index)] = known.deployed->probe->place;
    }
    if (known.deployed && known.deployed->autoscaler && model_.processors[index].is_known) {
      const std::string controller = names_.add(name + "_autoscaler");
      places_["components." + controller] = known.deployed->autoscaler->place;
      const double cores = facts_.usable_cores(index, requests_.components[index].role).value();
      text += fmt::format("  {}:\n{}",
                          controller,
                          autoscaler_text(*known.deployed, name, std::ceil(cores) / cores));
    }
    return text;
  }

  /// The traced failures do not count against the limit of the latency.
  [[nodiscard]] std::string objectives_text() const {
    std::map<std::size_t, std::pair<double, double>> failures;  // and requests, by entry component
    for (const Request& request : requests_.all) {
      if (request.is_entry() && requests_.components[request.component].role == Role::kService) {
        failures[request.component];
      }
    }
    for (const Request& request : requests_.all) {
      if (const auto found = failures.find(request.component); found != failures.end()) {
        found->second.first += request.failed ? 1 : 0;
        ++found->second.second;
      }
    }
    std::string text;
    for (const auto& [index, counts] : failures) {
      const std::string& name = requests_.components[index].name;
      const double share = counts.first / counts.second;
      if (facts_.latency_limit.limits()) {
        text += fmt::format("  - p99({}{}) < {}  # {}\n",
                            name,
                            share > 0 ? ", ok" : "",
                            time_text(*facts_.latency_limit.value),
                            printable(facts_.latency_limit.origin));
      }
      if ((facts_.latency_limit.limits() || share > 0) && share < 0.85) {
        text += fmt::format("  - error_rate({}) < {:.2g}%  # assumed; traced: {}\n",
                            name,
                            1 + 115 * share,
                            reports::percent(share));
      }
    }
    return text.empty() ? text : "expect:\n" + text;
  }

  Written written_;
  const Requests& requests_;
  const Facts& facts_;
  const Model& model_;
  std::vector<OpenWait> open_;
  std::map<std::size_t, std::string> worker_names_;  // by component
  Names names_{"service"};                           // of components
  std::map<std::string, Node> places_;
};

}  // namespace

WrittenScenario scenario_text(const Requests& requests,
                              const Facts& facts,
                              const Model& model,
                              const ScenarioOptions& options) {
  return ScenarioWriter({requests, facts, model, options.has_probe}).write(options);
}

double rate_of(const Requests& requests, const Facts& facts) {
  return facts.rate(requests).value_or(
      requests.seconds > 0 ? static_cast<double>(requests.entries) / requests.seconds : 1);
}

std::string run_length(const Requests& traced, const Model& model, double rate, double requests) {
  double slow = 0;
  for (const EntryRow& row : model.rows) {
    slow = std::max(slow, quantile_of(row.latencies, 0.99) / 1e9);
  }
  const double measured = std::clamp(requests / rate, 10 * slow, 1e7);
  double warm_up = round_to_digits(std::max(3 * slow, measured / 50), 1);
  for (const CachedObjects& cache : traced.caches) {
    warm_up = std::max(warm_up, cache.is_modelled() ? 2 * cache.ttl / 1e9 : 0);
  }
  return fmt::format("warm_up: {}, duration: {}",
                     time_text(1e9 * warm_up),
                     time_text(1e9 * std::max(round_to_digits(warm_up + measured, 2),
                                              round_to_digits(1.2 * warm_up, 2))));
}

}  // namespace napkin::traced
