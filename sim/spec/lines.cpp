#include "sim/spec/lines.h"

#include <algorithm>

namespace napkin {

namespace {

LinkOptions options_of(LineDistance distance) {
  switch (distance) {
    case LineDistance::kSameCity:
      return LinkOptions::same_city();
    case LineDistance::kNational:
      return LinkOptions::national();
    case LineDistance::kInternational:
      return LinkOptions::international();
  }
  return {};
}

}  // namespace

LinkOptions line_between(const ScenarioPlan& plan, std::size_t one, std::size_t other) {
  if (one == other) {
    return line_options(plan.regions[one].keys.same_zone, LinkOptions::same_zone());
  }
  const auto connects = [&plan](const LinkKeys& link, std::size_t region) {
    return std::ranges::find(link.between, plan.regions[region].name) != link.between.end();
  };
  const auto link = std::ranges::find_if(plan.keys.links, [&](const LinkKeys& keys) {
    return connects(keys, one) && connects(keys, other);
  });
  LinkKeys keys = link == plan.keys.links.end() ? LinkKeys{} : *link;
  // Places follow the regions.
  const std::string& place = plan.regions[std::max(one, other)].name;
  const std::string& region = plan.regions[std::min(one, other)].name;
  for (const auto& [name, own] : plan.keys.places) {
    for (const auto& [to, latency] : own.latency) {
      if (name == place && to == region && !keys.line.latency) {
        keys.line.latency = latency;
      }
    }
  }
  return line_options(keys.line, options_of(keys.distance));
}

}  // namespace napkin
