#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "models/components/push_service/connection_map.h"
#include "sim/component/population.h"

namespace napkin::components {

/// One region's view of which push service holds the connection of each user. The services are
/// numbered from 0. Users who have not moved need no memory.
class UserHomes {
 public:
  struct Start {
    std::uint64_t users = 0;
    std::uint64_t connected = 0;
    const Population* population = nullptr;     ///< null: all users are in one place
    std::vector<std::vector<double>> shares{};  ///< by place: of its users at each service
  };

  explicit UserHomes(Start start);

  /// The user who has the connection `index` at the start.
  [[nodiscard]] std::uint64_t connected_user(std::uint64_t index) const {
    return index * start_.users / start_.connected;
  }

  [[nodiscard]] std::size_t place_of(std::uint64_t user) const {
    return start_.population == nullptr ? 0 : start_.population->place_of(user);
  }

  /// Requires: the user is connected at the start.
  [[nodiscard]] std::size_t first_home(std::uint64_t user) const;

  /// Nothing if the user is offline.
  [[nodiscard]] std::optional<std::size_t> home_of(std::uint64_t user) const;

  void set_home(std::uint64_t user, std::optional<std::size_t> home);

 private:
  Start start_;
  ConnectionMap moved_;  // 0: offline; else the number of the service plus one
};

}  // namespace napkin::components
