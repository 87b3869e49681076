#include "import/traces/facts.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/formats/images.h"
#include "import/formats/input_file.h"
#include "import/formats/prometheus.h"
#include "import/formats/yaml_documents.h"
#include "import/traces/facts_file.h"
#include "import/traces/names.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

namespace {

constexpr const char* kFactExtensions = ".yaml .yml .json";

/// The labels that may name a component, the most specific one first.
constexpr std::string_view kComponentLabels =
    "service_name container_label_com_docker_compose_service deployment statefulset container "
    "application app service job name pod";

std::size_t component_named(const Requests& requests, std::string_view name) {
  for (std::size_t index = 0; index < requests.components.size() && !name.empty(); ++index) {
    const Component& component = requests.components[index];
    if (comparable(component.traced_name) == comparable(name)) {
      return index;
    }
  }
  return kNoIndex;
}

void add_conclusions(const Requests& requests, Facts& facts) {
  for (const Component& component : requests.components) {
    ComponentFacts& known = facts.components.emplace_back();
    if (!component.instances.empty()) {
      known.replicas = {static_cast<double>(component.instances.size()), "instances in the traces"};
    } else if (component.role != Role::kService) {
      known.replicas = {1, "one address in the traces"};
    }
    if (component.language == "nodejs" || component.system == "redis") {
      known.threads = {1,
                       component.language == "nodejs" ? "Node.js has one event loop"
                                                      : "Redis runs commands on one thread"};
    }
  }
}

/// By a name, or else as the only store and the only image of a product.
std::size_t component_of(const Deployed& deployed,
                         const std::vector<Deployed>& all,
                         const Requests& requests) {
  std::size_t found = component_named(requests, deployed.name);
  for (const std::string& alias : deployed.aliases) {
    found = found == kNoIndex ? component_named(requests, alias) : found;
  }
  const ImageProduct* const product = product_of_image(deployed.image);
  if (found != kNoIndex || product == nullptr) {
    return found;
  }
  const auto has_image = [product](const Deployed& one) {
    return product_of_image(one.image) == product;
  };
  const auto is_product = [product](const Component& one) {
    return one.system == product->product;
  };
  if (std::ranges::count_if(all, has_image) != 1 ||
      std::ranges::count_if(requests.components, is_product) != 1) {
    return kNoIndex;
  }
  return static_cast<std::size_t>(std::ranges::find_if(requests.components, is_product) -
                                  requests.components.begin());
}

/// Removes the programs that do not run.
std::vector<Deployed> running(std::vector<Deployed> all, std::vector<std::string>& notes) {
  const auto is_stopped = [](const Deployed& one) { return one.replicas == 0; };
  for (const Deployed& one : all) {
    if (is_stopped(one)) {
      notes.push_back(fmt::format("{}: {} has 0 replicas, so its manifest is left out.",
                                  origin_of(one.replicas_at.place.mark()),
                                  one.name));
    }
  }
  std::erase_if(all, is_stopped);
  return all;
}

void add_manifests(const std::vector<Node>& documents, const Requests& requests, Facts& facts) {
  const std::vector<Deployed> all = running(read_manifests(documents, facts.notes), facts.notes);
  std::vector<std::string> untraced;
  for (const Deployed& deployed : all) {
    const std::size_t index = component_of(deployed, all, requests);
    if (index == kNoIndex) {
      untraced.push_back(deployed.name);
      continue;
    }
    ComponentFacts& known = facts.components[index];
    if (known.deployed) {
      facts.notes.push_back(fmt::format("{}: {} is left out, because {} already describes {}.",
                                        deployed.named_at.origin,
                                        deployed.name,
                                        known.deployed->name,
                                        requests.components[index].name));
      continue;
    }
    known.cores = {deployed.cores, deployed.cores_at.origin, deployed.cores_at.place};
    if (requests.components[index].role != Role::kService) {
      known.deployed = {.name = deployed.name};  // further servers of a store are copies
      continue;
    }
    if (deployed.replicas && known.replicas.value && known.replicas.value != deployed.replicas) {
      facts.notes.push_back(fmt::format("{} has {} replicas in {}, and {} instances in the traces.",
                                        deployed.name,
                                        *deployed.replicas,
                                        deployed.replicas_at.origin,
                                        *known.replicas.value));
    }
    if (deployed.replicas) {
      known.replicas = {deployed.replicas, deployed.replicas_at.origin, deployed.replicas_at.place};
    }
    known.deployed = deployed;
  }
  if (!untraced.empty()) {
    facts.notes.push_back(
        fmt::format("In the manifests, but not in the traces: {}.", fmt::join(untraced, ", ")));
  }
}

/// A pod or a container has the name of its component with a prefix or a suffix.
std::size_t component_of(const Metric& metric, const Requests& requests, const Facts& facts) {
  for (std::string_view labels = kComponentLabels; !labels.empty();) {
    const std::string label(take_until(labels, " "));
    const auto found = metric.labels.find(label);
    std::string_view name = found == metric.labels.end() ? std::string_view() : found->second;
    name.remove_prefix(name.rfind('/') + 1);
    for (int cuts = label == "pod" ? 2 : 0; cuts >= 0 && !name.empty(); --cuts) {
      for (std::size_t index = 0; index < facts.components.size(); ++index) {
        const std::optional<Deployed>& deployed = facts.components[index].deployed;
        if ((deployed && deployed->name == name) ||
            comparable(requests.components[index].traced_name) == comparable(name)) {
          return index;
        }
      }
      name = name.substr(0, name.rfind('-'));
    }
  }
  return kNoIndex;
}

/// The fact that a metric other than the CPU time gives; null if there is none.
Fact* fact_of(const Metric& metric, const Requests& requests, std::size_t index, Facts& facts) {
  ComponentFacts& known = facts.components[index];
  const auto resource = metric.labels.find("resource");
  if (is_among(metric.name,
               "kube_deployment_status_replicas_available kube_deployment_status_replicas "
               "kube_deployment_spec_replicas kube_statefulset_replicas")) {
    return requests.components[index].role == Role::kService ? &known.replicas : nullptr;
  }
  if (metric.name == "kube_pod_container_resource_limits") {
    return resource != metric.labels.end() && resource->second == "cpu" ? &known.cores : nullptr;
  }
  if (is_among(metric.name, "tomcat_threads_config_max_threads jetty_threads_config_max")) {
    return &known.threads;
  }
  std::vector<std::size_t> databases;
  for (const std::size_t callee : requests.components[index].callees) {
    if (requests.components[callee].role == Role::kDatabase) {
      databases.push_back(callee);
    }
  }
  const bool is_pool = is_among(metric.name,
                                "hikaricp_connections_max db_client_connections_max "
                                "db_client_connection_max go_sql_max_open_connections");
  return is_pool && databases.size() == 1 ? &known.pools[databases.front()] : nullptr;
}

/// Refuses a series that cannot be a fact of its component. `spaces` has the namespace of the
/// earlier series, by component.
void check_series(const std::filesystem::path& file,
                  const Metric& metric,
                  const std::string& component,
                  std::map<std::string, std::string>& spaces) {
  if (metric.value < 0) {
    refuse_at({file},
              fmt::format("a series of {} has the value {:.4g}", component, metric.value),
              "expected at least 0; query the metric itself");
  }
  const auto space = metric.labels.find("namespace");
  if (space == metric.labels.end()) {
    return;
  }
  const std::string& first = spaces.try_emplace(component, space->second).first->second;
  if (first != space->second) {
    refuse_at({file},
              fmt::format("{} has series in the namespaces {} and {}",
                          component,
                          quote(first),
                          quote(space->second)),
              fmt::format("add a selector to the query, such as {{namespace={}}}", quote(first)));
  }
}

void add_metrics(const std::filesystem::path& file,
                 const Requests& requests,
                 std::map<std::string, std::string>& spaces,
                 Facts& facts) {
  const std::string origin = file.filename().string();
  const Node place = whole_file(file);
  const TimeWindow window{static_cast<double>(requests.first_start) / 1e9,
                          static_cast<double>(requests.last_start) / 1e9};
  std::map<std::pair<std::size_t, std::string>, double> busy;  // cores, by component and metric
  bool is_used = false;
  for (const Metric& metric : read_metrics(file, window)) {
    if (metric.name.empty() && lower_case(origin).find("cpu") == origin.npos) {
      refuse_at(
          {file},
          "the series have no name, so their meaning is unknown",
          "query the metric itself; or put cpu into the name of a file with rates of CPU seconds");
    }
    const std::size_t index = component_of(metric, requests, facts);
    // cAdvisor also reports the sum of each pod, and its pause container.
    const bool is_sum =
        metric.labels.contains("pod") && metric.labels.contains("id") &&
        (!metric.labels.contains("container") || is_among(metric.labels.at("container"), "POD") ||
         metric.labels.at("container").empty());
    if (index == kNoIndex || is_sum || metric.value == 0) {
      continue;
    }
    const std::string& name = requests.components[index].name;
    if (metric.name.empty() ||
        is_among(metric.name,
                 "container_cpu_usage_seconds_total "
                 "process_cpu_seconds_total process_cpu_time_seconds_total")) {
      check_series(file, metric, name, spaces);
      busy[{index, metric.name}] += metric.value;
    } else if (Fact* const fact = fact_of(metric, requests, index, facts)) {
      check_series(file, metric, name, spaces);
      const bool is_whole = fact != &facts.components[index].cores;
      const double value = is_whole ? std::max(1.0, std::round(metric.value)) : metric.value;
      if (fact->origin == origin && std::abs(*fact->value - value) > 1e-6) {
        add_once(facts.notes,
                 fmt::format("{}: {:.4g} of {} overrides {:.4g} of an earlier series of {}.",
                             origin,
                             value,
                             metric.name,
                             *fact->value,
                             name));
      }
      *fact = {value, origin, place};
      is_used = true;
    }
  }
  for (const auto& [key, cores] : busy) {
    facts.components[key.first].cpu_seconds = {cores * requests.seconds, origin, place};
  }
  if (!is_used && busy.empty()) {
    facts.notes.push_back(origin + " has no known metric of a traced component.");
  }
}

}  // namespace

