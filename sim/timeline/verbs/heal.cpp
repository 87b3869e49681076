#include "sim/net/lasting_fault.h"
#include "sim/spec/timeline_verb.h"
#include "sim/timeline/running_system.h"

namespace napkin {
namespace {

struct Heal final : TimelineVerb {
  bool all = true;

  void check(const Node&, TimelineCheck&) override {}

  [[nodiscard]] std::string target() const override { return "all partitions"; }

  [[nodiscard]] Effects effects(RunningSystem& system, const OccurrenceKeys&) const override {
    Effects effects;
    for (const auto& region : system.regions()) {
      const auto start = [&system, healed = region.get()](TimelineEvent&) {
        std::erase_if(healed->faults(),
                      [](const auto& fault) { return fault->is_ended_by("heal"); });
        for (const auto& host : healed->hosts()) {
          host->blocks_from = 0;
        }
        for (const auto& other : system.regions()) {
          if (other.get() != healed) {
            healed->line_to(other->id()).blocks = 0;
          }
        }
      };
      const auto watch = [&system, own = region.get()] {
        const auto is_cut = [own](const auto& other) {
          return other.get() != own && own->line_to(other->id()).blocks != 0;
        };
        const auto is_marked = [](const auto& host) { return host->blocks_from != 0; };
        return EventWatch::known(std::ranges::none_of(system.regions(), is_cut) &&
                                     std::ranges::none_of(own->hosts(), is_marked),
                                 "there was no partition; restart and resume end other faults");
      };
      effects.push_back({.region = region.get(), .start = start, .watch = watch});
    }
    return effects;
  }
};

void declare(Declaration<Heal>& keys) {
  keys.boolean("heal", &Heal::all).required().help("true: ends all partitions");
  keys.check([](const Heal& given, const KeyPlaces& places) {
    refuse_duration(places, "heal", "to cut the network again, add an event with partition");
    if (!given.all) {
      places.error("heal", "expected true, found false", "write heal: true, or remove the entry");
    }
  });
}

const VerbRegistration<Heal> registration({.past = "ended",
                                           .is_moment = true,
                                           .harm = Harm::kRepairs});

}  // namespace
}  // namespace napkin
