#include "import/formats/manifests.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "import/formats/images.h"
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

/// True if `words` have `name` between other characters than those of a name.
bool has_word(std::string_view words, const std::string& name) {
  for (std::size_t at = words.find(name); !name.empty() && at != words.npos;
       at = words.find(name, at + 1)) {
    const std::size_t end = at + name.size();
    if ((at == 0 || !is_name_letter(words[at - 1])) &&
        (end == words.size() || !is_name_letter(words[end]))) {
      return true;
    }
  }
  return false;
}

bool has_any_part(std::string_view words, std::string_view parts) {
  while (!parts.empty()) {
    if (words.find(take_until(parts, " ")) != words.npos) {
      return true;
    }
  }
  return false;
}

bool is_sentinel(const Deployed& one) {
  return has_any_part(one.image + one.words, "redis-sentinel valkey-sentinel --sentinel");
}

bool is_copy_of(const Deployed& copy, const Deployed& source) {
  const ImageProduct* const product = product_of_image(copy.image);
  const auto is_named = [&copy](const std::string& name) {
    return has_word(copy.words, lower_case(name));
  };
  return copy.name != source.name &&
         (copy.space.empty() || source.space.empty() || copy.space == source.space) &&
         product != nullptr && product == product_of_image(source.image) &&
         (product->kind == "sql" || product->kind == "cache") && !is_sentinel(copy) &&
         !is_sentinel(source) &&
         has_any_part(copy.words,
                      "replicaof slaveof master_host primary_host source_host primary_conninfo "
                      "pg_basebackup initial-cluster initial_cluster") &&
         std::ranges::any_of(joined(source.aliases, {source.name}), is_named);
}

/// Makes the replicas of `other` those of `kept`, and clears its name.
void absorb(Deployed& kept, Deployed& other) {
  kept.replicas = kept.replicas && other.replicas ? std::optional(*kept.replicas + *other.replicas)
                                                  : std::nullopt;
  kept.replicas_at.origin += other.replicas == 0 ? "" : " and " + other.replicas_at.origin;
  kept.aliases = joined(joined(std::move(kept.aliases), other.aliases),
                        {kept.name, std::exchange(other.name, "")});
  kept.mentions = joined(std::move(kept.mentions), other.mentions);
  kept.addresses = joined(std::move(kept.addresses), other.addresses);
  kept.is_public = kept.is_public || other.is_public;
}

std::string candidate_text(const Deployed& one) {
  const auto text = [](const std::optional<double>& value) {
    return value ? fmt::format("{}", *value) : "open";
  };
  return fmt::format("{} in {} (replicas {}, cores {})",
                     one.identity,
                     origin_of(one.named_at.place.mark()),
                     text(one.replicas),
                     text(one.cores));
}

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

/// A canary and its stable version serve the same requests if they have the same label.
void ManifestReader::join_versions() {
  std::map<std::pair<std::string, std::string>, Deployed*> firsts;
  for (Deployed& one : deployed_) {
    const Node& labels = source_of(one).labels;
    const std::string label = labels.at("app").text() + labels.at("app.kubernetes.io/name").text();
    const std::string stem = without_version(one.name);
    if (label.empty() || one.replicas == 0) {
      continue;
    }
    Deployed& first = *firsts.try_emplace({one.space + "/" + stem, label}, &one).first->second;
    if (&first == &one) {
      continue;
    }
    note(one.named_at.place,
         fmt::format("{} is a version of {}, so their replicas add up{}",
                     one.name,
                     stem,
                     first.cores == one.cores ? "" : "; their CPU limits differ"));
    first.cores = first.cores == one.cores ? first.cores : std::nullopt;
    first.autoscaler = first.autoscaler ? first.autoscaler : one.autoscaler;
    absorb(first, one);
    first.name = stem;
  }
}

