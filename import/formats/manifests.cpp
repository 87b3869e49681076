#include "import/formats/manifests.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "import/configs/product_settings.h"
#include "import/formats/manifest_reader.h"
#include "import/formats/yaml_documents.h"
#include "sim/base/nearest_name.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/yaml/diagnostic.h"

namespace napkin::traced {

namespace {

constexpr std::string_view kSidecarWords =
    "proxy envoy istio linkerd sidecar agent exporter shipper fluentd fluentbit fluent filebeat "
    "vector otel daprd";

/// The kinds of objects that napkin reads, and those on which no result depends.
constexpr std::string_view kUnderstoodKinds =
    "ConfigMap Secret HorizontalPodAutoscaler HTTPRoute Ingress Service Namespace ServiceAccount "
    "Role RoleBinding ClusterRole ClusterRoleBinding PersistentVolume PersistentVolumeClaim "
    "StorageClass CustomResourceDefinition Certificate Issuer ClusterIssuer ServiceMonitor "
    "PodMonitor PrometheusRule Endpoints IngressClass Gateway Kustomization NetworkPolicy";

}  // namespace

void ManifestReader::read(const Node& document, std::string kind) {
  kind = document.at("kind") ? document.at("kind").text() : kind;
  if (kind.ends_with("List")) {
    const Node items = document.at("items");
    for (const Node& item : items.items()) {
      read(item, kind.substr(0, kind.rfind("List")));
    }
  } else if (kind == "Deployment" || kind == "StatefulSet" || kind == "Rollout") {
    read_workload(document, kind);
  } else if (at_path(document, "spec.template.spec.containers") &&
             !at_path(document, "metadata.ownerReferences")) {
    note(document,
         fmt::format("the kind {} is left out; napkin reads Deployment, StatefulSet and Rollout",
                     quote(kind)));
  } else if (kind.empty() && document.at("apiVersion")) {
    note(document, "a document without a kind is left out");
  } else if (kind.empty()) {
    read_compose(document);
  } else {
    others_[kind].push_back(document);
    for (const std::string_view known :
         {"ConfigMap", "HorizontalPodAutoscaler", "HTTPRoute", "Ingress", "Service"}) {
      if (kind != known && edit_distance(kind, known) <= 1 + known.size() / 10) {
        note(document, fmt::format("the kind {} is left out; it may mean {}", quote(kind), known));
      }
    }
  }
}

std::vector<Deployed> ManifestReader::finish(const std::vector<LooseConfig>& configs) {
  for (Deployed& deployed : deployed_) {
    Source& source = source_of(deployed);
    deployed.identity = source.identity.text();
    if (source.container) {
      source.contents = contents_of(source.container, deployed);
      source.others =
          collected(source.further, [&](const Node& one) { return contents_of(one, deployed); });
    }
  }
  read_configurations(configs);
  add_labelled_routes();
  for (const Node& service : others_["Service"]) {
    read_front(service);
  }
  for (const Node& ingress : others_["Ingress"]) {
    read_ingress(ingress, ingress.at("spec"));
  }
  for (const Node& route : others_["HTTPRoute"]) {
    read_route(route);
  }
  for (const Node& autoscaler : others_["HorizontalPodAutoscaler"]) {
    for (Deployed* const target : targets_of(autoscaler)) {
      read_autoscaler(autoscaler, target);
    }
  }
  note_other_kinds();
  if (!ignored_.empty()) {
    notes_.push_back(fmt::format("Ignored in the manifests: {}.", fmt::join(ignored_, ", ")));
  }
  join_versions();
  join_stores(deployed_, notes_);
  std::erase_if(deployed_, [](const Deployed& one) { return one.name.empty(); });
  return std::move(deployed_);
}

/// These may be the stores of an operator, or the rules of a mesh.
void ManifestReader::note_other_kinds() {
  for (const auto& [kind, objects] : others_) {
    if (!objects.empty() && !is_among(kind, kUnderstoodKinds)) {
      ignored_.insert(kind);
    }
  }
  for (const Node& ingress : others_["Ingress"]) {
    const Node annotations = at_path(ingress, "metadata.annotations");
    for (const NodeEntry& one : annotations.entries()) {
      if (const std::string name = one.key.substr(one.key.rfind('/') + 1);
          (could_decide(name) && !name.starts_with("canary-weight")) ||
          is_among(name, "auth-url mirror-target canary-by-header")) {
        ignored_.insert("the annotation " + name);
      }
    }
  }
}

void ManifestReader::note(const Node& place, const std::string& text) {
  add_once(notes_, fmt::format("{}: {}.", origin_of(place.mark()), text));
}

void ManifestReader::ignore(const Node& node, std::string_view paths) {
  while (!paths.empty()) {
    if (const std::string_view path = take_until(paths, " "); at_path(node, path)) {
      ignored_.emplace(path);
    }
  }
}

ConfigText ManifestReader::text_of(const Node& value) const {
  const Mark& mark = value ? value.mark() : Mark{};
  const std::string_view line = mark.source ? line_of(*mark.source, mark.line) : "";
  const bool is_block =
      mark.column > 0 && mark.column <= line.size() && line[mark.column - 1] == '|';
  return {.text = value.text(),
          .file = mark.source ? given_.shown(mark.file()) : "",
          .first_line = mark.line + (is_block ? 1 : 0),
          .is_one_line = !is_block};
}

ConfigText ManifestReader::command_of(const std::vector<Node>& parts) const {
  ConfigText command;
  std::uint32_t line = 0;
  for (const Node& part : parts) {
    for (const Node& word : part.is_list() ? part.items() : std::vector{part}) {
      if (word.text().empty()) {
        continue;
      }
      ConfigText own = text_of(word);
      if (line == 0) {
        command = {.file = own.file, .first_line = own.first_line};
        line = own.first_line;
      }
      std::ranges::replace(own.text, '\n', own.is_one_line ? ' ' : '\n');
      const std::uint32_t gap =
          own.file == command.file && own.first_line > line ? own.first_line - line : 0;
      command.text.append(gap, '\n').append(" ").append(own.text);
      line += gap + static_cast<std::uint32_t>(std::ranges::count(own.text, '\n'));
    }
  }
  return command;
}

std::optional<double> ManifestReader::number(const Node& node, Unit unit) {
  if (!node || node.is_null()) {
    return std::nullopt;
  }
  const std::string text = with_variables(node);
  if (text != node.text() && !text.contains('$')) {
    note(node,
         fmt::format("{} is read as {}; docker compose config prints the value in your shell",
                     node.text(),
                     text));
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

Deployed& ManifestReader::named(const Citation& name, const Identity& identity) {
  std::vector<std::size_t>& namesakes = known_[name.place.text()];
  for (const std::size_t index : namesakes) {
    if (Identity& earlier = sources_[index].identity; earlier.is_same(identity)) {
      earlier.scope = earlier.scope.empty() ? identity.scope : earlier.scope;
      return deployed_[index];
    }
  }
  namesakes.push_back(deployed_.size());
  sources_.push_back({identity});
  deployed_.push_back(
      {.name = name.place.text(), .named_at = name, .replicas = 1, .replicas_at = name});
  return deployed_.back();
}

ManifestReader::Source& ManifestReader::source_of(const Deployed& deployed) {
  return sources_[static_cast<std::size_t>(&deployed - deployed_.data())];
}

bool is_sidecar(std::string_view container) {
  while (!container.empty()) {
    if (const std::string_view word = take_until(container, "-");
        !word.empty() && is_among(word, kSidecarWords)) {
      return true;
    }
  }
  return false;
}

bool is_manifest(const Node& document) {
  return document.at("apiVersion") || document.at("services") || document.at("include");
}

std::vector<Deployed> read_manifests(const std::vector<Node>& documents,
                                     const std::vector<LooseConfig>& configs,
                                     GivenFiles& given,
                                     std::vector<std::string>& notes) {
  Diagnostics diagnostics;
  ManifestReader reader(given, notes, diagnostics);
  try {
    for (const Node& document : documents) {
      reader.read(document);
    }
    std::vector<Deployed> deployed = reader.finish(configs);
    diagnostics.throw_if_any();
    return deployed;
  } catch (const TooManyMistakes&) {
    throw ScenarioError(diagnostics);
  }
}

}  // namespace napkin::traced
