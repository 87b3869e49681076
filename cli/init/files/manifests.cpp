#include "cli/init/files/manifests.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "cli/init/files/input_file.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/table/table_mistake.h"
#include "sim/table/text_lines.h"
#include "sim/yaml/loader.h"

namespace napkin::traced {

namespace {

constexpr ImageProduct kImageProducts[] = {
    {"patroni spilo", "patroni", "sql"},
    {"postgres postgis timescaledb pgvector", "postgresql", "sql"},
    {"mysql mariadb percona-server", "mysql", "sql"},
    {"redis valkey", "redis", "cache"},
    {"memcached", "memcached", "cache"},
    {"kafka cp-kafka", "kafka", "queue"},
    {"rabbitmq", "rabbitmq", "queue"},
    {"cassandra scylla", "cassandra", "key_value"},
    {"etcd", "etcd", "key_value"},
    {"mongo", "mongodb", "sql"},
    {"nginx", "nginx", "balancer"},
    {"haproxy", "haproxy", "balancer"},
    {"envoy", "envoy", "balancer"},
};

constexpr std::size_t kManifestBytesMax = std::size_t{16} << 20U;

/// The value at a path such as "spec.replicas"; absent if there is none.
Node at_path(Node node, std::string_view path) {
  while (node && !path.empty()) {
    node = node.at(take_until(path, "."));
  }
  return node;
}

std::string origin_of(const Mark& mark) {
  return fmt::format("{}:{}", std::filesystem::path(mark.file()).filename().string(), mark.line);
}

class ManifestReader {
 public:
  explicit ManifestReader(std::vector<std::string>& notes) : notes_(notes) {}

  void read(const Node& document) {
    const std::string kind = document.at("kind").text();
    if (kind.ends_with("List")) {
      const Node items = document.at("items");
      for (const Node& item : items.items()) {
        read(item);
      }
    } else if (kind == "Deployment" || kind == "StatefulSet" || kind == "Rollout") {
      read_workload(document);
    } else if (kind == "HorizontalPodAutoscaler") {
      autoscalers_.push_back(document);
    } else if (kind.empty()) {
      const Node services = document.at("services");
      for (const NodeEntry& service : services.entries()) {
        read_service(service);
      }
    }
  }

  std::vector<Deployed> finish() {
    for (const Node& autoscaler : autoscalers_) {
      read_autoscaler(autoscaler);
    }
    return std::move(deployed_);
  }

 private:
  /// A number, or thousandths such as `500m`. A variable has no value.
  std::optional<double> number(const Node& node) {
    const std::string& text = node.text();
    if (!node || node.is_null()) {
      return std::nullopt;
    }
    if (text.find('$') != text.npos) {
      notes_.push_back(fmt::format("{}: {} is a variable; use the output of docker compose config.",
                                   origin_of(node.mark()),
                                   text));
      return std::nullopt;
    }
    const bool is_milli = text.ends_with('m');
    const std::optional<double> read =
        parse_number<double>(std::string_view(text).substr(0, text.size() - (is_milli ? 1 : 0)));
    if (!read || !std::isfinite(*read) || *read < 0 || *read > (is_milli ? 1e7 : 1e4)) {
      refuse_at({std::string(node.mark().file()), node.mark().line, node.mark().column},
                "expected a number up to 10000, found " + quote(text));
    }
    return *read / (is_milli ? 1000 : 1);
  }

  Deployed& named(const std::string& name, const Mark& mark) {
    Deployed* const known = find_in(deployed_, name, &Deployed::name);
    return known != nullptr ? *known
                            : deployed_.emplace_back(
                                  Deployed{.name = name, .origin = origin_of(mark), .replicas = 1});
  }

