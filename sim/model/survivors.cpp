#include "sim/model/survivors.h"

#include <fmt/format.h>

#include "sim/base/ranges.h"

namespace napkin {

ServersLeft servers_left(const ScenarioPlan& plan,
                         const ScenarioPlan::Part& part,
                         std::int64_t servers,
                         const Loss& loss) {
  const ScenarioPlan::Region& region = plan.regions[part.region];
  const auto is_named = [&loss](const std::string& address) {
    return find_in(loss.addresses, address) != nullptr;
  };
  ServersLeft left{servers};
  for (std::int64_t index = 0; index < servers; ++index) {
    const std::int64_t zone = index % region.keys.zones;
    const bool is_placed = part.spread.empty() && part.machines.empty();
    const bool is_lost = (loss.has_fullest_zone && zone == 0) ||
                         (is_placed && is_named(fmt::format("{}.zone[{}]", region.name, zone))) ||
                         is_named(fmt::format("{}[{}]", part.name, index));
    left.lost += is_lost ? 1 : 0;
  }
  return left;
}

}  // namespace napkin
