#include "sim/model/object_sizes.h"

#include <numeric>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/ranges.h"

namespace napkin {

void ObjectSizes::add(const Law& bytes, std::vector<double> per_second) {
  NAPKIN_ASSERT(per_second.size() == bands_);
  if (bytes.mean() > 0) {
    ways_.push_back({bytes, std::move(per_second)});
  }
}

void ObjectSizes::fall_back_on(const ObjectSizes& other) {
  std::vector<Way> further = other.ways_;
  for (std::size_t band = 0; band < bands_; ++band) {
    for (Way& way : further) {
      way.per_second[band] = knows(band) ? 0 : way.per_second[band];
    }
  }
  ways_ = joined(std::move(ways_), further);
}

double ObjectSizes::rate_in(std::size_t band) const {
  double rate = 0;
  for (const Way& way : ways_) {
    rate += way.per_second[band];
  }
  return rate;
}

double ObjectSizes::mean_in(std::size_t band) const {
  const bool is_known = knows(band);
  double rate = 0;
  double bytes = 0;
  for (const Way& way : ways_) {
    const double own = is_known
                           ? way.per_second[band]
                           : std::accumulate(way.per_second.begin(), way.per_second.end(), 0.0);
    rate += own;
    bytes += own * way.bytes.mean();
  }
  return rate > 0 ? bytes / rate : kUsualObjectBytes;
}

double ObjectSizes::mean(const std::vector<double>& weights) const {
  double all = 0;
  double bytes = 0;
  for (std::size_t band = 0; band < weights.size(); ++band) {
    if (weights[band] > 0 && knows(band)) {
      all += weights[band];
      bytes += weights[band] * mean_in(band);
    }
  }
  return all > 0 ? bytes / all : mean_in(bands_ - 1);
}

void ObjectSizes::describe(SettledCache& contents) const {
  contents.sizes = collected(ways_, &Way::bytes);
  for (std::size_t band = 0; band < contents.bands.size(); ++band) {
    if (const double rate = rate_in(band); rate > 0) {
      contents.bands[band].size_shares =
          collected(ways_, [&](const Way& way) { return way.per_second[band] / rate; });
    }
  }
}

}  // namespace napkin
