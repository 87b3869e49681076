#include "import/traces/metric_facts.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "import/formats/input_file.h"
#include "import/formats/metric_meaning.h"
#include "import/formats/prometheus.h"
#include "import/traces/names.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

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
  if (is_among(metric.name,
               "tomcat_threads_config_max_threads jetty_threads_config_max puma_max_threads "
               "gunicorn_workers phpfpm_total_processes uwsgi_workers")) {
    return &known.threads;
  }
  if (counts_cores(metric)) {
    return known.cores.value ? nullptr : &known.cores;
  }
  std::vector<std::size_t> databases;
  for (const std::size_t callee : requests.components[index].callees) {
    if (requests.components[callee].role == Role::kDatabase) {
      databases.push_back(callee);
    }
  }
  const bool is_pool = is_among(
      metric.name,
      "hikaricp_connections_max db_client_connections_max "
      "db_client_connection_max go_sql_max_open_connections pg_pool_max pgxpool_max_conns");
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
    bool has_counter = false;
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
      if (!is_sum && metric.value == 0 && counts_cpu(metric) && !metric.totals.empty() &&
          metric.totals.back().second > 0) {
        of_other_times_.emplace(component_of(metric), metric);
      } else if (!is_sum && (metric.value != 0 || counts_requests(metric))) {
        add(file, metric);
        has_counter = has_counter || counts_requests(metric);
      }
    }
    if (rows_.size() == before && !has_counter) {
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

  /// The counter of the service with the most users gives the load, now and at other times.
  void add_loads() {
    std::map<std::size_t, double> entries;
    std::map<std::size_t, double> served;
    for (const Request& request : requests_.all) {
      entries[request.component] += request.is_entry() ? 1 : 0;
      served[request.component] += request.queue == kNoIndex ? 1 : 0;
    }
    const auto counted = std::ranges::max_element(
        counters_, {}, [&entries](const auto& one) { return entries[one.first]; });
    if (counted == counters_.end() || served[counted->first] == 0) {
      return;
    }
    const auto& [source, series] = *counted->second.begin();
    const double for_each = static_cast<double>(requests_.entries) / served[counted->first];
    double load = 0;
    std::set<std::string> spaces;
    for (const Metric& metric : series) {
      load += for_each * metric.value;
      spaces.insert(label_value(metric, "namespace"));
    }
    if (spaces.size() > 1 || load <= 0 || requests_.seconds <= 0) {
      return;
    }
    if (!facts_.sampling.value) {
      facts_.sampling = {
          std::min(static_cast<double>(requests_.entries) / requests_.seconds / load, 1.0),
          source.second + " in " + source.first};
    }
    for (ComponentFacts& known : facts_.components) {
      std::vector<Metric> cpus = cpu_series_of(known);
      for (const auto& [index, metric] : of_other_times_) {
        if (index != kNoIndex && &facts_.components[index] == &known &&
            !is_sidecar(label_value(metric, "container"))) {
          cpus.push_back(metric);
        }
      }
      known.cpu_points = cpu_points_of(series, cpus);
      known.cpu_points_origin = source.first;
      for (CpuPoint& point : known.cpu_points) {
        point.load *= for_each;
      }
    }
  }

  /// Each pod or target has its own series.
  void add_replicas() {
    for (ComponentFacts& known : facts_.components) {
      const std::vector<Metric> series = cpu_series_of(known);
      std::set<std::string> instances;
      for (const Metric& metric : series) {
        const bool is_whole = !metric.totals.empty() &&
                              metric.totals.size() == series.front().totals.size() &&
                              metric.totals.front().first == series.front().totals.front().first;
        instances.insert(is_whole ? label_value(metric, "pod name instance") : "");
      }
      if (known.replicas.origin.empty() && !instances.empty() && !instances.contains("")) {
        known.replicas = {static_cast<double>(instances.size()),
                          "series in " + known.cpu_seconds.origin};
      }
    }
  }

 private:
  /// Those of one source with the best names.
  [[nodiscard]] std::vector<Metric> cpu_series_of(const ComponentFacts& known) const {
    const Row* best = nullptr;
    for (const Row& row : rows_) {
      best = row.fact == &known.cpu_seconds && (best == nullptr || row.rank > best->rank) ? &row
                                                                                          : best;
    }
    std::vector<Metric> series;
    for (const Row& row : rows_) {
      if (known.cpu_seconds.value && best != nullptr && row.fact == best->fact &&
          row.source == best->source) {
        series.push_back(row.series);
      }
    }
    return series;
  }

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
    Metric series{};  // of a CPU time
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
    if (counts_requests(metric)) {
      if (!is_of_probe(metric)) {
        counters_[index][{file.filename().string(), metric.name}].push_back(metric);
      }
      return;
    }
    ComponentFacts& known = facts_.components[index];
    const bool is_cpu = metric.name.empty() || counts_cpu(metric);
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
    row.rank = !is_main && is_sidecar(container) ? -1
               : counts_cores(metric)            ? 0
                                                 : 2 * int{is_own} + int{is_main};
    row.value.origin += is_main ? "" : ", container " + container;
    row.source = fmt::format("{} {} {}", file.string(), metric.name, row.owner);
    row.part = is_cpu ? std::to_string(rows_.size()) : row.fact == &known.replicas ? workload : "";
    row.tolerance = is_cpu ? 0.1 : row.tolerance;
    row.series = is_cpu ? metric : Metric();
    rows_.push_back(std::move(row));
  }

  const Requests& requests_;
  Facts& facts_;
  std::vector<Row> rows_;
  std::set<std::string> ignored_;
  std::multimap<std::size_t, Metric> of_other_times_;  // CPU series, by component
  // The counters of requests, by component, and by file and name:
  std::map<std::size_t, std::map<std::pair<std::string, std::string>, std::vector<Metric>>>
      counters_;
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
  table.add_loads();
  table.add_replicas();
}

}  // namespace napkin::traced
