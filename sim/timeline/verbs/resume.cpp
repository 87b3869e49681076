#include "sim/timeline/host_verb.h"

namespace napkin {
namespace {

struct Resume final : HostVerb {
  void start(Host& host) const override {
    repair_place("resume", host);
    host.resume();
  }
};

void declare(Declaration<Resume>& keys) {
  keys.address<Address>("resume", &Resume::hosts).required().help("paused hosts that continue");
}

const VerbRegistration<Resume> registration({.past = "went on",
                                             .is_moment = true,
                                             .harm = Harm::kRepairs});

}  // namespace
}  // namespace napkin