void ManifestReader::join_copies() {
  for (Deployed& source : deployed_) {
    for (Deployed& copy : deployed_) {
      if (!source.name.empty() && !copy.name.empty() && is_copy_of(copy, source)) {
        note(copy.named_at.place,
             fmt::format("{} is a replica of {}, so they are one store", copy.name, source.name));
        source.has_copies = true;
        absorb(source, copy);
      }
    }
  }
  const auto watched = std::ranges::find_if(deployed_, [](const Deployed& one) {
    return !one.name.empty() && one.has_copies && product_of_image(one.image)->kind == "cache";
  });
  for (Deployed& one : deployed_) {
    if (watched != deployed_.end() && is_sentinel(one)) {
      note(one.named_at.place,
           fmt::format("{} is a Sentinel of {}; the scenario has three", one.name, watched->name));
      watched->has_sentinel = true;
      one.replicas = 0;
      absorb(*watched, one);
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

void join_twins(std::vector<Deployed>& all, std::vector<std::string>& notes) {
  const auto stem_of = [](const Deployed& one) {
    return one.name.substr(0, one.name.find_last_not_of("0123456789-_") + 1);
  };
  const auto share_proxy = [&all](const Deployed& one, const Deployed& other) {
    return std::ranges::any_of(all, [&](const Deployed& proxy) {
      const ImageProduct* const product = product_of_image(proxy.image);
      const auto is_behind = [&proxy](const Deployed& program) {
        const std::vector<std::string> names = joined(program.aliases, {program.name});
        return std::ranges::find_first_of(proxy.mentions, names) != proxy.mentions.end();
      };
      return product != nullptr && product->kind == "balancer" && is_behind(one) &&
             is_behind(other);
    });
  };
  for (Deployed& first : all) {
    for (Deployed& twin : std::span(&first + 1, all.data() + all.size())) {
      if (first.name.empty() || twin.name.empty() || (first.image + first.build).empty() ||
          first.image != twin.image || first.build != twin.build || first.cores != twin.cores ||
          product_of_image(first.image) != nullptr ||
          (stem_of(first) != stem_of(twin) && first.words != twin.words) ||
          !share_proxy(first, twin)) {
        continue;
      }
      const std::string stem = stem_of(first) == stem_of(twin) ? stem_of(first) : first.name;
      notes.push_back(
          fmt::format("{}: {} runs the program of {} behind one proxy, so it is a replica.",
                      twin.named_at.origin,
                      twin.name,
                      first.name));
      absorb(first, twin);
      if (!stem.empty() && find_in(all, stem, &Deployed::name) == nullptr) {
        first.name = stem;
      }
    }
  }
  std::erase_if(all, [](const Deployed& one) { return one.name.empty(); });
}

std::vector<Deployed> without_namesakes(std::vector<Deployed> all,
                                        const std::function<std::size_t(const Deployed&)>& subject,
                                        std::vector<std::string>& notes) {
  std::map<std::pair<std::string, std::size_t>, std::vector<Deployed*>> groups;
  for (Deployed& one : all) {
    groups[{one.name, subject(one)}].push_back(&one);
  }
  for (const auto& [key, group] : groups) {
    if (group.size() == 1) {
      continue;
    }
    notes.push_back(fmt::format(
        "Which {} is meant: {}? Its replicas, its autoscaler and a limit that differs are left "
        "open; the rest is that of the first. To answer, pass only the manifests of one "
        "environment, or rename one.",
        quote(key.first),
        fmt::join(collected(group, [](const Deployed* one) { return candidate_text(*one); }),
                  ", or ")));
    Deployed& first = *group.front();
    first.replicas.reset();  // even if they are equal, because all may serve the load
    first.autoscaler.reset();
    for (Deployed* const other : std::span(group).subspan(1)) {
      first.cores = first.cores == other->cores ? first.cores : std::nullopt;
      other->name.clear();
    }
  }
  std::erase_if(all, [](const Deployed& one) { return one.name.empty(); });
  return all;
}

std::string without_version(std::string_view name) {
  const std::size_t dash = name.rfind('-');
  const std::string_view last = name.substr(dash + 1);
  const bool is_version = dash != name.npos && !last.empty() &&
                          (is_among(last, "canary stable primary blue green") ||
                           (last.starts_with('v') && parse_number<int>(last.substr(1))));
  return std::string(is_version ? name.substr(0, dash) : name);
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
