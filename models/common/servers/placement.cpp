#include "models/common/servers/placement.h"

#include <numeric>
#include <vector>

#include "models/algorithms/placement/range_placement.h"
#include "models/common/servers/key_shares.h"
#include "sim/component/inside.h"

namespace napkin::components {

namespace {

/// As many as in a Redis cluster: more than a store has members.
constexpr std::uint32_t kSlots = 16'384;

const char* const kRange = "range";

std::vector<algorithms::Node> numbered(std::size_t count) {
  std::vector<algorithms::Node> members;
  for (std::size_t number = 0; number < count; ++number) {
    members.push_back({.id = static_cast<algorithms::NodeId>(number)});
  }
  return members;
}

}  // namespace

KeyPlacement::KeyPlacement(const Options& options, std::size_t members)
    : KeyPlacement(options, numbered(members)) {}

KeyPlacement::KeyPlacement(const Options& options, std::span<const algorithms::Node> members)
    : placement_(policies::make_placement(
          options.method, {.virtual_nodes = options.virtual_nodes, .slots = kSlots})) {
  placement_->add_all(members);
  if (options.method == kRange) {
    const std::uint64_t keys = std::max<std::uint64_t>(options.keys, 1);
    last_key_ = keys - 1;
    stretch_ = ~std::uint64_t{0} / keys;
    cut_equal_ranges(members);
  }
}

/// The algorithm itself would halve ranges until each member has one.
void KeyPlacement::cut_equal_ranges(std::span<const algorithms::Node> members) {
  auto& ranges = static_cast<algorithms::RangePlacement&>(*placement_);
  const std::vector<algorithms::Segment> present = ranges.segments()->list;
  for (const algorithms::Segment& range : present) {
    ranges.merge(range.first);  // the first one begins at 0 and stays
  }
  __extension__ using Wide = unsigned __int128;
  for (std::size_t number = 1; number < members.size(); ++number) {
    const Wide first_key = Wide{last_key_ + 1} * number / members.size();
    ranges.split(static_cast<std::uint64_t>(first_key) * stretch_, members[number].id);
  }
}

KeyPlacement KeyPlacement::resized(std::size_t members) const {
  KeyPlacement next;
  next.placement_ = placement_->clone();
  next.stretch_ = stretch_;
  next.last_key_ = last_key_;
  const std::vector<algorithms::Node> all = numbered(std::max(members, this->members()));
  if (members > this->members()) {
    next.placement_->add_all(std::span(all).subspan(this->members()));
  }
  for (std::size_t number = this->members(); number > members; --number) {
    next.placement_->remove(all[number - 1].id);
  }
  return next;
}

KeyPlacement KeyPlacement::on_way_to(std::shared_ptr<const KeyPlacement> next, double share) const {
  KeyPlacement between = resized(placement_->size());
  between.next_ = std::move(next);
  between.moved_ = share;
  return between;
}

std::vector<std::uint32_t> KeyPlacement::sample() const {
  return sample_owners([this](std::uint64_t position) {
    return algorithms::number_of(placement_->owner(position));
  });
}

void describe_placement(const KeyPlacement::Options& options,
                        Profile& profile,
                        std::size_t copies) {
  using Moves = algorithms::PlacementTraits::Moves;
  const PolicyChoice& method = options.method;
  const algorithms::PlacementTraits traits = policies::traits_of_placement(method);
  profile.has_ring_tokens = traits.has_tokens;
  // A registered method need not have segments, so a small placement shows whether it has them.
  const auto has_segments = [&method] {
    return policies::make_placement(method, {.virtual_nodes = 1})->segments().has_value();
  };
  if (traits.has_tokens && has_segments()) {
    profile.key_shares = [options, copies](const KeyHolders& holders) {
      return key_shares(options, numbered(holders.members.size()), copies, shares_of_segments);
    };
  }
  profile.moved_share = [method, traits](std::int64_t from, std::int64_t to) {
    if (traits.moves != Moves::kUnknown) {
      const std::int64_t cycle = traits.moves == Moves::kByRemainder ? std::lcm(from, to) : to;
      return 1 - static_cast<double>(from) / static_cast<double>(cycle);
    }
    constexpr std::uint64_t kSample = 10'000;
    const KeyPlacement before({.method = method}, static_cast<std::size_t>(from));
    const KeyPlacement after = before.resized(static_cast<std::size_t>(to));
    double moved = 0;
    for (std::uint64_t key = 0; key < kSample; ++key) {
      moved += before.owner(key) == after.owner(key) ? 0 : 1;
    }
    return moved / kSample;
  };
}

}  // namespace napkin::components
