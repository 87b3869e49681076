#include "import/formats/manifests.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "import/formats/yaml_documents.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

namespace {

/// The value at a path such as "spec.replicas"; absent if there is none.
Node at_path(Node node, std::string_view path) {
  while (node && !path.empty()) {
    node = node.at(take_until(path, "."));
  }
  return node;
}

/// Besides the name, these tell two programs apart.
struct Identity {
  std::string kind;   ///< "Deployment", or "service" for Compose
  std::string scope;  ///< the namespace, or the project of Compose; empty if it is not written

  [[nodiscard]] bool is_compose() const { return kind == "service"; }

  /// A further Compose file need not repeat the project.
  [[nodiscard]] bool is_same(const Identity& other) const {
    const bool is_open = is_compose() ? scope.empty() || other.scope.empty()
                                      : is_among(scope + other.scope, "default");
    return kind == other.kind && (scope == other.scope || is_open);
  }

  [[nodiscard]] std::string text() const {
    const char* const word = is_compose() ? "project" : "namespace";
    return scope.empty() ? "a " + kind : fmt::format("a {} of the {} {}", kind, word, quote(scope));
  }
};

class ManifestReader {
 public:
  ManifestReader(std::vector<std::string>& notes, Diagnostics& diagnostics)
      : notes_(notes), diagnostics_(diagnostics) {}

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
    } else if (at_path(document, "spec.template.spec.containers") &&
               !at_path(document, "metadata.ownerReferences")) {
      notes_.push_back(fmt::format(
          "{}: the kind {} is left out; napkin reads Deployment, StatefulSet and Rollout.",
          origin_of(document.mark()),
          quote(kind)));
    } else if (kind.empty()) {
      const Node services = document.at("services");
      for (const NodeEntry& service : services.entries()) {
        read_service(service, document.at("name").text());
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
  enum class Unit : std::uint8_t {
    kWhole,
    kCores,  ///< also thousandths, such as `500m`
  };

  /// Nothing for a variable, and after a mistake.
  std::optional<double> number(const Node& node, Unit unit = Unit::kWhole) {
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
    const bool is_whole = unit == Unit::kWhole;
    const bool is_milli = !is_whole && text.ends_with('m');
    const std::optional<double> read =
        parse_number<double>(std::string_view(text).substr(0, text.size() - (is_milli ? 1 : 0)));
    const double value = read.value_or(-1) / (is_milli ? 1000 : 1);
    if (value >= 0 && value <= 10'000 && (!is_whole || value == std::floor(value))) {
      return value;
    }
    diagnostics_.error(node,
                       fmt::format("expected a {}number from 0 to 10000, found {}",
                                   is_whole ? "whole " : "",
                                   node.is_scalar() ? quote(text) : std::string(shape_of(node))),
                       is_whole ? "for example, write 3" : "write cores such as 2 or 0.5");
    return std::nullopt;
  }

  /// The program of this name, which may be new. Null after a report if the name is taken.
  Deployed* named(const Citation& name, const Identity& identity) {
    const auto [known, is_new] = known_.try_emplace(name.place.text(), deployed_.size(), identity);
    auto& [index, earlier] = known->second;
    if (is_new) {
      deployed_.push_back(
          {.name = known->first, .named_at = name, .replicas = 1, .replicas_at = name});
    } else if (!earlier.is_same(identity)) {
      const Mark& first = deployed_[index].named_at.place.mark();
      diagnostics_.error(name.place,
                         fmt::format("{} is {} here, and {} in {}:{}",
                                     quote(known->first),
                                     identity.text(),
                                     earlier.text(),
                                     first.file(),
                                     first.line),
                         "a scenario needs different names: pass only the manifests of one "
                         "environment, or rename one of the two");
      return nullptr;
    }
    earlier.scope = earlier.scope.empty() ? identity.scope : earlier.scope;
    return &deployed_[index];
  }

  /// The value of a service that has two spellings in Compose.
  Node either(const Node& first, const Node& second, Unit unit) {
    if (first && second && number(first, unit) != number(second, unit)) {
      diagnostics_.error(
          second,
          fmt::format(
              "line {} has another value for this, {}", first.mark().line, quote(first.text())),
          "remove one of the two");
    }
    return second ? second : first;
  }

  void note_override(const Node& value, const Citation& earlier, const Deployed& deployed) {
    const Node& old = earlier.place;
    if (old && old.text() != deployed.name && old.text() != value.text()) {
      notes_.push_back(fmt::format("{}: {} overrides {} of {} in {}.",
                                   origin_of(value.mark()),
                                   value.text(),
                                   old.text(),
                                   deployed.name,
                                   origin_of(old.mark())));
    }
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

  void read_service(const NodeEntry& entry, const std::string& project) {
    const Node& service = entry.value;
    const std::string origin = origin_of(entry.mark);
    Deployed* const found =
        named({origin, Node::scalar(entry.key, entry.mark)}, {"service", project});
    if (found == nullptr) {
      return;
    }
    if (const NodeEntry* const misplaced = service.find("replicas")) {
      diagnostics_.error(*misplaced, "Compose has no such key here", "move it below deploy");
    }
    for (const Node& map : {service, service.at("deploy")}) {
      if (map && !map.is_null() && !map.is_map()) {
        diagnostics_.error(map, fmt::format("expected a map of keys, found {}", shape_of(map)));
      }
    }
    Deployed& deployed = *found;
    deployed.image = service.at("image") ? service.at("image").text() : deployed.image;
    if (const Node replicas =
            either(service.at("scale"), at_path(service, "deploy.replicas"), Unit::kWhole)) {
      note_override(replicas, deployed.replicas_at, deployed);
      deployed.replicas = number(replicas);
      deployed.replicas_at = {origin, replicas};
    }
    if (const Node limit = either(
            service.at("cpus"), at_path(service, "deploy.resources.limits.cpus"), Unit::kCores)) {
      note_override(limit, deployed.cores_at, deployed);
      const std::optional<double> cores = number(limit, Unit::kCores);
      deployed.cores = cores > 0 ? cores : std::nullopt;  // 0 means no limit
      deployed.cores_at = {origin, limit};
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
    const Citation own{origin_of(workload.mark()), at_path(workload, "metadata.name")};
    const bool is_repeated = known_.contains(name);
    Deployed* const found =
        named(own, {workload.at("kind").text(), at_path(workload, "metadata.namespace").text()});
    if (found == nullptr) {
      return;
    }
    if (is_repeated) {  // as with kubectl apply
      notes_.push_back(
          fmt::format("{}: {} replaces that of {}.", own.origin, name, found->named_at.origin));
    }
    const Node replicas = at_path(workload, "spec.replicas");
    const Node cpu = at_path(container, "resources.limits.cpu");
    const std::optional<double> limit = number(cpu, Unit::kCores);
    Deployed& deployed = *found;
    deployed = {.name = name,
                .named_at = own,
                .image = container.at("image").text(),
                .replicas = replicas ? number(replicas) : 1,
                .replicas_at = {own.origin, replicas ? replicas : own.place},
                .cores = limit > 0 ? limit : std::nullopt,
                .cores_at = {own.origin, cpu}};
    deployed.requested_cores = number(at_path(container, "resources.requests.cpu"), Unit::kCores)
                                   .value_or(limit.value_or(0));
    const Node labels = at_path(workload, "spec.template.metadata.labels");
    deployed.aliases = {labels.at("app").text(), labels.at("app.kubernetes.io/name").text()};
    const Node environment = container.at("env");
    for (const Node& variable : environment.items()) {
      read_variable(variable.at("name").text(), variable.at("value").text(), deployed);
    }
    if (const Node probe = container.at("readinessProbe")) {
      const auto given = [&](std::string_view key, double usual) {  // 0 means the default
        const double value = number(probe.at(key)).value_or(0);
        return value > 0 ? value : usual;
      };
      deployed.probe = {given("periodSeconds", Probe().every),
                        given("timeoutSeconds", Probe().timeout),
                        given("failureThreshold", Probe().failures),
                        probe};
    }
  }

  /// Null if the manifests lack the workload. An autoscaler acts only in its own namespace.
  Deployed* target_of(const Node& autoscaler) {
    const auto known = known_.find(at_path(autoscaler, "spec.scaleTargetRef.name").text());
    if (known == known_.end()) {
      return nullptr;
    }
    const auto& [index, identity] = known->second;
    const std::string scope = at_path(autoscaler, "metadata.namespace").text();
    const bool is_near = scope.empty() || identity.scope.empty() || scope == identity.scope;
    return is_near ? &deployed_[index] : nullptr;
  }

  void read_autoscaler(const Node& document) {
    constexpr double kUsualPercent = 80;
    const Node spec = document.at("spec");
    Deployed* const target = target_of(document);
    const Node metrics = spec.at("metrics");
    const double requested = target == nullptr ? 0 : target->requested_cores;
    double cores =
        metrics.items().empty()
            ? requested *
                  number(spec.at("targetCPUUtilizationPercentage")).value_or(kUsualPercent) / 100
            : 0;
    for (const Node& metric : metrics.items()) {
      if (at_path(metric, "resource.name").text() == "cpu") {
        cores = number(at_path(metric, "resource.target.averageValue"), Unit::kCores)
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
    add_autoscaler(spec, cores, *target);
  }

  void add_autoscaler(const Node& spec, double cores, Deployed& target) {
    const auto note = [&](const std::string& text) {
      notes_.push_back(fmt::format("{}: {}.", origin_of(spec.mark()), text));
    };
    const Node most = spec.at("maxReplicas");
    const double least = number(spec.at("minReplicas")).value_or(1);
    const double from = std::max(1.0, least);
    const double to = number(most).value_or(from);
    if (to < from) {
      diagnostics_.error(most,
                         fmt::format("expected at least {} replicas, found {}", from, to),
                         "raise maxReplicas, or lower minReplicas");
    }
    if (least == 0) {
      note("the autoscaler keeps one replica; napkin does not scale it to zero");
    }
    if (target.cores && cores > *target.cores) {
      note("the CPU target of the autoscaler is above the limit; napkin aims at the limit");
    }
    if (target.autoscaler) {
      note("the autoscaler replaces that of " + origin_of(target.autoscaler->place.mark()));
    }
    target.autoscaler = {from, to, cores, most ? most : spec};
  }

  std::vector<std::string>& notes_;
  Diagnostics& diagnostics_;
  std::map<std::string, std::pair<std::size_t, Identity>> known_;  // by name; an index of deployed_
  std::vector<Deployed> deployed_;
  std::vector<Node> autoscalers_;
};

}  // namespace

bool is_manifest(const Node& document) {
  return document.at("apiVersion") || document.at("services");
}

std::vector<Deployed> read_manifests(const std::vector<Node>& documents,
                                     std::vector<std::string>& notes) {
  Diagnostics diagnostics;
  ManifestReader reader(notes, diagnostics);
  try {
    for (const Node& document : documents) {
      reader.read(document);
    }
    std::vector<Deployed> deployed = reader.finish();
    diagnostics.throw_if_any();
    return deployed;
  } catch (const TooManyMistakes&) {
    throw ScenarioError(diagnostics);
  }
}

}  // namespace napkin::traced
