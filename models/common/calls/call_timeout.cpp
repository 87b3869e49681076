#include "models/common/calls/call_timeout.h"

namespace napkin::components {

Duration CallTimeout::with(const ClientKeys& client) const {
  const bool is_written = node && node.mark().origin() != Origin::kDefault;
  return is_written ? time : client.timeout.value_or(time);
}

Value<CallTimeout> call_timeout_value() {
  const Value<Duration> plain = values::duration();
  return {plain.info, [plain](const Node& node, const ValueInfo& info, const ReadContext& context) {
            const std::optional<Duration> time = plain.read(node, info, context);
            return time ? std::optional(CallTimeout{*time, node}) : std::nullopt;
          }};
}

}  // namespace napkin::components
