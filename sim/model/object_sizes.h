// The sizes of the objects in a cache. They differ between keys if different requests store them,
// and one popular large object can fill a network card that the mean size would leave idle.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/component/cache_profile.h"
#include "sim/random/law.h"

namespace napkin {

/// The last request that has stored an object decides its size.
class ObjectSizes {
 public:
  explicit ObjectSizes(std::size_t bands) : bands_(bands) {}

  /// Requests store objects of these sizes, by band so many in a second. A size of 0 is unknown.
  void add(const Law& bytes, std::vector<double> per_second);

  /// Takes the sizes of `other` for the bands that have none.
  void fall_back_on(const ObjectSizes& other);

  [[nodiscard]] bool knows(std::size_t band) const { return rate_in(band) > 0; }

  /// Without a known size in the band, that of all stored objects.
  [[nodiscard]] double mean_in(std::size_t band) const;

  /// The mean over all bands with these weights.
  [[nodiscard]] double mean(const std::vector<double>& weights) const;

  /// Requires: `contents` has all bands.
  void describe(SettledCache& contents) const;

 private:
  struct Way {
    Law bytes;
    std::vector<double> per_second;
  };

  [[nodiscard]] double rate_in(std::size_t band) const;

  std::size_t bands_;
  std::vector<Way> ways_;
};

}  // namespace napkin
