#include "import/traces/facts.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/configs/images.h"
#include "import/configs/product_settings.h"
#include "import/formats/fact_files.h"
#include "import/formats/input_file.h"
#include "import/formats/load_table.h"
#include "import/formats/prometheus.h"
#include "import/formats/yaml_documents.h"
#include "import/traces/facts_file.h"
#include "import/traces/metric_facts.h"
#include "import/traces/names.h"
#include "import/traces/request_list.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

namespace {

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
  if (requests.log) {
    facts.sampling = {requests.log->sampling, "the log has each request"};
  }
  for (const Component& component : requests.components) {
    const Running seen = running_of(requests, facts.components.size());
    ComponentFacts& known = facts.components.emplace_back();
    if (seen.instances > 0) {
      known.replicas = {
          seen.instances,
          seen.instances == static_cast<double>(seen.named)
              ? "instances in the traces"
              : fmt::format("at one time, of {} instances in the traces", seen.named)};
    } else if (component.role != Role::kService) {
      known.replicas = {1, "one address in the traces"};
    }
    if (component.language == "nodejs" && seen.processes > 1) {
      known.threads = {seen.processes, "processes of Node.js in the traces"};
      known.is_blocking = false;
    } else if (component.language == "nodejs" || component.system == "redis") {
      known.threads = {1,
                       component.language == "nodejs" ? "Node.js has one event loop"
                                                      : "Redis runs commands on one thread"};
    } else if (component.language == "go") {
      known.threads = {kNoLimit, "Go has a goroutine for each request"};
    }
  }
}

/// The only service that Istio would call `name.NAMESPACE`.
std::size_t component_in_any_space(const Requests& requests, const std::string& name) {
  const auto has_name = [&name](const Component& one) {
    return one.role == Role::kService && one.traced_name.starts_with(name) &&
           one.traced_name.rfind('.') == name.size();
  };
  const auto found = std::ranges::find_if(requests.components, has_name);
  return std::ranges::count_if(requests.components, has_name) == 1
             ? static_cast<std::size_t>(found - requests.components.begin())
             : kNoIndex;
}