std::optional<double> Facts::rate(const Requests& requests) const {
  if (load.value || !sampling.value || requests.seconds <= 0) {
    return load.value;
  }
  return static_cast<double>(requests.entries) / requests.seconds / *sampling.value;
}

std::optional<double> Facts::usable_cores(std::size_t component, Role role) const {
  const ComponentFacts& known = components[component];
  const std::optional<double> cores = known.cores.value || known.machine.empty()
                                          ? known.cores.value
                                          : machines.at(known.machine).value;
  if (known.threads.value == 1) {
    return std::min(1.0, cores.value_or(1));
  }
  if (!cores || (!known.threads.value && role == Role::kService)) {
    return std::nullopt;
  }
  return std::min(*cores, known.threads.value.value_or(kNoLimit));
}

Facts read_facts(const std::vector<std::string>& paths, const Requests& requests) {
  std::vector<std::filesystem::path> answers;
  std::vector<Node> manifests;
  std::vector<Node> files;
  for (const std::filesystem::path& file : files_of(paths, kFactExtensions)) {
    if (is_prometheus_answer(file)) {
      answers.push_back(file);
      continue;
    }
    for (const Node& document : read_yaml_documents(file)) {
      (is_manifest(document) ? manifests : files).push_back(document);
    }
  }
  Facts facts;
  add_conclusions(requests, facts);
  add_manifests(manifests, requests, facts);
  std::map<std::string, std::string> spaces;
  for (const std::filesystem::path& file : answers) {
    add_metrics(file, requests, spaces, facts);
  }
  for (const Node& document : files) {
    read_facts_file(document, requests, facts);
  }
  return facts;
}

std::vector<Deployed> read_deployed(const std::vector<std::string>& paths,
                                    std::vector<std::string>& notes) {
  std::vector<Node> manifests;
  for (const std::filesystem::path& file : files_of(paths, kFactExtensions)) {
    for (const Node& document : read_yaml_documents(file)) {
      if (!is_manifest(document)) {
        refuse_at({file, document.mark().line},
                  "expected a Compose file or Kubernetes manifests",
                  "other facts need --from-traces");
      }
      manifests.push_back(document);
    }
  }
  const std::vector<Deployed> all = read_manifests(manifests, notes);
  if (all.empty()) {
    refuse_at({paths.front()}, "there is no service, Deployment or StatefulSet");
  }
  std::vector<Deployed> deployed = running(all, notes);
  if (deployed.empty()) {
    Diagnostics diagnostics;
    diagnostics.error(all.front().replicas_at.place,
                      quote(all.front().name) + " has 0 replicas, and nothing else runs",
                      "write the number of replicas that serve the load");
    throw ScenarioError(diagnostics);
  }
  return deployed;
}

}  // namespace napkin::traced
