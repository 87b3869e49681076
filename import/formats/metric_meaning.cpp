#include "import/formats/metric_meaning.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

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

/// Those that a runtime sees. The limit of its container says more.
bool counts_cores(const Metric& metric) {
  return !metric.name.empty() &&
         is_among(metric.name,
                  "system_cpu_count jvm_cpu_count process_cpu_count go_sched_gomaxprocs_threads");
}

bool counts_cpu(const Metric& metric) {
  return is_among(
      metric.name,
      "container_cpu_usage_seconds_total process_cpu_seconds_total process_cpu_time_seconds_total");
}

bool counts_requests(const Metric& metric) {
  return !metric.name.empty() &&
         is_among(metric.name,
                  "http_requests_total http_server_requests_total "
                  "http_server_requests_seconds_count http_server_request_duration_seconds_count "
                  "http_server_duration_milliseconds_count http_request_duration_seconds_count "
                  "flask_http_request_total grpc_server_handled_total");
}

bool is_of_probe(const Metric& metric) {
  const std::string route = label_value(metric, "uri route path handler http_route");
  return route.starts_with("/actuator") ||
         (!route.empty() && is_among(route, "/health /healthz /livez /readyz /metrics"));
}

}  // namespace napkin::traced
