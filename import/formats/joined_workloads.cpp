// Joins the workloads that are one component: versions, copies of a store, twins and namesakes.
#include <algorithm>
#include <cstddef>
#include <map>
#include <span>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "import/formats/images.h"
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

}  // namespace napkin::traced
