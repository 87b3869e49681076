// The services of Compose files.
#include <algorithm>

#include <fmt/format.h>

#include "import/configs/images.h"
#include "import/formats/input_file.h"
#include "import/formats/manifest_reader.h"
#include "import/formats/yaml_documents.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

constexpr int kReferencesMax = 500;

/// The number of processors in a text such as `0-3,8`; 0 for another text.
int size_of_cpuset(std::string_view set) {
  int count = 0;
  while (!set.empty()) {
    std::string_view range = trimmed(take_until(set, ","));
    const auto first = parse_number<std::uint16_t>(take_until(range, "-"));
    const auto last = range.empty() ? first : parse_number<std::uint16_t>(range);
    if (!first || !last || *last < *first || count > UINT16_MAX) {
      return 0;
    }
    count += *last - *first + 1;
  }
  return count;
}

void count_reference(const Node& place, int& followed) {
  if (++followed > kReferencesMax) {
    refuse_at({std::string(place.mark().file()), place.mark().line},
              "include or extends form a loop",
              "pass the output of: docker compose config");
  }
}

}  // namespace

/// Absent after a note if the file is missing.
Node ManifestReader::document_at(const Node& path) {
  const std::filesystem::path file = path_of(path, path.text());
  if (file.empty()) {
    return {};
  }
  given_.note_use({.path = file.string()});
  std::error_code error;
  const std::vector<Node> documents = std::filesystem::is_regular_file(file, error)
                                          ? read_yaml_documents(file)
                                          : std::vector<Node>();
  if (documents.empty()) {
    note(path, quote(path.text()) + " is missing; use the output of docker compose config");
  }
  return documents.empty() ? Node() : documents.front();
}

void ManifestReader::read_compose(const Node& document) {
  const Node includes = document.at("include");
  for (const Node& include : includes.items()) {
    const Node path = include.at("path") ? include.at("path") : include;
    for (const Node& one : path.is_list() ? path.items() : std::vector{path}) {
      count_reference(one, followed_);
      read_compose(document_at(one));
    }
  }
  const Node services = document.at("services");
  for (const NodeEntry& service : services.entries()) {
    read_service(service, document);
  }
}

