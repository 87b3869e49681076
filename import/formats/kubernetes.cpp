// The workloads of Kubernetes, and the objects that refer to them.
#include <algorithm>

#include <fmt/format.h>

#include "import/formats/manifest_reader.h"
#include "import/formats/yaml_documents.h"
#include "sim/base/parse_number.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

/// The containers that may run the application, by the best evidence that any of them has.
std::vector<Node> main_containers(const Node& pod, const std::string& workload) {
  const std::string named =
      at_path(pod, "metadata.annotations").at("kubectl.kubernetes.io/default-container").text();
  const auto rank = [&](const Node& container) {
    const std::string name = container.at("name").text();
    return !named.empty() && name == named                         ? 3
           : name == workload || name == without_version(workload) ? 2
           : is_sidecar(name)                                      ? 0
                                                                   : 1;
  };
  std::vector<Node> containers = at_path(pod, "spec.containers").items();
  const int best = std::ranges::max(collected(containers, rank));
  std::erase_if(containers, [&](const Node& one) { return rank(one) < best; });
  return containers;
}

}  // namespace

/// Absent if there is none, or if the candidates differ.
Node ManifestReader::cpu_limit_of(const Node& pod, const std::vector<Node>& candidates) {
  const Node first = at_path(candidates.front(), "resources.limits.cpu");
  for (const Node& other : candidates) {
    if (at_path(other, "resources.limits.cpu").text() != first.text()) {
      note(other,
           fmt::format("the containers {} and {} have different CPU limits, and either may be the "
                       "application",
                       quote(candidates.front().at("name").text()),
                       quote(other.at("name").text())));
      return {};
    }
  }
  return first ? first : at_path(pod, "spec.resources.limits.cpu");
}

/// `service` is the name of a Service in an Ingress or a route.
void ManifestReader::add_entrance(const Node& object,
                                  const Node& service,
                                  const Entrance& entrance) {
  for (Deployed& deployed : deployed_) {
    if (service && is_in_space(object, deployed) &&
        (service.text() == deployed.name || find_in(deployed.aliases, service.text()) != nullptr)) {
      deployed.entrances.push_back(entrance);
    }
  }
}

/// A canary of ingress-nginx takes its share from the Ingress with the same path.
void ManifestReader::read_ingress(const Node& ingress, const Node& part) {
  const Node service =
      part.at("serviceName") ? part.at("serviceName") : at_path(part, "service.name");
  if (service) {
    const auto annotation = [&ingress](const std::string& name, std::uint16_t usual) -> double {
      const Node all = at_path(ingress, "metadata.annotations");
      return parse_number<std::uint16_t>(all.at("nginx.ingress.kubernetes.io/" + name).text())
          .value_or(usual);
    };
    const double total = std::max(annotation("canary-weight-total", 100), 1.0);
    const double share = std::min(annotation("canary-weight", 50) / total, 0.999);
    add_entrance(ingress,
                 service,
                 {.evidence = "the Ingress in " + origin_of(service.mark()),
                  .is_routed = true,
                  .weight = share / (1 - share)});
  }
  for_each_child(part, [&](const Node& child) { read_ingress(ingress, child); });
}

void ManifestReader::read_route(const Node& route) {
  const Node rules = at_path(route, "spec.rules");
  const auto weight_of = [](const Node& backend) -> double {
    return parse_number<std::uint32_t>(backend.at("weight").text()).value_or(1);
  };
  for (const Node& rule : rules.items()) {
    const Node backends = rule.at("backendRefs");
    const double all =
        std::ranges::fold_left(collected(backends.items(), weight_of), 0.0, std::plus());
    const std::string timeout = at_path(rule, "timeouts.request").text();
    const Parsed<Quantity> limit = parse_quantity(timeout, QuantityKind::kDuration);
    for (const Node& backend : backends.items()) {
      add_entrance(route,
                   backend.at("name"),
                   {.evidence = "the HTTPRoute in " + origin_of(backend.mark()),
                    .is_routed = true,
                    .weight = weight_of(backend) / std::max(all, 1.0),
                    .timeout = limit && limit->value > 0 ? format_quantity(*limit) : ""});
    }
    ignore(rule, "timeouts.backendRequest retry sessionPersistence");
    const Node filters = rule.at("filters");
    if (std::ranges::any_of(filters.items(), [](auto& one) { return !!one.at("requestMirror"); })) {
      ignored_.insert("the requestMirror of an HTTPRoute");
    }
  }
}