  static void read_variable(std::string_view name, std::string_view value, Deployed& deployed) {
    if (name == "OTEL_SERVICE_NAME") {
      deployed.aliases.emplace_back(value);
      return;
    }
    const bool is_address = value.find(':') != value.npos || name.find("HOST") != name.npos ||
                            name.find("ADDR") != name.npos;
    if (value.find("://") != value.npos) {
      take_until(value, "://");
      value = value.substr(0, value.find('/'));
      value.remove_prefix(value.rfind('@') + 1);
    }
    if (is_address) {
      deployed.mentions.emplace_back(value.substr(0, value.find_first_of(":.")));
    }
  }

  void read_service(const NodeEntry& entry) {
    const Node& service = entry.value;
    Deployed& deployed = named(entry.key, entry.mark);
    deployed.image = service.at("image") ? service.at("image").text() : deployed.image;
    for (const std::string_view path : {"scale", "deploy.replicas"}) {
      const Node replicas = at_path(service, path);
      deployed.replicas = replicas ? number(replicas) : deployed.replicas;
    }
    for (const std::string_view path : {"cpus", "deploy.resources.limits.cpus"}) {
      const std::optional<double> cores = number(at_path(service, path));
      deployed.cores = cores > 0 ? cores : deployed.cores;
    }
    deployed.aliases.push_back(service.at("container_name").text());
    deployed.aliases.push_back(service.at("hostname").text());
    const Node dependencies = service.at("depends_on");
    deployed.mentions = joined(std::move(deployed.mentions),
                               joined(collected(dependencies.items(), &Node::text),
                                      collected(dependencies.entries(), &NodeEntry::key)));
    const Node environment = service.at("environment");
    for (const NodeEntry& variable : environment.entries()) {
      read_variable(variable.key, variable.value.text(), deployed);
    }
    for (const Node& variable : environment.items()) {
      std::string_view value = variable.text();
      const std::string_view name = take_until(value, "=");
      read_variable(name, value, deployed);
    }
  }

  void read_workload(const Node& workload) {
    const std::string name = at_path(workload, "metadata.name").text();
    const Node containers = at_path(workload, "spec.template.spec.containers");
    if (name.empty() || containers.items().empty()) {
      notes_.push_back(origin_of(workload.mark()) +
                       ": a workload without a name or containers is left out.");
      return;
    }
    Node container = containers.items().front();  // the others are sidecars
    for (const Node& other : containers.items()) {
      container = other.at("name").text() == name ? other : container;
    }
    Deployed& deployed = named(name, workload.mark());
    deployed.image = container.at("image").text();
    const Node replicas = at_path(workload, "spec.replicas");
    deployed.replicas = replicas ? number(replicas) : 1;
    const std::optional<double> limit = number(at_path(container, "resources.limits.cpu"));
    deployed.cores = limit > 0 ? limit : std::nullopt;
    deployed.requested_cores =
        number(at_path(container, "resources.requests.cpu")).value_or(limit.value_or(0));
    const Node labels = at_path(workload, "spec.template.metadata.labels");
    deployed.aliases = {labels.at("app").text(), labels.at("app.kubernetes.io/name").text()};
    const Node environment = container.at("env");
    for (const Node& variable : environment.items()) {
      read_variable(variable.at("name").text(), variable.at("value").text(), deployed);
    }
    if (const Node probe = container.at("readinessProbe")) {
      deployed.probe = {
          std::max(1.0, number(probe.at("periodSeconds")).value_or(Probe().every)),
          std::max(1.0, number(probe.at("timeoutSeconds")).value_or(Probe().timeout)),
          std::max(1.0, number(probe.at("failureThreshold")).value_or(Probe().failures))};
    }
  }

