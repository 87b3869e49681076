// The rows from before the run: their copies to new owners with gossip, and their loss.
//
// A new owner fetches the rows from before the run from their present owners, and these owners send
// it the keys that the run has written. In a ring with `send_rate`, a node that leaves sends all
// its rows itself, without help from their other owners.

#include <algorithm>
#include <cmath>
#include <memory>

#include "models/components/key_value/key_value.h"
#include "sim/base/assert.h"

namespace napkin::components {

void KeyValue::begin_transfer(KeyValueRing change) {
  // A dead node has no share of the senders' rate, as long as each key has a live owner.
  KeyValueRing live = change;
  std::ranges::copy_if(ring().as<KeyValueRing>().nodes,
                       std::back_inserter(live.absent),
                       [&live](algorithms::NodeId one) { return !live.member(one).host().up(); });
  const bool skips_dead =
      options_.send_rate && live.homes.together(live.absent) < options_.total_copies();
  std::vector<RowFlow> flows = row_flows(options_, skips_dead ? live : change);
  change_ = {.number = changes_.size() + 1,
             .ring = std::make_shared<const KeyValueRing>(std::move(change)),
             .flows = std::move(flows)};
  changes_.try_emplace(change_->number, kernel().now(), std::nullopt);
}

/// The order is repeated, because a receiver forgets it in a crash.
bool KeyValue::go_on_with_transfer() {
  NAPKIN_ASSERT(change_);
  bool has_ended = true;
  for (const RowFlow& flow : change_->flows) {
    KeyValueNode& receiver = *nodes_[algorithms::number_of(flow.to)];
    if (receiver.host().serves()) {
      receiver.fetches().begin(*change_);
    }
    has_ended = has_ended && receiver.fetches().has_ended(change_->kind, change_->number);
  }
  return has_ended;
}

void KeyValue::end_transfer() {
  for (const auto& one : nodes_) {
    one->fetches().cancel(MoveKind::kRingChange);
  }
  changes_.rbegin()->second.second = kernel().now();
  change_.reset();
}

void KeyValue::host_crashed(DiskFate disk) {
  if (disk == DiskFate::kLost) {
    note_lost_rows();
  }
}

/// A dead node that was removed has taken its copies with it.
void KeyValue::note_lost_rows() {
  for (std::uint64_t key = 0, count = sampled_rows(options_); key < count; ++key) {
    const auto has_it = [this, key](algorithms::NodeId id) {
      const KeyValueNode& owner = node(algorithms::number_of(id));
      const KeyCopies& copies = owner.copies();
      return (copies.has_first_rows() ||
              (!options_.refills_by_stream && copies.version_of(key) > 0)) &&
             (has_member(owner.number()) || !operator_.is_dead(owner.number()));
    };
    if (std::ranges::none_of(ring().as<KeyValueRing>().owners(key), has_it)) {
      lost_keys_.insert(key);
    }
  }
}

std::int64_t KeyValue::lost_rows() const {
  return lost_keys_.empty() ? 0
                            : std::llround(options_.start_bytes() / options_.first_bytes() *
                                           static_cast<double>(lost_keys_.size()) /
                                           static_cast<double>(sampled_rows(options_)));
}

}  // namespace napkin::components
