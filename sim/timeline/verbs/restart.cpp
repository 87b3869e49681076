#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

struct Restart final : HostVerb {
  void start(Host& host) const override {
    repair_place("restart", host);
    host.restart();
  }

  [[nodiscard]] EventWatch watch(const RunningSystem::Hosts& found) const override {
    return EventWatch::known(
        std::ranges::all_of(found, &Host::up),
        target() + " was not down; to restart a running host, write crash: " + target());
  }
};

void declare(Declaration<Restart>& keys) {
  keys.address<Address>("restart", &Restart::hosts).required().help("crashed hosts that restart");
  keys.check([](const Restart&, const KeyPlaces& places) {
    refuse_duration(
        places, "restart", "or, for an outage of that length, only change restart to kill");
  });
}

const VerbRegistration<Restart> registration({.past = "was restarted",
                                              .is_moment = true,
                                              .harm = Harm::kRepairs});

}  // namespace
}  // namespace napkin
