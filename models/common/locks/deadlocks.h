#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/common/locks/shared_state.h"
#include "sim/station/pool.h"

namespace napkin::components {

/// Finds the first deadlock among the resources of a component, and reports it. It ends none.
///
/// With a capacity above one, a cycle of waits may still end. So the search removes each request
/// that can go on, and with it its claims, until only those are left that wait for each other.
class Deadlocks final : public SharedState {
 public:
  struct Claim {
    std::string_view resource;
    const Pool* pool = nullptr;
    std::int64_t amount = 1;
    std::uint64_t outer = 0;  ///< the claim of the hold around it; 0: none
    bool waits = false;
  };

  /// Returns its number, from 1.
  std::uint64_t add(const Claim& claim);

  void set_waiting(std::uint64_t number, bool waits) { claims_.at(number).waits = waits; }

  void remove(std::uint64_t number, Time now);

  void report_notices(Notices& notices) const override;

 private:
  /// Returns the deadlocked claims.
  [[nodiscard]] std::vector<const Claim*> stuck() const;
  /// Empty if there is no deadlock now.
  [[nodiscard]] std::string describe() const;

  std::map<std::uint64_t, Claim> claims_;  // in the order of their arrival
  std::uint64_t last_ = 0;
  std::int64_t nested_ = 0;
  std::size_t unchecked_ = 0;  // waits that were given up since the last search
  Time checked_{0};
  std::string first_;
};

}  // namespace napkin::components