/// By a name, or else as the only store and the only image of a product.
std::size_t component_of(const Deployed& deployed,
                         const std::vector<Deployed>& all,
                         const Requests& requests) {
  std::size_t found = kNoIndex;
  const std::string space = deployed.space.empty() ? "default" : deployed.space;
  for (const std::string& name : joined({deployed.name}, deployed.aliases)) {
    for (const std::string& form :
         {name, fmt::format("{}.{}", name, space), fmt::format("{}/{}", space, name)}) {
      found = found == kNoIndex && !name.empty() ? component_named(requests, form) : found;
    }
  }
  for (const std::string& name : joined({deployed.name}, deployed.aliases)) {
    if (found == kNoIndex && deployed.space.empty()) {  // kubectl apply -n gives it one
      found = component_in_any_space(requests, name);
    }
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

/// Empty unless two of the points cannot belong to one service: more load with much less CPU time,
/// or a CPU time that grows faster than the square of the load.
std::string contradiction_in(const std::vector<CpuPoint>& points, double cores) {
  constexpr double kNoise = 1.5;
  const auto busy = [cores](const CpuPoint& one) {
    return one.is_share ? one.busy * cores : one.busy;
  };
  for (const CpuPoint& low : points) {
    for (const CpuPoint& high : points) {
      const double times = high.load / low.load;
      const bool is_comparable = times >= 1 && (cores > 0 || low.is_share == high.is_share);
      const double growth =
          low.is_share == high.is_share ? high.busy / low.busy : busy(high) / busy(low);
      if (is_comparable && (kNoise * growth < 1 || growth > kNoise * times * times)) {
        return fmt::format(
            "at {:.3g}/s it would need {:.2g} times the CPU time that it needs at {:.3g}/s",
            high.load,
            growth,
            low.load);
      }
    }
  }
  return "";
}

/// Unless the CPU seconds of the recording are known, the nearest load gives them.
void add_cpu_table(const std::filesystem::path& file, const Requests& requests, Facts& facts) {
  for (const auto& [name, points] : read_cpu_table(file.string())) {
    const Component* const named = find_in(requests.components, name, &Component::name);
    const std::size_t index = named == nullptr
                                  ? component_named(requests, name)
                                  : static_cast<std::size_t>(named - requests.components.data());
    if (index == kNoIndex) {
      refuse_at({file},
                "the traces have no component " + quote(name),
                suggestion(name, collected(requests.components, &Component::name)));
    }
    ComponentFacts& known = facts.components[index];
    const double rate = facts.rate(requests).value_or(0);
    const double all_cores =
        facts.usable_cores(index, requests.components[index].role).value_or(0) *
        known.replicas.value.value_or(0);
    std::vector<CpuPoint> all = points;
    if (known.cpu_seconds.value > 0 && rate > 0) {
      all.push_back({rate, *known.cpu_seconds.value / requests.seconds});
    }
    if (const std::string reason = contradiction_in(all, all_cores); !reason.empty()) {
      facts.notes.push_back(fmt::format(
          "The CPU times of {} in {} cannot be right: {}. So its CPU time is left open.",
          name,
          file.filename().string(),
          reason));
      known.cpu_seconds = {.origin = "contradicted by " + file.filename().string()};
      continue;
    }
    known.cpu_points = joined(std::move(known.cpu_points), points);
    known.cpu_points_origin = file.filename().string();
    const CpuPoint near = std::ranges::min(
        points, {}, [rate](const CpuPoint& one) { return std::abs(one.load - rate); });
    const double cores = near.is_share ? all_cores : 1;
    if (const double seconds = near.busy * cores * rate / near.load * requests.seconds;
        seconds > 0 && !known.cpu_seconds.value) {
      known.cpu_seconds = {seconds, known.cpu_points_origin, whole_file(file)};
    }
  }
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

/// A traced component is a service, which takes no settings of a product.
void note_unused_settings(const Deployed& deployed, std::vector<std::string>& notes) {
  std::vector<ConfigSetting> settings = deployed.configuration.settings;
  for (const ProxyRoute& route : deployed.configuration.routes) {
    settings = joined(std::move(settings), route.settings);
  }
  const SortedSettings sorted = sort_settings(find_product(deployed.product), settings);
  if (!sorted.written.empty()) {
    notes.push_back(fmt::format(
        "A traced component has no product, so {} lacks its {}. napkin init without --from-traces "
        "writes these settings.",
        deployed.name,
        fmt::join(collected(sorted.written, &ConfigSetting::name), ", ")));
  }
}

void add_manifests(const std::vector<Deployed>& all, const Requests& requests, Facts& facts) {
  std::vector<std::string> untraced;
  for (const Deployed& deployed : all) {
    const std::size_t index = component_of(deployed, all, requests);
    if (index == kNoIndex) {
      const bool has_namesake = std::ranges::count(all, deployed.name, &Deployed::name) > 1;
      untraced.push_back(deployed.name + (has_namesake ? " (" + deployed.identity + ")" : ""));
      continue;
    }
    note_unused_settings(deployed, facts.notes);
    ComponentFacts& known = facts.components[index];
    const auto has_its_name = [&](const Deployed& one) {
      return component_named(requests, one.name) == index;
    };
    if (!has_its_name(deployed) && std::ranges::any_of(all, has_its_name)) {
      untraced.push_back(deployed.name);
      continue;
    }
    if (deployed.cores) {
      known.cores.offer({deployed.cores, deployed.cores_at.origin, deployed.cores_at.place});
    }
    if (known.deployed && requests.components[index].role == Role::kService) {
      known.replicas = {.origin = fmt::format(
                            "those of {}, of {}, or of both", known.deployed->name, deployed.name)};
      continue;
    }
    if (requests.components[index].role != Role::kService) {
      known.deployed = {.name = deployed.name,
                        .container = deployed.container};  // further servers of a store are copies
      continue;
    }
    if (deployed.replicas) {
      known.replicas.offer(
          {deployed.replicas, deployed.replicas_at.origin, deployed.replicas_at.place});
    }
    known.deployed = deployed;
  }
  if (!untraced.empty()) {
    facts.notes.push_back(
        fmt::format("In the manifests, but not in the traces: {}.", fmt::join(untraced, ", ")));
  }
}

}  // namespace

void Fact::offer(const Fact& other, double tolerance) {
  const auto text = [](const Fact& one) {
    return one.value ? fmt::format("{:.4g} ({})", *one.value, one.origin) : one.origin;
  };
  if (origin.empty() ||
      (value && other.value && std::abs(*value - *other.value) <= tolerance * *value)) {
    *this = other;
  } else if (origin.find(text(other)) == origin.npos) {
    *this = {.origin = text(*this) + " or " + text(other)};
  }
}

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
  std::vector<std::filesystem::path> tables;
  std::vector<Node> manifests;
  std::vector<Node> files;
  FactFiles given(paths, true);
  for (const std::filesystem::path& file : given.files()) {
    if (const std::string ending = lower_case(file.extension().string());
        ending == ".csv" || ending == ".tsv") {
      tables.push_back(file);
      continue;
    }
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
  const std::vector<Deployed> all = running(given.deployed(manifests, facts.notes), facts.notes);
  // The names of Istio have the namespace, so they tell namesakes apart.
  const auto component = [&](const Deployed& one) { return component_of(one, all, requests); };
  add_manifests(without_namesakes(all, component, facts.notes), requests, facts);
  add_metrics(answers, requests, facts);
  for (const Node& document : files) {
    read_facts_file(document, requests, facts);
  }
  for (const std::filesystem::path& file : tables) {
    add_cpu_table(file, requests, facts);
  }
  return facts;
}

std::vector<Deployed> read_deployed(const std::vector<std::string>& paths,
                                    std::vector<std::string>& notes) {
  std::vector<Node> manifests;
  FactFiles given(paths, false);
  for (const std::filesystem::path& file : given.files()) {
    for (const Node& document : read_yaml_documents(file)) {
      if (!is_manifest(document)) {
        refuse_at({file, document.mark().line},
                  "expected a Compose file or Kubernetes manifests",
                  "other facts need --from-traces");
      }
      manifests.push_back(document);
    }
  }
  const std::vector<Deployed> all = given.deployed(manifests, notes);
  if (all.empty()) {
    refuse_at(
        {paths.front()},
        "there is no service, Deployment or StatefulSet, and no configuration that napkin knows",
        given.advice());
  }
  std::vector<Deployed> deployed =
      without_namesakes(running(all, notes), [](const Deployed&) { return kNoIndex; }, notes);
  if (deployed.empty()) {
    Diagnostics diagnostics;
    diagnostics.error(all.front().replicas_at.place,
                      quote(all.front().name) + " has 0 replicas, and nothing else runs",
                      "write the number of replicas that serve the load");
    throw ScenarioError(diagnostics);
  }
  add_unknown_backends(deployed, notes);
  join_twins(deployed, notes);
  join_fronts(deployed, notes);
  const auto why_aside = [](const Deployed& one) -> std::string_view {
    return one.is_optional ? "only a profile starts it"
           : is_telemetry(one.image) || is_telemetry(one.name) || one.name == "otel-collector"
               ? "no user waits for telemetry"
           : is_mail_catcher(one.image)                        ? "it only shows mail to developers"
           : is_load_tool(one.image) || is_load_tool(one.name) ? "it only tests the system"
           : is_console(one.image) || is_console(one.name) || one.is_tool ||
                   (names_job(one.name) && one.entrances.empty())
               ? "only operators use it"
               : "";
  };
  const auto is_aside = [&why_aside](const Deployed& one) { return !why_aside(one).empty(); };
  if (!std::ranges::all_of(deployed, is_aside)) {
    std::map<std::string_view, std::vector<const Deployed*>> by_reason;
    for (const Deployed& one : deployed) {
      by_reason[why_aside(one)].push_back(&one);
    }
    by_reason.erase("");
    for (const auto& [reason, some] : by_reason) {
      const auto names = collected(some, [](const Deployed* one) { return one->name; });
      notes.push_back(fmt::format("{}: {}{} is left out, because {}.",
                                  some.front()->named_at.origin,
                                  some.size() > 1 ? "each of " : "",
                                  fmt::join(names, ", "),
                                  reason));
    }
    std::erase_if(deployed, is_aside);
  }
  return deployed;
}

}  // namespace napkin::traced
