#pragma once

#include <cstdint>

namespace napkin {

/// The bytes that servers have sent across a border at which a provider charges for them.
struct Transfers {
  std::uint64_t to_zones = 0;    ///< to servers in other zones of the region
  std::uint64_t to_regions = 0;  ///< to servers in other regions
  std::uint64_t to_users = 0;

  void merge(const Transfers& other) {
    to_zones += other.to_zones;
    to_regions += other.to_regions;
    to_users += other.to_users;
  }

  friend bool operator==(const Transfers&, const Transfers&) = default;
};

/// The role of a host in the bill.
enum class Party : std::uint8_t {
  kServer,
  kUser,
  kNeither,  ///< a control group, a backup, test equipment
  kEdge,     ///< of a CDN: only the data that it sends to users has a price
};

}  // namespace napkin