  void read_autoscaler(const Node& document) {
    constexpr double kUsualPercent = 80;
    const Node spec = document.at("spec");
    Deployed* const target =
        find_in(deployed_, at_path(spec, "scaleTargetRef.name").text(), &Deployed::name);
    const Node metrics = spec.at("metrics");
    const double requested = target == nullptr ? 0 : target->requested_cores;
    double cores =
        metrics.items().empty()
            ? requested *
                  number(spec.at("targetCPUUtilizationPercentage")).value_or(kUsualPercent) / 100
            : 0;
    for (const Node& metric : metrics.items()) {
      if (at_path(metric, "resource.name").text() == "cpu") {
        cores = number(at_path(metric, "resource.target.averageValue"))
                    .value_or(
                        requested *
                        number(at_path(metric, "resource.target.averageUtilization")).value_or(0) /
                        100);
      }
    }
    if (target != nullptr) {
      target->replicas.reset();  // the autoscaler overrides the number of the workload
    }
    if (target == nullptr || cores <= 0) {
      notes_.push_back(
          origin_of(document.mark()) +
          ": the autoscaler is left out; it needs its workload, a CPU request and a CPU target.");
      return;
    }
    const double from = std::max(1.0, number(spec.at("minReplicas")).value_or(1));
    target->autoscaler = {
        from, std::max(from, number(spec.at("maxReplicas")).value_or(from)), cores};
  }

  std::vector<std::string>& notes_;
  std::vector<Deployed> deployed_;
  std::vector<Node> autoscalers_;
};

/// `text` starts with empty lines for the earlier documents, so that messages have the right lines.
Node load_document(const std::filesystem::path& file, std::string text) {
  Diagnostics diagnostics;
  const Node document = load_text(
      std::make_shared<const Source>(Source{.name = file.string(), .text = std::move(text)}),
      diagnostics,
      {.file_bytes_max = kManifestBytesMax,
       .depth_max = 64,
       .nodes_max = 1'000'000,
       .scalar_bytes_max = std::size_t{1} << 20U,
       .key_bytes_max = 1024});
  diagnostics.throw_if_any();
  return document;
}

}  // namespace

const ImageProduct* product_of_image(std::string_view image) {
  image = image.substr(0, image.find('@'));
  image.remove_prefix(image.rfind('/') + 1);
  const std::string name = lower_case(take_until(image, ":"));
  for (const ImageProduct& product : kImageProducts) {
    for (std::string_view beginnings = product.images; !beginnings.empty();) {
      const std::string_view beginning = take_until(beginnings, " ");
      // `redis-exporter`, `kafka-ui` and `postgrest` are other programs.
      if (name.starts_with(beginning) &&
          (name == beginning || is_among(name.substr(beginning.size()),
                                         "ql db -server -alpine -cluster -stack -stack-server "
                                         "-unprivileged -ha -15 -16 -17"))) {
        return &product;
      }
    }
  }
  return nullptr;
}

std::vector<Node> read_yaml_documents(const std::filesystem::path& file) {
  constexpr std::size_t kDocumentsMax = 2000;
  std::ifstream input = open_input(file);
  std::vector<Node> documents;
  try {
    TextLines lines(input);
    std::string text;
    std::size_t bytes = 0;
    std::size_t first_line = 0;
    bool has_content = false;
    std::string line;
    for (bool has_line = true; has_line;) {
      has_line = lines.next(line);
      bytes += line.size() + 1;
      if (bytes > kManifestBytesMax || documents.size() > kDocumentsMax) {
        refuse_at({file}, "the file is too large", "at most 16MiB and 2000 documents");
      }
      if (has_line && !line.starts_with("---") && line != "...") {
        text.append(line).append("\n");
        has_content |= !trimmed(line).empty() && !trimmed(line).starts_with('#');
        continue;
      }
      if (std::exchange(has_content, false)) {
        documents.push_back(load_document(file, std::string(first_line, '\n') + text));
      }
      text.clear();
      first_line = lines.number();
    }
  } catch (const TableMistake& mistake) {
    refuse_at({file, mistake.line}, mistake.message, "expected YAML or JSON");
  }
  return documents;
}

bool is_manifest(const Node& document) {
  return document.at("apiVersion") || document.at("services");
}

std::vector<Deployed> read_manifests(const std::vector<Node>& documents,
                                     std::vector<std::string>& notes) {
  ManifestReader reader(notes);
  for (const Node& document : documents) {
    reader.read(document);
  }
  return reader.finish();
}

}  // namespace napkin::traced
