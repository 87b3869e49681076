#include "models/components/clients/clients.h"
#include "sim/component/trials.h"

namespace napkin::components {

namespace {

const TrialRegistration<Clients> registration;

}  // namespace

/// The values range from one key that all requests share to keys that are rarely used twice.
void declare(Trials<Clients>& trials) {
  trials.key("users", {"10", "1", "100", "10k"});
  trials.setting("rate_factor", {"1", "0.3", "0.1"});
}

}  // namespace napkin::components
