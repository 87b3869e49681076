#pragma once

#include "sim/timeline/host_verb.h"

namespace napkin {

/// The bits that hosts have as long as a partition lasts; see Host::blocks_from.
struct HostMarks {
  std::uint64_t from = 0;
  std::uint64_t to = 0;
};

/// Marks hosts of one region. The end clears the bits of senders only; those of receivers stay
/// until the next start.
inline Effect mark_hosts(Region& region,
                         const HostMarks& marks,
                         const std::function<RunningSystem::Hosts()>& find,
                         std::function<bool(const Host::Options&)> stops = {}) {
  const auto find_anew = [&region, marks, find] {
    for (const auto& host : region.hosts()) {
      host->blocks_to &= ~marks.to;
    }
    return find();
  };
  const auto start = [marks](Host& host) {
    host.blocks_from |= marks.from;
    host.blocks_to |= marks.to;
  };
  const auto end = [marks](Host& host) { host.blocks_from &= ~marks.from; };
  const auto hits = [find](const Host& host) { return std::ranges::count(find(), &host) > 0; };
  Effect effect = effect_on_hosts(region, find_anew, start, end, {hits, std::move(stops), "heal"});
  effect.watch = [&region] { return watch_blocked(region); };
  return effect;
}

}  // namespace napkin