/// A Service gives a further name to the workloads that it selects.
void ManifestReader::read_front(const Node& service) {
  const Node selector = at_path(service, "spec.selector");
  const std::string type = at_path(service, "spec.type").text();
  for (Deployed& deployed : deployed_) {
    const Node& labels = source_of(deployed).labels;
    const auto has = [&labels](const NodeEntry& label) {
      return labels.at(label.key).text() == label.value.text();
    };
    if (!selector.entries().empty() && is_in_space(service, deployed) &&
        std::ranges::all_of(selector.entries(), has)) {
      deployed.aliases.push_back(at_path(service, "metadata.name").text());
      deployed.has_service = true;
      if (type == "LoadBalancer" || type == "NodePort") {
        deployed.entrances.push_back(
            {.evidence = fmt::format("the {} in {}", type, origin_of(service.mark())),
             .is_routed = type == "LoadBalancer"});
      }
    }
  }
}

/// `usual` are the limits without policies.
std::string ManifestReader::step_rules_text(const Node& rules, const char* usual) {
  if (rules.at("selectPolicy").text() == "Disabled") {
    return "{instances: 0, share: 0%}";
  }
  const Node policies = rules.at("policies");
  std::map<std::string, double> limits;
  std::set<double> periods;
  for (const Node& policy : policies.items()) {
    limits[policy.at("type").text()] = number(policy.at("value")).value_or(0);
    periods.insert(number(policy.at("periodSeconds")).value_or(15));
  }
  if (periods.size() > 1 || limits.size() < policies.items().size() ||
      (limits.size() > 1 && rules.at("selectPolicy").text() == "Min")) {
    note(rules, "napkin applies the larger of two policies, both for the longest period");
  }
  const std::optional<double> window = number(rules.at("stabilizationWindowSeconds"));
  return fmt::format("{{{}{}}}",
                     periods.empty() ? usual
                                     : fmt::format("instances: {}, share: {}%, per: {}s",
                                                   limits["Pods"],
                                                   limits["Percent"],
                                                   *periods.rbegin()),
                     window ? fmt::format(", window: {}s", *window) : "");
}

void ManifestReader::read_workload(const Node& workload, const std::string& kind) {
  const std::string name = at_path(workload, "metadata.name").text();
  const Node containers = at_path(workload, "spec.template.spec.containers");
  if (name.empty() || containers.items().empty()) {
    notes_.push_back(origin_of(workload.mark()) +
                     ": a workload without a name or containers is left out.");
    return;
  }
  const Node pod = at_path(workload, "spec.template");
  const std::vector<Node> candidates = main_containers(pod, name);
  const Node& container = candidates.front();
  const Citation own{origin_of(workload.mark()), at_path(workload, "metadata.name")};
  const std::size_t programs = deployed_.size();
  Deployed& deployed = named(own, {kind, at_path(workload, "metadata.namespace").text()});
  if (deployed_.size() == programs) {  // as with kubectl apply
    notes_.push_back(
        fmt::format("{}: {} replaces that of {}.", own.origin, name, deployed.named_at.origin));
  }
  const Node replicas = at_path(workload, "spec.replicas");
  const Node cpu = cpu_limit_of(pod, candidates);
  const std::optional<double> limit = number(cpu, Unit::kCores);
  deployed = {.name = name,
              .named_at = own,
              .image = container.at("image").text(),
              .replicas = replicas ? number(replicas) : 1,
              .replicas_at = {own.origin, replicas ? replicas : own.place},
              .cores = limit > 0 ? limit : std::nullopt,
              .cores_at = {own.origin, cpu},
              .space = at_path(workload, "metadata.namespace").text(),
              .container = candidates.size() == 1 ? container.at("name").text() : ""};
  for (const Node& one : containers.items()) {
    const Node request = at_path(one, "resources.requests.cpu");
    const std::string own_name = one.at("name").text();
    deployed.requested_cores[own_name] +=
        number(request ? request : at_path(one, "resources.limits.cpu"), Unit::kCores).value_or(0);
    if (own_name != container.at("name").text() && !has_any_part(own_name, "sentinel")) {
      ignored_.insert("the container " + own_name);
    }
  }
  ignore(container, "resources.limits.memory livenessProbe startupProbe");
  read_strategy(at_path(workload, "spec.strategy"), deployed);
  const Node labels = at_path(workload, "spec.template.metadata.labels");
  deployed.aliases = {labels.at("app").text(), labels.at("app.kubernetes.io/name").text()};
  source_of(deployed).labels = labels;
  source_of(deployed).container = container;
  source_of(deployed).volumes = at_path(pod, "spec.volumes");
  source_of(deployed).further =
      joined(at_path(pod, "spec.initContainers").items(), containers.items());
  std::erase_if(source_of(deployed).further, [&container](const Node& one) {
    return one.at("name").text() == container.at("name").text();
  });
  read_life(pod.at("spec"), container, deployed);
}

