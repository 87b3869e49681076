// Shows in the replay which copies have answered a request.
#include <algorithm>

#include "models/algorithms/hash/mix.h"
#include "models/components/key_value/node.h"

namespace napkin::components {

namespace {

using ShownCopy = InsideState::Quorum::Copy;

void show_as_asked(const Endpoint& node, bool has_answered, InsideState::Quorum& shown) {
  const auto found = std::ranges::find(shown.copies, node.address(), &ShownCopy::address);
  ShownCopy& copy =
      found != shown.copies.end()
          ? *found
          : shown.copies.emplace_back(ShownCopy{.address = node.address(), .is_owner = false});
  copy.state = has_answered ? ShownCopy::State::kAnswered : ShownCopy::State::kAsked;
}

void show_calls(const Gather& calls, InsideState::Quorum& shown) {
  for (std::size_t index = 0; index < calls.size(); ++index) {
    show_as_asked(*calls.server(index), calls.ended(index) && calls.reply(index).ok(), shown);
  }
}

}  // namespace

InsideState::Quorum& KeyValueNode::sample(std::uint64_t key, const Gather& calls, bool is_met) {
  const std::span<const algorithms::NodeId> owners = ring().owners(key);
  setup_.sample.is_wanted = false;
  InsideState::Quorum& shown = setup_.sample.last.emplace(
      InsideState::Quorum{.n = owners.size(),
                          .r = quorum_of(options().r, owners).wanted,
                          .w = quorum_of(options().w, owners).wanted,
                          .is_met = is_met,
                          .place = static_cast<double>(algorithms::mix64(key)) * 0x1p-64});
  for (const algorithms::NodeId owner : owners) {
    shown.copies.push_back({.address = ring().member(owner).address()});
  }
  show_calls(calls, shown);
  return shown;
}

void KeyValueNode::sample_write(std::uint64_t key,
                                const Round& round,
                                bool has_stored,
                                bool is_met) {
  InsideState::Quorum& shown = sample(key, round.counted.value(), is_met);
  shown.is_write = true;
  if (round.others) {
    show_calls(*round.others, shown);
  }
  if (round.keeps_copy) {
    show_as_asked(*this, has_stored, shown);
  }
}

}  // namespace napkin::components
