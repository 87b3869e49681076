#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

struct Pause final : HostVerb {
  void start(Host& host) const override { host.pause(); }

  void end(Host& host) const override { host.resume(); }

  [[nodiscard]] PlaceEffect on_places() const override { return {true, "resume"}; }

  [[nodiscard]] EventWatch watch(const RunningSystem::Hosts& found) const override {
    const auto is_paused = [](const Host* host) {
      return host->paused() && !host->pauses_itself();
    };
    return std::ranges::all_of(found, is_paused)
               ? EventWatch::known(true,
                                   target() + " was already paused; name a host that is running")
               : watch_stop(found, target());
  }
};

void declare(Declaration<Pause>& keys) {
  keys.address<Address>("pause", &Pause::hosts)
      .required()
      .help("hosts that stop working for a while, as in a long garbage collection");
}

const VerbRegistration<Pause> registration(
    {.past = "was paused", .ended = "resumed", .state = "stands still", .harm = Harm::kStops});

}  // namespace
}  // namespace napkin
