#include "models/common/calls/caller_defaults.h"

namespace napkin::components {

void declare(Declaration<CallerDefaults>& keys) {
  keys.about("Defaults for the callers of a component; a caller's own keys win");
  keys.duration("timeout", &CallerDefaults::timeout)
      .more_than("0s")
      .role(KeyRole::kTimeout)
      .help(std::string(kTimeoutHelp));
  keys.duration("deadline", &CallerDefaults::deadline)
      .more_than("0s")
      .help("time limit of all attempts");
  keys.object("retry", &CallerDefaults::retry).role(KeyRole::kRetry).help("retry failed calls");
}

const CallerDefaults* defaults_of(const Component& callee) {
  const auto* const giver = dynamic_cast<const GivesCallerDefaults*>(&callee);
  return giver == nullptr ? nullptr : giver->caller_defaults();
}

PolicyKeys with_defaults(PolicyKeys policy, const Component& callee) {
  if (const CallerDefaults* const defaults = defaults_of(callee)) {
    policy.deadline = policy.deadline ? policy.deadline : defaults->deadline;
    policy.retry = policy.retry ? policy.retry : defaults->retry;
  }
  return policy;
}

Duration CallTimeout::for_calls_to(const Component& callee) const {
  const bool is_written = node && node.mark().origin() != Origin::kDefault;
  const CallerDefaults* const defaults = is_written ? nullptr : defaults_of(callee);
  return defaults == nullptr ? time : defaults->timeout.value_or(time);
}

Value<CallTimeout> call_timeout_value() {
  const Value<Duration> plain = values::duration();
  return {plain.info, [plain](const Node& node, const ValueInfo& info, const ReadContext& context) {
            const std::optional<Duration> time = plain.read(node, info, context);
            return time ? std::optional(CallTimeout{*time, node}) : std::nullopt;
          }};
}

}  // namespace napkin::components
