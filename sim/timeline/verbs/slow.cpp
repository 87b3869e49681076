#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

struct Slow final : HostVerb {
  std::optional<double> speed;

  void start(Host& host) const override { host.set_speed(*speed); }

  [[nodiscard]] PlaceEffect on_places() const override { return {.lasts = true}; }

  void end(Host& host) const override { host.set_speed(1); }

  [[nodiscard]] EventWatch watch(const RunningSystem::Hosts& found) const override {
    if (*speed == 1) {
      const auto was_slow = [](const Host* host) {
        return host->region().decisions().has_path(host->owner(), "slowed");
      };
      return EventWatch::known(std::ranges::none_of(found, was_slow),
                               "100% is the normal speed; speed: 10% is ten times slower");
    }
    const auto cpu_time = [](Host& host) {
      return static_cast<std::uint64_t>(host.cores().busy().integral(host.kernel().now()));
    };
    if (std::ranges::none_of(found, &Host::up)) {
      return watch_count(found, cpu_time, target() + " was down; name a host that is running");
    }
    return watch_count(
        found,
        cpu_time,
        target() + " used no CPU time then, and slow lengthens no wait; to delay its answers, " +
            "write slow_link: " + target() + ", by: 200ms");
  }
};

void declare(Declaration<Slow>& keys) {
  keys.address<Address>("slow", &Slow::hosts).required().help("hosts that work slowly");
  keys.ratio("speed", &Slow::speed)
      .more_than("0%")
      .at_most("1000%")
      .help("relative speed; 10% is ten times slower");
  require_with(keys, "slow", &Slow::speed, "the speed is missing", "add speed, such as speed: 10%");
}

const VerbRegistration<Slow> registration(
    {.past = "slowed down", .ended = "was fast again", .state = "is slow", .harm = Harm::kSlows});

}  // namespace
}  // namespace napkin
