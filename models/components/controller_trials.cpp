#include "sim/component/trials.h"

namespace napkin::components {

namespace {

/// No drawn key delays the growth of a fleet, so a system that recovers still does.
TrialRules controller_rules() {
  TrialRules rules;
  rules.keys = {{"scale_down", {"", "{window: 2s}", "{instances: 1, per: 1s}", "{share: 50%}"}},
                {"scale_up", {"", "{instances: 10000, per: 1s}"}},
                {"replace_after", {"", "500ms"}}};
  return rules;
}

const bool registration = (TrialKinds::add("controller", &controller_rules), true);

}  // namespace

}  // namespace napkin::components
