#pragma once

#include <algorithm>  // min
#include <cstddef>    // size_t
#include <cstdint>    // uint32_t, uint64_t
#include <memory>     // unique_ptr
#include <span>       // span
#include <vector>

#include "models/algorithms/hash/mix.h"
#include "models/algorithms/placement/placement.h"
#include "models/policies/placements.h"
#include "sim/component/profile.h"

namespace napkin::components {

/// The distribution of the keys of a store over its shards or servers, which are numbered from 0.
///
///     const KeyPlacement shards({.method = options.shard_by}, 16);
///     const std::size_t shard = shards.owner(request.key);
class KeyPlacement {
 public:
  struct Options {
    PolicyChoice method;                ///< a value of the key `shard_by`
    std::uint32_t virtual_nodes = 128;  ///< of each member, with `ring`
    /// With `range`: the members get equal parts of the keys below this number. Further keys belong
    /// to the last part.
    std::uint64_t keys = 0;
  };

  /// Members 0 to `members` - 1, without zones. Requires: at least one.
  KeyPlacement(const Options& options, std::size_t members);
  /// The id of a member is its number. Its zone matters to `owners`.
  KeyPlacement(const Options& options, std::span<const algorithms::Node> members);

  /// The distribution after further members have joined, or the last ones have left. Keys move
  /// as the method demands. Requires: the members are numbered from 0 without gaps.
  [[nodiscard]] KeyPlacement resized(std::size_t members) const;

  /// The distribution in the middle of a move to `next`, in which the keys whose `turn_of` is below
  /// `share` have moved. Only `owner` and `members` know of these keys.
  [[nodiscard]] KeyPlacement on_way_to(std::shared_ptr<const KeyPlacement> next,
                                       double share) const;

  /// A number in [0, 1) for each key. It does not depend on the placement.
  [[nodiscard]] static double turn_of(std::uint64_t key) {
    constexpr std::uint64_t kSalt = 0x9e3779b97f4a7c15;
    return static_cast<double>(algorithms::mix64(key ^ kSalt) >> 32U) / 4'294'967'296.0;
  }

  /// The number of the member that owns the key.
  [[nodiscard]] std::size_t owner(std::uint64_t key) const {
    const KeyPlacement& valid = next_ != nullptr && turn_of(key) < moved_ ? *next_ : *this;
    return algorithms::number_of(valid.placement_->owner(position_of(key)));
  }

  /// Fills `out` with the members that keep the copies of a key, the owner first. They are spread
  /// over the zones. Returns their number, which is smaller only if there are fewer members.
  std::size_t owners(std::uint64_t key, std::span<algorithms::NodeId> out) const {
    return placement_->owners(position_of(key), out);
  }

  /// The number of members.
  [[nodiscard]] std::size_t members() const {
    return std::max(placement_->size(), next_ == nullptr ? 0 : next_->placement_->size());
  }

  /// The underlying algorithm. It works on positions: the hashes of the keys, or with `range` the
  /// keys themselves, scaled to 64 bits.
  [[nodiscard]] const algorithms::Placement& by_hash() const { return *placement_; }

  /// The owners of the sample keys of a RingState.
  [[nodiscard]] std::vector<std::uint32_t> sample() const;

 private:
  KeyPlacement() = default;

  [[nodiscard]] std::uint64_t position_of(std::uint64_t key) const {
    return stretch_ == 0 ? algorithms::mix64(key) : std::min(key, last_key_) * stretch_;
  }

  void cut_equal_ranges(std::span<const algorithms::Node> members);

  std::unique_ptr<algorithms::Placement> placement_;
  std::uint64_t stretch_ = 0;  // distance of two keys; 0: they are hashed
  std::uint64_t last_key_ = 0;
  std::shared_ptr<const KeyPlacement> next_;  // see on_way_to
  double moved_ = 0;
};

/// Adds what arithmetic needs to know of the key `shard_by`, for a store whose placement has no
/// zones, and gives each key to `copies` members.
void describe_placement(const KeyPlacement::Options& options,
                        Profile& profile,
                        std::size_t copies = 1);

}  // namespace napkin::components
