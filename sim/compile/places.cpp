#include "sim/compile/places.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/spec/lines.h"
#include "sim/spec/part_owner.h"

namespace napkin {

namespace {

using Part = ScenarioPlan::Part;
using Sites = std::map<std::string, std::set<std::size_t>>;  // regions, by common name

void check_place(const ScenarioPlan& plan,
                 const NodeEntry& entry,
                 const PlaceKeys& keys,
                 Diagnostics& diagnostics) {
  constexpr double kLatencyMin = 10e3;
  const std::vector<std::string> regions = plan.data_centre_names();
  if (!is_part_name(entry.key) || std::ranges::count(regions, entry.key) > 0) {
    diagnostics.error(entry,
                      quote(entry.key) + " cannot be the name of a place",
                      "use a to z, digits, _ and -, and not the name of a region");
  }
  for (const auto& [region, latency] : keys.latency) {
    const NodeEntry* const line = entry.value.at("latency").find(region);
    if (std::ranges::count(regions, region) == 0) {
      diagnostics.error(*line, "unknown region " + quote(region), suggestion(region, regions));
    } else if (latency.mean() < kLatencyMin) {
      diagnostics.error(
          line->value, "expected a latency of at least 10us", "for example, write 20ms");
    }
  }
}

bool is_near_callers(const Part& part) {
  return ComponentKinds::find(part.kind)->site == Site::kNearCallers;
}

/// The regions of its instances.
std::set<std::size_t> regions_of(const Part& part) {
  std::set<std::size_t> regions(part.spread.begin(), part.spread.end());
  regions.insert(part.region);
  return regions;
}

/// The regions that the scenario gives to each such part, and all places.
Sites written_sites(const ScenarioPlan& plan) {
  Sites sites;
  for (const Part& part : plan.parts) {
    if (!is_near_callers(part)) {
      continue;
    }
    const std::string name = plan.common_name(part);
    std::set<std::size_t>& own = sites[name];
    if (name != part.name || part.node.at("region")) {
      own.insert(part.region);
    }
    for (std::size_t region = 0; region < plan.regions.size(); ++region) {
      if (plan.regions[region].is_place()) {
        own.insert(region);
      }
    }
  }
  return sites;
}

/// The parts that it calls, and its aliases: the parts of its own kind that complete its keys.
std::vector<std::size_t> parts_used_by(const ScenarioPlan& plan,
                                       const PartIndex& index,
                                       const Part& user) {
  std::vector<std::size_t> used;
  for (const CallReference* const reference : user.plan.profile.references()) {
    if (const auto callee = index.resolve(reference->component, plan.scope_of(user))) {
      used.push_back(*callee);
    }
  }
  const auto note_aliases = [&](std::string_view name) {
    for (const std::size_t other : index.find_all(name, plan.scope_of(user))) {
      if (plan.parts[other].kind == user.kind) {
        used.push_back(other);
      }
    }
    return std::vector<Neighbour>();
  };
  if (Diagnostics ignored; user.plan.complete && is_near_callers(user)) {
    static_cast<void>(user.plan.complete({note_aliases, ignored}));
  }
  return used;
}

/// A caller may itself be near its callers, so a site can cause further ones.
void add_sites_of_callers(const ScenarioPlan& plan, Sites& sites) {
  const PartIndex index = plan.part_index();
  for (bool has_grown = true; std::exchange(has_grown, false);) {
    for (const Part& caller : plan.parts) {
      const std::set<std::size_t> regions =
          is_near_callers(caller) ? sites.at(plan.common_name(caller)) : regions_of(caller);
      for (const std::size_t callee : parts_used_by(plan, index, caller)) {
        if (!is_near_callers(plan.parts[callee])) {
          continue;
        }
        std::set<std::size_t>& own = sites.at(plan.common_name(plan.parts[callee]));
        const std::size_t before = own.size();
        own.insert(regions.begin(), regions.end());
        has_grown = has_grown || own.size() > before;
      }
    }
  }
}

void copy_to_callers(ScenarioPlan& plan) {
  Sites missing = written_sites(plan);
  if (missing.empty()) {
    return;
  }
  add_sites_of_callers(plan, missing);
  for (const Part& part : plan.parts) {
    if (is_near_callers(part) && plan.common_name(part) != part.name) {
      missing.at(plan.common_name(part)).erase(part.region);
    }
  }
  std::vector<Part> parts;
  for (const Part& part : plan.parts) {
    const std::string name = plan.common_name(part);
    const std::set<std::size_t> sites =
        is_near_callers(part) ? std::exchange(missing.at(name), {}) : std::set<std::size_t>();
    const bool stays = sites.empty() || sites == std::set{part.region};
    if (stays || name != part.name) {
      parts.push_back(part);
    }
    for (const std::size_t region : stays ? std::set<std::size_t>() : sites) {
      Part& copy = parts.emplace_back(part);
      copy.name = name + "." + plan.regions[region].name;
      copy.region = region;
    }
  }
  plan.parts = std::move(parts);
}

void check_site(const ScenarioPlan& plan, const Part& part, Diagnostics& diagnostics) {
  if (ComponentKinds::find(part.kind)->site != Site::kDataCentre ||
      owner_of(part) != PartOwner::kSystem) {
    return;
  }
  for (const std::size_t region : regions_of(part)) {
    if (plan.regions[region].is_place()) {
      const Node written = part.node.at(part.node.at("region") ? "region" : "regions");
      diagnostics.error(
          written ? written : part.node,
          fmt::format("{} is a place of users, and has no data centre", plan.regions[region].name),
          "name a region, or write belongs_to: users");
    }
  }
}

/// The profile of each component describes the whole population at first.
void keep_own_share(const ScenarioPlan& plan, Part& part) {
  const double share = *plan.regions[part.region].share;
  for (Profile::Source& source : part.plan.profile.sources) {
    source.per_second *= share;
    source.share *= share;
  }
  for (MemoryNeed& need : part.plan.profile.memory_needs) {
    need.bytes *= share;
  }
}

}  // namespace

void add_places(ScenarioPlan& plan, Diagnostics& diagnostics) {
  double given = 0;
  double others = 0;
  for (const auto& [name, keys] : plan.keys.places) {
    check_place(plan, *plan.root.at("places").find(name), keys, diagnostics);
    given += keys.share.value_or(0);
    others += keys.share ? 0 : 1;
  }
  constexpr double kRounding = 1e-9;
  const bool adds_up = others > 0 ? given < 1 - kRounding : std::abs(given - 1) < kRounding;
  if (others > 0 && std::abs(given - 1) < kRounding) {
    diagnostics.error(plan.root.at("places"),
                      "the shares leave nothing for the places without one",
                      "write share: 0% there, or lower the other shares");
  } else if (!plan.keys.places.empty() && !adds_up) {
    diagnostics.error(plan.root.at("places"),
                      "the shares of the places do not add up to 100%",
                      "a place without a share gets the rest");
  }
  for (const auto& [name, keys] : plan.keys.places) {
    plan.regions.push_back({name, {}, keys.share ? *keys.share : (1 - given) / others});
  }
}

void settle_parts(ScenarioPlan& plan, Diagnostics& diagnostics) {
  copy_to_callers(plan);
  const PartIndex index = plan.part_index();
  for (Part& part : plan.parts) {
    check_site(plan, part, diagnostics);
    if (part.population) {
      keep_own_share(plan, part);
    }
    if (!part.plan.complete) {
      continue;
    }
    const auto find_all = [&](std::string_view name) {
      return collected(index.find_all(name, plan.scope_of(part)), [&](std::size_t number) {
        const Part& other = plan.parts[number];
        const bool is_here = other.region == part.region;
        return Neighbour{
            .name = other.name,
            .profile = &other.plan.profile,
            .distance = is_here ? 0 : line_between(plan, part.region, other.region).latency.mean()};
      });
    };
    part.plan = part.plan.complete({find_all, diagnostics});
  }
}

}  // namespace napkin
