#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

struct StepClock final : HostVerb {
  std::optional<Duration> by;

  void start(Host& host) const override { host.clock().step(*by); }

  void end(Host& host) const override { host.clock().step(-*by); }

  [[nodiscard]] EventWatch watch(const RunningSystem::Hosts& found) const override {
    return *by == Duration::zero() ? EventWatch::known(true, "the step is 0; write by: 2s")
                                   : watch_clocks(found, target());
  }
};

void declare(Declaration<StepClock>& keys) {
  keys.address<Address>("step_clock", &StepClock::hosts).required().help("hosts whose clock jumps");
  keys.duration("by", &StepClock::by).at_least("-1h").at_most("1h").help("size of the step");
  require_with(keys,
               "step_clock",
               &StepClock::by,
               "the size of the step is missing",
               "add by, such as by: 2s");
}

const VerbRegistration<StepClock> registration({.past = "had its clock stepped",
                                                .is_moment = true});

}  // namespace
}  // namespace napkin
