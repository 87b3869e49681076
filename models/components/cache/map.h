#pragma once

#include <algorithm>
#include <array>    // array
#include <cstddef>  // size_t
#include <cstdint>  // int64_t, uint64_t
#include <span>     // span
#include <vector>   // vector

#include "models/common/servers/placement.h"
#include "sim/net/endpoint.h"

namespace napkin::components {

/// The configuration that the servers of a cache and their callers share: the servers of each key.
struct CacheMap {
  static constexpr std::int64_t kCopiesMax = 8;

  KeyPlacement placement;
  std::vector<Endpoint*> servers{};  ///< by number; those that were removed are at the end
  std::size_t copies = 1;            ///< of each object

  /// The servers that keep an object, the first one at the front.
  class Keepers {
   public:
    Keepers(const CacheMap& map, std::uint64_t key)
        : map_(map), size_(map.placement.owners(key, std::span(ids_).first(map.copies))) {}

    [[nodiscard]] std::size_t size() const { return size_; }

    [[nodiscard]] std::size_t number(std::size_t place) const {
      return algorithms::number_of(ids_[place]);
    }

    [[nodiscard]] bool has(const Endpoint& server) const {
      return std::ranges::any_of(std::span(ids_).first(size_), [&server](algorithms::NodeId id) {
        return algorithms::number_of(id) == server.index();
      });
    }

    [[nodiscard]] Endpoint& operator[](std::size_t place) const {
      return *map_.servers[number(place)];
    }

   private:
    const CacheMap& map_;
    std::array<algorithms::NodeId, kCopiesMax> ids_{};
    std::size_t size_;
  };
};

}  // namespace napkin::components
