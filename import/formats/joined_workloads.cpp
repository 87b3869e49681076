// Joins the workloads that are one component: versions, copies of a store, twins and namesakes.
#include <algorithm>
#include <cstddef>
#include <map>
#include <span>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "import/configs/images.h"
#include "import/formats/manifest_reader.h"
#include "import/formats/manifests.h"
#include "import/formats/yaml_documents.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

/// The servers of one route take the same requests. Without routes, their programs must be alike.
bool are_twins(const Deployed& proxy, const Deployed& one, const Deployed& other) {
  if (const std::vector<ProxyRoute>& routes = proxy.configuration.routes; !routes.empty()) {
    return std::ranges::any_of(routes, [&](const ProxyRoute& route) {
      return route.servers.size() > 1 && leads_to(route, one) && leads_to(route, other);
    });
  }
  return !(one.image + one.build).empty() && one.image == other.image && one.build == other.build &&
         one.cores == other.cores &&
         (stem_of(one.name) == stem_of(other.name) || one.words == other.words) &&
         names(proxy, one) && names(proxy, other);
}

/// The replicas of a service make the same calls, so a call that only `one` makes becomes a guess.
void doubt_own_addresses(Deployed& one, const Deployed& twin) {
  for (Mention& mention : one.mentions) {
    if (mention.sort == Mention::Sort::kAddress &&
        find_in(twin.mentions, mention.host, &Mention::host) == nullptr) {
      mention.sort = Mention::Sort::kUnsure;
      mention.evidence += ", which only a part of the replicas has";
    }
  }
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

void absorb(Deployed& kept, Deployed& other) {
  kept.replicas = kept.replicas && other.replicas ? std::optional(*kept.replicas + *other.replicas)
                                                  : std::nullopt;
  kept.replicas_at.origin += other.replicas == 0 ? "" : " and " + other.replicas_at.origin;
  kept.aliases = joined(joined(std::move(kept.aliases), other.aliases),
                        {kept.name, std::exchange(other.name, "")});
  kept.mentions = joined(std::move(kept.mentions), other.mentions);
  kept.has_service = kept.has_service || other.has_service;
  kept.entrances = joined(std::move(kept.entrances), other.entrances);
  kept.lacks_files = kept.lacks_files && (other.lacks_files || other.replicas == 0);
  kept.configuration.settings =
      joined(std::move(kept.configuration.settings), other.configuration.settings);
  kept.configuration.routes =
      joined(std::move(kept.configuration.routes), other.configuration.routes);
}

std::string stem_of(const std::string& name) {
  return name.substr(0, name.find_last_not_of("0123456789-_") + 1);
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

void join_twins(std::vector<Deployed>& all, std::vector<std::string>& notes) {
  std::vector<const Deployed*> proxies;
  for (const Deployed& one : all) {
    if (const ImageProduct* const product = product_named(one.product);
        product != nullptr && product->kind == "balancer") {
      proxies.push_back(&one);
    }
  }
  for (Deployed& first : all) {
    for (Deployed& twin : std::span(&first + 1, all.data() + all.size())) {
      const auto has_both = [&](const Deployed* proxy) { return are_twins(*proxy, first, twin); };
      if (first.name.empty() || twin.name.empty() || !(first.product + twin.product).empty() ||
          std::ranges::none_of(proxies, has_both)) {
        continue;
      }
      first.cores = first.cores == twin.cores ? first.cores : std::nullopt;
      const std::string stem =
          stem_of(first.name) == stem_of(twin.name) ? stem_of(first.name) : first.name;
      doubt_own_addresses(first, twin);
      doubt_own_addresses(twin, first);
      notes.push_back(
          fmt::format("{}: {} is in one pool with {} behind a proxy, so it is a replica.",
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

}  // namespace napkin::traced
