#include "import/traces/metric_facts.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "import/formats/input_file.h"
#include "import/formats/prometheus.h"
#include "import/traces/names.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

std::string label_value(const Metric& metric, std::string_view labels) {
  while (!labels.empty()) {
    const auto found = metric.labels.find(std::string(take_until(labels, " ")));
    if (found != metric.labels.end() && !found->second.empty()) {
      return found->second;
    }
  }
  return "";
}

/// A pod of a StatefulSet ends with a number, and one of a Deployment with two hashes, which have
/// no vowels.
std::string workload_of(const Metric& metric) {
  std::string name = label_value(metric, "deployment statefulset");
  if (!name.empty()) {
    return name;
  }
  name = label_value(metric, "pod");
  const auto last = [&name] { return name.substr(name.rfind('-') + 1); };
  const bool is_numbered = last().size() < 5 && std::ranges::all_of(last(), is_digit);
  name = name.substr(0, name.rfind('-'));
  const bool has_hash = last().size() > 2 && last().find_first_of("aeiou") == name.npos;
  return !is_numbered && has_hash ? name.substr(0, name.rfind('-')) : name;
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

class MetricTable {
 public:
  MetricTable(const Requests& requests, Facts& facts) : requests_(requests), facts_(facts) {}

  void read(const std::filesystem::path& file) {
    const TimeWindow window{static_cast<double>(requests_.first_start) / 1e9,
                            static_cast<double>(requests_.last_start) / 1e9};
    const std::string name = file.filename().string();
    const std::size_t before = rows_.size();
    for (const Metric& metric : read_metrics(file, window, facts_.notes)) {
      if (metric.name.empty() && lower_case(name).find("cpu") == name.npos) {
        refuse_at({file},
                  "the series have no name, so their meaning is unknown",
                  "query the metric itself, without a function");
      }
      const std::string container = label_value(metric, "container");
      // cAdvisor also reports the sum of each pod, and its pause container.
      const bool is_sum = metric.labels.contains("pod") && metric.labels.contains("id") &&
                          (container.empty() || container == "POD");
      if (!is_sum && metric.value != 0) {
        add(file, metric);
      }
    }
    if (rows_.size() == before) {
      facts_.notes.push_back(name + " has no known metric of a traced component.");
    }
  }

  /// Of the rows for a fact, those with the best names count.
  void decide() {
    doubt_namespaces();
    std::vector<Fact*> subjects;
    for (const Row& row : rows_) {
      add_once(subjects, row.fact);
    }
    for (Fact* const fact : subjects) {
      int best = 0;
      for (const Row& row : rows_) {
        best = row.fact == fact ? std::max(best, row.rank) : best;
      }
      std::map<std::string, Fact> sums;  // by source
      std::set<std::string> parts;
      Fact result;
      double tolerance = 1e-6;
      for (const Row& row : rows_) {
        if (row.fact != fact) {
          continue;
        }
        if (row.rank < best) {
          ignored_.insert(row.owner);
          continue;
        }
        tolerance = row.tolerance;
        Fact& sum = sums[row.source];
        if (sum.value && row.value.value && parts.insert(row.source + row.part).second) {
          *sum.value += *row.value.value;
        } else {
          parts.insert(row.source + row.part);
          sum.offer(row.value);
        }
      }
      for (const auto& [source, sum] : sums) {
        result.offer(sum, tolerance);
      }
      *fact = result.origin.empty() ? *fact : result;
    }
    if (!ignored_.empty()) {
      constexpr std::size_t kListedMax = 8;
      std::vector<std::string> listed(ignored_.begin(), ignored_.end());
      listed.resize(std::min(listed.size(), kListedMax));
      facts_.notes.push_back(fmt::format("Ignored series: {}{}.",
                                         fmt::join(listed, ", "),
                                         ignored_.size() > kListedMax ? " and others" : ""));
    }
  }

 private:
  struct Row {
    Fact* fact = nullptr;
    Fact value{};
    std::string owner{};   // workload and container
    std::string source{};  // different ones are different candidates
    std::string part{};    // within a source, different ones add up
    int rank = 0;          // of the evidence that the owner is the component
    double tolerance = 1e-6;
    std::size_t component = 0;
    std::string space{};
  };

  /// Any of the namespaces of a component may be the traced one, so its series decide nothing.
  void doubt_namespaces() {
    std::map<std::size_t, std::vector<std::string>> spaces;
    for (const Row& row : rows_) {
      if (!row.space.empty()) {
        add_once(spaces[row.component], quote(row.space));
      }
    }
    std::erase_if(spaces, [](const auto& one) { return one.second.size() == 1; });
    for (Row& row : rows_) {
      if (spaces.contains(row.component) && !row.space.empty()) {
        row.value = {.origin =
                         "that of the namespace " + quote(row.space) + " in " + row.value.origin};
      }
    }
    for (const auto& [index, names] : spaces) {
      facts_.notes.push_back(
          fmt::format("{} has series in the namespaces {}. Which is traced? Add a selector to the "
                      "query, such as {{namespace={}}}.",
                      requests_.components[index].name,
                      fmt::join(names, " and "),
                      names.front()));
    }
  }

  [[nodiscard]] bool is_named(std::size_t index, std::string_view name) const {
    const std::optional<Deployed>& deployed = facts_.components[index].deployed;
    const std::string& traced = requests_.components[index].traced_name;
    return !name.empty() &&
           ((deployed && deployed->name == name) || comparable(traced) == comparable(name) ||
            comparable(traced) == comparable(name.substr(name.rfind('/') + 1)));
  }

  [[nodiscard]] std::size_t component_of(const Metric& metric) const {
    std::vector<std::string> names{
        label_value(metric, "service_name container_label_com_docker_compose_service"),
        workload_of(metric),
        without_version(workload_of(metric))};
    for (const char* const label :
         {"container", "application", "app", "service", "job", "name", "pod"}) {
      names.push_back(label_value(metric, label));
    }
    for (const std::string& name : names) {
      for (std::size_t index = 0; index < facts_.components.size(); ++index) {
        if (is_named(index, name)) {
          return index;
        }
      }
    }
    return kNoIndex;
  }

  /// A function removes the name of a series. Then only the name of the file can tell what it is.
  [[nodiscard]] Fact cpu_seconds_of(const std::filesystem::path& file, const Metric& metric) const {
    const std::string name = file.filename().string();
    std::string words = lower_case(name);
    std::ranges::replace_if(words, [](char one) { return !is_letter(one); }, ' ');
    const auto says = [&words](const char* word) { return is_among(word, words); };
    if (!metric.name.empty() || says("rate") || says("irate")) {
      return {metric.value * requests_.seconds,
              name + (metric.name.empty() ? ", as a rate" : ""),
              whole_file(file)};
    }
    return says("increase")
               ? Fact{metric.value, name + ", as the increase in the traced time", whole_file(file)}
               : Fact{.origin =
                          name + " may have rates, increases or limits; query the counter itself"};
  }

  void add(const std::filesystem::path& file, const Metric& metric) {
    const std::size_t index = component_of(metric);
    const std::string workload = workload_of(metric);
    const std::string container = label_value(metric, "container");
    Row row{.owner = without_version(workload) +
                     (workload.empty() || container.empty() ? "" : "/") + container};
    if (index == kNoIndex) {
      ignored_.insert(row.owner.empty() ? label_value(metric, "job __name__") : row.owner);
      return;
    }
    ComponentFacts& known = facts_.components[index];
    const bool is_cpu =
        metric.name.empty() || is_among(metric.name,
                                        "container_cpu_usage_seconds_total "
                                        "process_cpu_seconds_total process_cpu_time_seconds_total");
    row.fact = is_cpu ? &known.cpu_seconds : fact_of(metric, requests_, index, facts_);
    if (row.fact == nullptr) {
      ignored_.insert(metric.name);
      return;
    }
    if (metric.value < 0) {
      refuse_at({file},
                fmt::format("a series of {} has the value {:.4g}",
                            requests_.components[index].name,
                            metric.value),
                "expected at least 0; query the metric itself");
    }
    row.component = index;
    row.space = label_value(metric, "namespace");
    row.value = is_cpu ? cpu_seconds_of(file, metric)
                       : Fact{row.fact == &known.cores ? metric.value
                                                       : std::max(1.0, std::round(metric.value)),
                              file.filename().string(),
                              whole_file(file)};
    const bool is_main = container.empty() || is_named(index, container) ||
                         (known.deployed && known.deployed->container == container);
    const bool is_own =
        workload.empty() || is_named(index, workload) || is_named(index, without_version(workload));
    row.rank = !is_main && is_sidecar(container) ? -1 : 2 * int{is_own} + int{is_main};
    row.value.origin += is_main ? "" : ", container " + container;
    row.source = fmt::format("{} {} {}", file.string(), metric.name, row.owner);
    row.part = is_cpu ? std::to_string(rows_.size()) : row.fact == &known.replicas ? workload : "";
    row.tolerance = is_cpu ? 0.1 : row.tolerance;
    rows_.push_back(std::move(row));
  }

  const Requests& requests_;
  Facts& facts_;
  std::vector<Row> rows_;
  std::set<std::string> ignored_;
};

}  // namespace

void add_metrics(const std::vector<std::filesystem::path>& files,
                 const Requests& requests,
                 Facts& facts) {
  MetricTable table(requests, facts);
  for (const std::filesystem::path& file : files) {
    table.read(file);
  }
  table.decide();
}

}  // namespace napkin::traced
