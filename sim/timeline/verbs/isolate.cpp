#include <algorithm>

#include "sim/timeline/verbs/host_marks.h"

namespace napkin {
namespace {

/// The hosts still reach each other, but no other host.
struct Isolate final : TimelineVerb {
  Address hosts;
  std::uint64_t out = 0;  // the bits of the two directions
  std::uint64_t in = 0;

  void check(const Node& given, TimelineCheck& check) override {
    check.complete(given, hosts);
    out = check.next_partition();
    in = check.next_partition();
  }

  [[nodiscard]] std::string target() const override { return hosts.text(); }

  [[nodiscard]] Effects effects(RunningSystem& system, const OccurrenceKeys&) const override {
    Effects effects;
    for (Region* const region : system.regions_of(hosts)) {
      const auto isolated = [this, &system, region] { return system.find_side(hosts, *region); };
      const auto stops = [this, &system, region](const Host::Options& place) {
        return !system.is_region(hosts) && names_place(hosts, *region, place);
      };
      effects.push_back(mark_hosts(*region, {.from = out, .to = in}, isolated, stops));
      effects.back().watch = [this, isolated] { return watch_messages(isolated(), target()); };
    }
    for (const auto& region : system.regions()) {
      const auto others = [this, &system, home = region.get()] {
        const RunningSystem::Hosts isolated = system.find_side(hosts, *home);
        RunningSystem::Hosts found;
        for (const auto& host : home->hosts()) {
          if (std::ranges::find(isolated, host.get()) == isolated.end()) {
            found.push_back(host.get());
          }
        }
        return found;
      };
      Effect& effect = effects.emplace_back(mark_hosts(*region, {.from = in, .to = out}, others));
      effect.watch = [] { return EventWatch::known(true, "it concerns only the isolated hosts"); };
      effect.start = [start = std::move(effect.start)](TimelineEvent&) {
        TimelineEvent unreported;  // the other hosts are not hit, and a region may have none
        start(unreported);
      };
    }
    return effects;
  }
};

void declare(Declaration<Isolate>& keys) {
  keys.address("isolate", &Isolate::hosts)
      .required()
      .help("hosts that cannot reach the rest of their region");
}

const VerbRegistration<Isolate> registration({.past = "was isolated",
                                              .ended = "was connected again",
                                              .state = "is isolated",
                                              .harm = Harm::kStops,
                                              .is_partition = true});

}  // namespace
}  // namespace napkin
