#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

struct DriftClock final : HostVerb {
  std::optional<std::int64_t> drift_ppm;

  void start(Host& host) const override { drift(host, *drift_ppm); }

  void end(Host& host) const override { drift(host, 0); }

  static void drift(Host& host, std::int64_t ppm) {
    host.clock().set_drift(host.kernel().now(), ppm * 1000);
  }

  [[nodiscard]] EventWatch watch(const RunningSystem::Hosts& found) const override {
    const auto is_exact = [](const Host* host) {
      return host->local_time() == host->kernel().now();
    };
    return *drift_ppm == 0 ? EventWatch::known(std::ranges::all_of(found, is_exact),
                                               "the drift is 0; write drift_ppm: 200")
                           : watch_clocks(found, target());
  }
};

void declare(Declaration<DriftClock>& keys) {
  keys.address<Address>("drift_clock", &DriftClock::hosts)
      .required()
      .help("hosts whose clock runs fast or slow");
  keys.integer("drift_ppm", &DriftClock::drift_ppm)
      .at_least(-100000)
      .at_most(100000)
      .help("drift in parts per million");
  require_with(keys,
               "drift_clock",
               &DriftClock::drift_ppm,
               "the drift is missing",
               "add drift_ppm, such as drift_ppm: 200");
}

const VerbRegistration<DriftClock> registration({.past = "got a drifting clock",
                                                 .ended = "had a steady clock again"});

}  // namespace
}  // namespace napkin
