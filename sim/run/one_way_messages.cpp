#include "sim/run/one_way_messages.h"

#include <string>
#include <string_view>

#include <fmt/format.h>

namespace napkin {

namespace {

std::string_view reason_of(std::size_t how) {
  if (how < kStatusCount) {
    return to_string(static_cast<Status>(how));
  }
  return how == OneWayBook::kUnreachable ? "unreachable" : "sender_died";
}

}  // namespace

Tally one_way_messages_to(const Component& receiver, World& world) {
  Tally tally;
  for (const auto& region : world.regions()) {
    const OneWayBook::Counts& counts = region->one_way().of(receiver.serial());
    tally.arrived += counts.sent;
    for (std::size_t how = 0; how < counts.ended.size(); ++how) {
      if (how < kStatusCount && is_answer(static_cast<Status>(how))) {
        tally.completed += counts.ended[how];
      } else if (counts.ended[how] > 0) {
        tally.failed[std::string(reason_of(how))] += counts.ended[how];
      }
    }
  }
  tally.in_flight = tally.arrived - tally.finished();
  return tally;
}

Tally one_way_messages_to_all(const std::vector<std::unique_ptr<Component>>& components,
                              World& world) {
  Tally all;
  for (const auto& component : components) {
    all.merge(one_way_messages_to(*component, world));
  }
  return all;
}

void audit_one_way_messages(const Tally& at_end,
                            const Tally& stopped,
                            std::vector<AuditLine>& lines) {
  if (at_end.arrived == 0 && stopped.finished() == 0) {
    return;
  }
  const std::int64_t waiting = stopped.finished() - at_end.finished();
  lines.push_back({.name = "one-way messages are accounted for",
                   .ok = stopped.arrived == at_end.completed + at_end.failed_total() + waiting,
                   .detail = fmt::format("{} sent, {} handled, {} waiting, {} dropped",
                                         stopped.arrived,
                                         at_end.completed,
                                         waiting,
                                         at_end.failed_total())});
}

}  // namespace napkin