void ManifestReader::read_strategy(const Node& strategy, Deployed& deployed) {
  if (const Node type = strategy.at("type"); type.text() == "Recreate") {
    deployed.roll_limits = {{"surge", "0", origin_of(type.mark())},
                            {"unavailable", "100%", origin_of(type.mark())}};
    return;
  }
  for (const auto& [own, key] :
       {std::pair("maxSurge", "surge"), {"maxUnavailable", "unavailable"}}) {
    const Node limit = strategy.at("rollingUpdate").at(own);
    const std::string& text = limit.text();
    const bool is_share = text.ends_with('%');
    const std::optional<int> amount =
        parse_number<int>(std::string_view(text).substr(0, text.size() - (is_share ? 1 : 0)));
    if (amount && *amount >= 0) {  // a larger limit allows nothing more
      deployed.roll_limits.push_back({key,
                                      is_share ? fmt::format("{}%", std::min(*amount, 100))
                                               : std::to_string(std::min(*amount, 10'000)),
                                      origin_of(limit.mark())});
    } else if (limit && !limit.is_null()) {
      notes_.push_back(fmt::format(
          "{}: {} is no number or share, and is left out.", origin_of(limit.mark()), own));
    }
  }
  const auto is_zero = [](const auto& limit) { return limit[1].starts_with('0'); };
  if (std::ranges::count_if(deployed.roll_limits, is_zero) == 2) {
    notes_.push_back(origin_of(strategy.mark()) +
                     ": Kubernetes refuses this strategy, whose limits are both 0.");
    deployed.roll_limits.clear();
  }
}

/// Only a null if the manifests lack the workload. An autoscaler acts only in its own namespace.
std::vector<Deployed*> ManifestReader::targets_of(const Node& autoscaler) {
  const std::string scope = at_path(autoscaler, "metadata.namespace").text();
  std::vector<Deployed*> targets;
  for (const std::size_t index : known_[at_path(autoscaler, "spec.scaleTargetRef.name").text()]) {
    const std::string& own = sources_[index].identity.scope;
    if (scope.empty() || own.empty() || scope == own) {
      targets.push_back(&deployed_[index]);
    }
  }
  return targets.empty() ? std::vector<Deployed*>{nullptr} : targets;
}

void ManifestReader::read_autoscaler(const Node& document, Deployed* target) {
  constexpr double kUsualPercent = 80;
  const Node spec = document.at("spec");
  const Node metrics = spec.at("metrics");
  // A share is one of the requests of all containers, unless the metric names one.
  const auto requested_by = [target](const Node& container) {
    double sum = 0;
    for (const auto& [name, request] :
         target == nullptr ? std::map<std::string, double>() : target->requested_cores) {
      sum += !container || container.text() == name ? request : 0;
    }
    return sum;
  };
  const double requested = requested_by({});
  double cores =
      metrics.items().empty()
          ? requested * number(spec.at("targetCPUUtilizationPercentage")).value_or(kUsualPercent) /
                100
          : 0;
  for (const Node& metric : metrics.items()) {
    const Node resource =
        metric.at("resource") ? metric.at("resource") : metric.at("containerResource");
    if (resource.at("name").text() != "cpu") {
      ignored_.insert("metrics of an autoscaler besides the CPU");
      continue;
    }
    const Node percent = resource.at("target") ? at_path(resource, "target.averageUtilization")
                                               : resource.at("targetAverageUtilization");
    cores =
        number(at_path(resource, "target.averageValue"), Unit::kCores)
            .value_or(requested_by(resource.at("container")) * number(percent).value_or(0) / 100);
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

void ManifestReader::add_autoscaler(const Node& spec, double cores, Deployed& target) {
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
    note(spec, "the autoscaler keeps one replica; napkin does not scale it to zero");
  }
  if (target.cores && cores > *target.cores) {
    note(spec, "the CPU target of the autoscaler is above the limit; napkin aims at the limit");
  }
  if (target.autoscaler) {
    note(spec, "the autoscaler replaces that of " + origin_of(target.autoscaler->place.mark()));
  }
  target.autoscaler = {from, to, cores, most ? most : spec};
  if (const Node behavior = spec.at("behavior")) {
    target.autoscaler->scale_up =
        step_rules_text(behavior.at("scaleUp"), "instances: 4, share: 100%")
            .insert(1, "up_to: null, ");
    target.autoscaler->scale_down = step_rules_text(behavior.at("scaleDown"), "share: 100%");
  }
}

}  // namespace napkin::traced
