#include "models/components/push_service/user_homes.h"

#include <utility>

#include "models/algorithms/hash/mix.h"

namespace napkin::components {

UserHomes::UserHomes(Start start) : start_(std::move(start)), moved_(start_.users, 0) {}

std::size_t UserHomes::first_home(std::uint64_t user) const {
  const std::vector<double>& shares = start_.shares[place_of(user)];
  return shares.size() == 1
             ? 0
             : share_at(shares, static_cast<double>(algorithms::mix64(user) >> 11U) * 0x1p-53);
}

std::optional<std::size_t> UserHomes::home_of(std::uint64_t user) const {
  if (const std::optional<std::uint32_t> moved = moved_.server_of(user)) {
    return *moved == 0 ? std::nullopt : std::optional<std::size_t>(*moved - 1);
  }
  if (user >= start_.users || start_.connected == 0) {
    return std::nullopt;
  }
  const std::uint64_t index = (user * start_.connected + start_.users - 1) / start_.users;
  return connected_user(index) == user ? std::optional(first_home(user)) : std::nullopt;
}

void UserHomes::set_home(std::uint64_t user, std::optional<std::size_t> home) {
  moved_.connect(user, home ? static_cast<std::uint32_t>(*home + 1) : 0);
}

}  // namespace napkin::components
