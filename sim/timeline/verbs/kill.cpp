#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

struct Kill final : HostVerb {
  std::optional<bool> power_fails;  // `check` gives it a value
  bool disk_lost = false;

  /// A dead place has no operating system left that could refuse a connection.
  void check(const Node& given, TimelineCheck& check) override {
    HostVerb::check(given, check);
    power_fails = power_fails.value_or(check.is_place(hosts));
  }

  [[nodiscard]] bool is_silent() const { return power_fails.value_or(false); }

  void start(Host& host) const override {
    host.crash(is_silent() ? CrashManner::kPowerFails : CrashManner::kProcessDies,
               disk_lost ? DiskFate::kLost : DiskFate::kKept);
  }

  void end(Host& host) const override { host.restart(); }

  [[nodiscard]] EventWords words() const override {
    return {.manner = is_silent() ? "" : "refused connections"};
  }

  [[nodiscard]] PlaceEffect on_places() const override { return {true, "restart"}; }

  [[nodiscard]] std::optional<MoveCause> move_at(const Address& component) const override {
    return disk_lost && names_part(hosts, component) && !matches(hosts, component)
               ? std::optional(MoveCause{.returns_empty = true})
               : std::nullopt;
  }

  [[nodiscard]] EventWatch watch(const RunningSystem::Hosts& found) const override {
    return watch_stop(found, target());
  }
};

void declare(Declaration<Kill>& keys) {
  keys.address<Address>("kill", &Kill::hosts).required().help("hosts that crash, such as api[2]");
  keys.boolean("power_fails", &Kill::power_fails)
      .help(
          "connections are not reset, so callers wait for their timeout; default: true for a zone, "
          "a region or a machine, and false for the servers of a component");
  keys.boolean("disk_lost", &Kill::disk_lost).otherwise("false").help("data on disk is lost too");
}

const VerbRegistration<Kill> registration(
    {.past = "died", .ended = "came back", .state = "is down", .harm = Harm::kStops});

}  // namespace
}  // namespace napkin
