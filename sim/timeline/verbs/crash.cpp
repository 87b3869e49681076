#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

/// The host stays up, and a supervisor on it starts the process again.
struct CrashInPlace final : HostVerb {
  void start(Host& host) const override {
    if (host.up()) {
      host.crash();
      host.restart();
    }
  }

  [[nodiscard]] EventWatch watch(const RunningSystem::Hosts& found) const override {
    return watch_stop(found, target());
  }
};

void declare(Declaration<CrashInPlace>& keys) {
  keys.address<Address>("crash", &CrashInPlace::hosts)
      .required()
      .help("hosts whose process crashes and restarts in place, a database in its restart_takes");
  keys.check([](const CrashInPlace&, const KeyPlaces& places) {
    refuse_duration(places, "crash", "or, for an outage of that length, only change crash to kill");
  });
}

const VerbRegistration<CrashInPlace> registration({.past = "crashed",
                                                   .is_moment = true,
                                                   .harm = Harm::kStops});

}  // namespace
}  // namespace napkin
