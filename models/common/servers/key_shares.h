// The shares of the members of a placement, for the arithmetic of the steady state.
#pragma once

#include <cstddef>  // size_t
#include <memory>   // shared_ptr
#include <span>     // span
#include <vector>   // vector

#include "models/common/servers/placement.h"
#include "sim/component/key_shares.h"

namespace napkin::components {

/// Adds up the `KeyShares` of a placement.
class ShareTally {
 public:
  /// The placement must outlive it.
  ShareTally(const algorithms::Placement& placement, std::size_t copies);

  /// Gives these owners a share of all keys.
  void add(std::span<const algorithms::NodeId> owners, double share);

  /// Lists the owners of the next key, from key 0 on.
  void list(std::span<const algorithms::NodeId> owners);

  [[nodiscard]] const KeyShares& result() const { return result_; }

 private:
  [[nodiscard]] std::size_t index_of(algorithms::NodeId id) const;

  const algorithms::Placement& placement_;
  KeyShares result_;
};

/// Calculates the shares in the same way as a store finds the owners of a key.
using SharesOfPlacement = KeyShares (*)(const KeyPlacement& placement, std::size_t copies);

/// For a store that asks the placement for each key. Requires: the placement has segments.
[[nodiscard]] KeyShares shares_of_segments(const KeyPlacement& placement, std::size_t copies);

/// The shares of these members. A search asks for the same ones hundreds of times, so recent
/// results are kept. If a placement would take more than some tens of milliseconds, the result has
/// the expected shares instead. Requires: the method is no script, and the members ascend by id.
[[nodiscard]] std::shared_ptr<const KeyShares> key_shares(const KeyPlacement::Options& options,
                                                          std::span<const algorithms::Node> members,
                                                          std::size_t copies,
                                                          SharesOfPlacement calculate);

}  // namespace napkin::components
