#include "sim/net/model_path.h"
#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

struct SlowLink final : HostVerb {
  std::optional<Duration> by;

  void start(Host& host) const override {
    host.extra_latency = add_checked(host.extra_latency, *by);
    note_path(host, "slow_link");
  }

  void end(Host& host) const override { host.extra_latency -= *by; }

  [[nodiscard]] EventWatch watch(const RunningSystem::Hosts& found) const override {
    return *by == Duration::zero() ? EventWatch::known(true, "it adds no latency; write by: 50ms")
                                   : watch_messages(found, target());
  }
};

void declare(Declaration<SlowLink>& keys) {
  keys.address<Address>("slow_link", &SlowLink::hosts)
      .required()
      .help("hosts whose messages get additional latency");
  keys.duration("by", &SlowLink::by).at_most("1h").help("additional latency");
  require_with(keys,
               "slow_link",
               &SlowLink::by,
               "the additional latency is missing",
               "add by, such as by: 50ms");
}

const VerbRegistration<SlowLink> registration({.past = "got a slow network link",
                                               .ended = "had a fast link again",
                                               .state = "has a slow link",
                                               .harm = Harm::kDelays});

}  // namespace
}  // namespace napkin
