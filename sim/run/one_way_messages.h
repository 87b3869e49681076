// The fate of one-way messages since the end of the warm-up: sent = handled + dropped + waiting.
#pragma once

#include <memory>
#include <vector>

#include "sim/component/component.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// `arrived` counts the messages that were sent to `receiver`, `completed` the handled ones,
/// `failed` the dropped ones by reason, and `in_flight` those that wait.
[[nodiscard]] Tally one_way_messages_to(const Component& receiver, World& world);

[[nodiscard]] Tally one_way_messages_to_all(
    const std::vector<std::unique_ptr<Component>>& components, World& world);

/// Checks that each message has exactly one end. `stopped` was counted after `World::stop`, which
/// ends the messages that wait in `at_end`. Adds no line if no message was sent.
void audit_one_way_messages(const Tally& at_end,
                            const Tally& stopped,
                            std::vector<AuditLine>& lines);

}  // namespace napkin