/// The lowest of the limits counts.
void ManifestReader::read_cores(const Node& service,
                                const std::string& origin,
                                Deployed& deployed) {
  if (const Node limit = either(
          service.at("cpus"), at_path(service, "deploy.resources.limits.cpus"), Unit::kCores)) {
    note_override(limit, deployed.cores_at, deployed);
    const std::optional<double> cores = number(limit, Unit::kCores);
    deployed.cores = cores > 0 ? cores : std::nullopt;  // 0 means no limit
    deployed.cores_at = {origin, limit};
  }
  const auto lower_to = [&](double cores, const Node& place) {
    if (cores > 0 && cores < deployed.cores.value_or(10'000)) {
      deployed.cores = cores;
      deployed.cores_at = {origin, place};
    } else if (place && !place.is_null() && cores == 0) {
      note(place, quote(place.text()) + " is not read as a limit");
    }
  };
  constexpr double kUsualPeriod = 100'000;
  lower_to(parse_number<double>(service.at("cpu_quota").text()).value_or(0) /
               parse_number<double>(service.at("cpu_period").text()).value_or(kUsualPeriod),
           service.at("cpu_quota"));
  lower_to(size_of_cpuset(service.at("cpuset").text()), service.at("cpuset"));
}

/// The value of a service that has two spellings in Compose.
Node ManifestReader::either(const Node& first, const Node& second, Unit unit) {
  if (first && second && number(first, unit) != number(second, unit)) {
    diagnostics_.error(
        second,
        fmt::format(
            "line {} has another value for this, {}", first.mark().line, quote(first.text())),
        "remove one of the two");
  }
  return second ? second : first;
}

void ManifestReader::note_override(const Node& value,
                                   const Citation& earlier,
                                   const Deployed& deployed) {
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

void ManifestReader::read_service(const NodeEntry& entry, const Node& document) {
  const Node& service = entry.value;
  const std::string origin = origin_of(entry.mark);
  Deployed& deployed =
      named({origin, Node::scalar(entry.key, entry.mark)}, {"service", document.at("name").text()});
  if (const NodeEntry* const misplaced = service.find("replicas")) {
    diagnostics_.error(*misplaced, "Compose has no such key here", "move it below deploy");
  }
  for (const Node& map : {service, service.at("deploy")}) {
    if (map && !map.is_null() && !map.is_map()) {
      diagnostics_.error(map, fmt::format("expected a map of keys, found {}", shape_of(map)));
    }
  }
  deployed.is_optional =
      service.at("profiles") ? !service.at("profiles").items().empty() : deployed.is_optional;
  read_settings(service, document, origin, deployed);
}

void ManifestReader::read_settings(const Node& service,
                                   const Node& document,
                                   const std::string& origin,
                                   Deployed& deployed) {
  if (const Node base = service.at("extends")) {
    count_reference(base, followed_);
    const Node other = base.at("file") ? document_at(base.at("file")) : document;
    const std::string name = (base.is_map() ? base.at("service") : base).text();
    if (const Node found = other.at("services").at(name)) {
      read_settings(found, other, origin_of(found.mark()), deployed);
    } else {
      note(base, "there is no service " + quote(name) + " to extend");
      deployed.replicas.reset();
    }
  }
  if (const Node image = service.at("image")) {
    deployed.image = with_variables(image);
    const std::string name = deployed.image.substr(deployed.image.rfind('/') + 1);
    if (name.starts_with('$')) {
      note(
          image,
          "the image of " + deployed.name +
              " is a variable, so its product is unknown; use the output of docker compose config");
    }
  }
  if (const Node replicas =
          either(service.at("scale"), at_path(service, "deploy.replicas"), Unit::kWhole)) {
    note_override(replicas, deployed.replicas_at, deployed);
    deployed.replicas = replicas.is_null() ? 1 : number(replicas);
    deployed.replicas_at = {origin, replicas};
  }
  read_cores(service, origin, deployed);
  if (at_path(service, "deploy.mode").text() == "global") {
    deployed.replicas.reset();
    note(service,
         deployed.name + " has a replica on each node, and the file does not say how many");
  }
  ignore(
      service,
      "mem_limit cpu_shares healthcheck restart stop_grace_period deploy.resources.limits.memory "
      "deploy.update_config");
  if (const Node build = service.at("build")) {
    deployed.build = build.text() + build.at("context").text() + build.at("dockerfile").text();
  }
  read_container(service, document, source_of(deployed).contents);
  read_network(service, deployed);
  read_ports(service, deployed);
}

/// Reads the names of a service, and those of the services that it waits for.
void ManifestReader::read_network(const Node& service, Deployed& deployed) {
  deployed.aliases.push_back(service.at("container_name").text());
  deployed.aliases.push_back(service.at("hostname").text());
  deployed.has_network = service.at("network_mode").text() != "none";
  const Node networks = service.at("networks");
  for (const NodeEntry& network : networks.entries()) {
    const Node aliases = network.value.at("aliases");
    deployed.aliases = joined(std::move(deployed.aliases), collected(aliases.items(), &Node::text));
    deployed.aliases.push_back(network.value.at("ipv4_address").text());
  }
  for (const std::string key : {"depends_on", "links"}) {
    const Node others = service.at(key);
    for (const Node& one : others.items()) {
      deployed.mentions.push_back(
          {host_in(one.text()), Mention::Sort::kDependency, key + " in " + origin_of(one.mark())});
    }
    for (const NodeEntry& one : others.entries()) {
      const bool is_job = one.value.at("condition").text() == "service_completed_successfully";
      deployed.mentions.push_back({one.key,
                                   is_job ? Mention::Sort::kAwaitedJob : Mention::Sort::kDependency,
                                   key + " in " + origin_of(one.mark)});
    }
  }
}

/// Traefik, and some other proxies, learn their routes from the labels of containers.
void ManifestReader::read_ports(const Node& service, Deployed& deployed) {
  const Node ports = service.at("ports");
  for (const Node& one : ports.items()) {
    const std::vector<std::string> parts =
        split_at(with_variables(one.is_map() ? one.at("published") : one), ":");
    const std::string port = parts.empty() ? "" : parts[parts.size() - std::min(parts.size(), 2UZ)];
    const bool is_known = parse_number<std::uint16_t>(port).has_value();
    deployed.entrances.push_back(
        {.evidence = (is_known ? "port " + port : "a port") + " in " + origin_of(one.mark()),
         .port = is_known ? port : ""});
  }
  const auto read_label = [&](std::string_view name, std::string_view value, const Mark& mark) {
    const bool is_rule = name.starts_with("traefik.") && name.ends_with(".rule");
    if ((is_rule || name == "caddy" || name == "VIRTUAL_HOST") && !value.empty() &&
        value != "null") {
      deployed.label =
          (name == "VIRTUAL_HOST" ? "VIRTUAL_HOST in " : "the label in ") + origin_of(mark);
    }
  };
  for (const Node& labels :
       {service.at("labels"), at_path(service, "deploy.labels"), service.at("environment")}) {
    for (const Node& one : labels.items()) {
      const std::string whole = with_variables(one);
      std::string_view value = whole;
      const std::string_view name = take_until(value, "=");
      read_label(name, value, one.mark());
    }
    for (const NodeEntry& one : labels.entries()) {
      read_label(one.key, with_variables(one.value), one.mark);
    }
  }
}

/// Without such a proxy in the manifests, it runs outside of them.
void ManifestReader::add_labelled_routes() {
  Deployed* const proxy =
      find_in(deployed_, true, [](const Deployed& one) { return is_other_proxy(one.image); });
  for (Deployed& one : deployed_) {
    if (one.label.empty() || &one == proxy || names_worker(one.name, one.command) ||
        names_job(one.name)) {
      continue;
    }
    if (proxy == nullptr) {
      one.entrances.push_back({.evidence = one.label, .is_routed = true});
    } else {
      proxy->mentions.push_back({one.name, Mention::Sort::kRoute, one.label});
    }
  }
}

}  // namespace napkin::traced
