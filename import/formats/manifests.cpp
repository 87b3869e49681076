#include "import/formats/manifests.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include <fmt/format.h>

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

}  // namespace

bool has_any_part(std::string_view words, std::string_view parts) {
  while (!parts.empty()) {
    if (words.find(take_until(parts, " ")) != words.npos) {
      return true;
    }
  }
  return false;
}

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

std::vector<Deployed> ManifestReader::finish() {
  for (Deployed& deployed : deployed_) {
    deployed.identity = source_of(deployed).identity.text();
    read_environment(source_of(deployed).container, deployed);
    read_volumes(source_of(deployed).volumes, deployed);
  }
  for (const Node& service : others_["Service"]) {
    read_front(service);
  }
  for (const char* const kind : {"Ingress", "HTTPRoute"}) {
    for (const Node& route : others_[kind]) {
      read_route(route.at("spec"));
    }
  }
  for (const Node& autoscaler : others_["HorizontalPodAutoscaler"]) {
    for (Deployed* const target : targets_of(autoscaler)) {
      read_autoscaler(autoscaler, target);
    }
  }
  for (const char* const kind : {"ScaledObject",
                                 "VerticalPodAutoscaler",
                                 "LimitRange",
                                 "ResourceQuota",
                                 "DestinationRule",
                                 "VirtualService"}) {
    if (others_.contains(kind)) {
      ignored_.insert(kind);
    }
  }
  if (!ignored_.empty()) {
    notes_.push_back(fmt::format("Ignored in the manifests: {}.", fmt::join(ignored_, ", ")));
  }
  join_versions();
  join_copies();
  std::erase_if(deployed_, [](const Deployed& one) { return one.name.empty(); });
  return std::move(deployed_);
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

void ManifestReader::read_command(const Node& command, Deployed& deployed) {
  const std::string text = fmt::format(
      " {} {}", command.text(), fmt::join(collected(command.items(), &Node::text), " "));
  deployed.words += lower_case(text);
  read_addresses(text, deployed);
}

std::optional<double> ManifestReader::number(const Node& node, Unit unit) {
  std::string text = node.text();
  if (!node || node.is_null()) {
    return std::nullopt;
  }
  if (const std::size_t dash = text.find('-');
      text.starts_with("${") && text.ends_with('}') && dash != text.npos) {
    note(node, text + " is read as its default; docker compose config prints the real value");
    text = text.substr(dash + 1, text.size() - dash - 2);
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

void ManifestReader::read_variable(std::string_view name,
                                   std::string_view value,
                                   Deployed& deployed) {
  deployed.words += lower_case(fmt::format(" {}={}", name, value));
  if (name == "OTEL_SERVICE_NAME") {
    deployed.aliases.emplace_back(value);
    return;
  }
  read_addresses(value, deployed);
  if (value.find("://") == value.npos &&
      (value.find(':') != value.npos || has_any_part(name, "HOST ADDR SERVER BROKER"))) {
    deployed.mentions.emplace_back(value.substr(0, value.find_first_of(":.,")));
  }
}

void ManifestReader::read_addresses(std::string_view text, Deployed& deployed) {
  constexpr std::string_view kBetween = " \t\r\n,;=\"'(){}";
  while (!text.empty()) {
    std::string_view word = text.substr(0, text.find_first_of(kBetween));
    text.remove_prefix(std::min(word.size() + 1, text.size()));
    std::string_view scheme = word.find("://") == word.npos ? "" : take_until(word, "://");
    scheme.remove_prefix(scheme.rfind(':') + 1);  // after jdbc:
    word = word.substr(0, word.find('/'));
    word.remove_prefix(word.rfind('@') + 1);
    const std::string_view host = take_until(word, ":");
    if (!host.empty() && (!scheme.empty() || (!word.empty() && is_digit(word.front())))) {
      deployed.mentions.emplace_back(host.substr(0, host.find('.')));
    }
    if (!host.empty() && !scheme.empty()) {
      deployed.addresses.push_back({lower_case(take_until(scheme, "+")), std::string(host)});
    }
  }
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
