#include "models/common/calls/call_timeout.h"

#include "sim/kernel/time.h"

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

Value<Duration> duration_or(const std::string& word) {
  Value<Duration> duration = values::duration();
  duration.info.choices = {word};
  return {duration.info,
          [word, read = duration.read](
              const Node& node, const ValueInfo& known, const ReadContext& context) {
            const bool is_never = node.is_scalar() && node.text() == word;
            return is_never ? std::optional(kNever) : read(node, known, context);
          }};
}

}  // namespace napkin::components
