// Divides the keys of a scenario into bands, so that arithmetic on a billion keys needs only a few
// hundred numbers.
#pragma once

#include <vector>

#include "sim/random/law.h"

namespace napkin {

/// Consecutive keys that are about equally popular.
struct KeyBand {
  double keys = 1;
  double share = 0;  ///< of all requests, for these keys together
  double first = 0;
};

/// The bands of an even mix of these distributions, by their first keys.
[[nodiscard]] std::vector<KeyBand> key_bands(const std::vector<const Law*>& laws);

/// The probability that a drawn key is in the band.
[[nodiscard]] double share_of_band(const Law& law, const KeyBand& band);

}  // namespace napkin
