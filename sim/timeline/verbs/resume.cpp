#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

struct Resume final : HostVerb {
  void start(Host& host) const override {
    repair_place("resume", host);
    host.resume();
  }

  [[nodiscard]] EventWatch watch(const RunningSystem::Hosts& found) const override {
    const bool is_up = std::ranges::all_of(found, &Host::up);
    return EventWatch::known(
        std::ranges::none_of(found, &Host::paused),
        target() + " was not paused" + (is_up ? "" : "; after a kill, write restart"));
  }
};

void declare(Declaration<Resume>& keys) {
  keys.address<Address>("resume", &Resume::hosts).required().help("paused hosts that continue");
  keys.check([](const Resume&, const KeyPlaces& places) {
    refuse_duration(places, "resume", "to pause it again, add an event with pause");
  });
}

const VerbRegistration<Resume> registration({.past = "resumed",
                                             .is_moment = true,
                                             .harm = Harm::kRepairs});

}  // namespace
}  // namespace napkin
