#include "sim/model/cache_model.h"

#include <algorithm>
#include <cmath>

#include "sim/base/assert.h"
#include "sim/random/math.h"

namespace napkin {
namespace {

/// A system has run for this long, so no object is older.
constexpr double kSystemAgeSeconds = 30 * 86'400.0;

/// The mean time until events at this rate first pause for `pause` seconds, including the pause.
double time_until_pause(double rate, double pause) {
  constexpr double kEventsMax = 60;  // practically never
  return rate * pause > 0 ? math::expm1(std::min(rate * pause, kEventsMax)) / rate : pause;
}

/// A time that lasts for `fixed` seconds, and then ends at a constant rate.
struct Lifetime {
  double fixed = 0;
  double rest = 0;  ///< the mean

  /// Each event at `rate` starts the time anew.
  static Lifetime restarted(double seconds, double rate) {
    return {seconds, std::max(time_until_pause(rate, seconds) - seconds, 0.0)};
  }

  [[nodiscard]] double mean() const { return fixed + rest; }

  /// The earlier end of two independent times.
  [[nodiscard]] Lifetime until(const Lifetime& other) const {
    const auto& [early, late] =
        fixed <= other.fixed ? std::pair(*this, other) : std::pair(other, *this);
    if (early.rest <= 0) {
      return early;
    }
    const double ended = -math::expm1((early.fixed - late.fixed) / early.rest);
    return {early.fixed, early.rest * (ended + (1 - ended) * late.rest / (early.rest + late.rest))};
  }
};

class BalanceSolver {
 public:
  BalanceSolver(const std::vector<KeyBand>& bands,
                const CacheRules& rules,
                const CacheDemand& demand)
      : bands_(bands), rules_(rules), demand_(demand) {
    NAPKIN_ASSERT(bands.size() == demand.bands.size());
    for (std::size_t band = 0; band < bands.size(); ++band) {
      const auto [reads, fills, writes, deletes] = demand.bands[band];
      const double keys = bands[band].keys;
      keys_.push_back({reads / keys, fills / keys, writes / keys, deletes / keys});
    }
  }

  [[nodiscard]] CacheBalance solve() const {
    constexpr int kSteps = 16;
    const double room = demand_.room.value_or(HUGE_VAL);
    const bool is_full = objects(kSystemAgeSeconds) > room;
    const double eviction = is_full ? eviction_seconds(room) : kSystemAgeSeconds;
    CacheBalance balance{.contents = {.rules = rules_, .eviction_seconds = eviction}};
    for (int step = 0; is_full && step <= kSteps; ++step) {
      balance.contents.free_at_eviction.push_back(1 - objects(eviction * step / kSteps) / room);
    }
    for (std::size_t band = 0; band < bands_.size(); ++band) {
      add_band(band, is_full, balance);
    }
    return balance;
  }

 private:
  [[nodiscard]] double uses(const BandDemand& key) const {
    return rules_.eviction == CacheRules::Eviction::kOldest ? 0 : key.reads + key.writes;
  }

  [[nodiscard]] double renewals(const BandDemand& key) const {
    return key.writes + (rules_.renews_on_read ? key.reads : 0);
  }

  /// The mean time for which an object stays. A `ttl` of 0 does not end.
  [[nodiscard]] double life(const BandDemand& key, Lifetime time, double ttl) const {
    if (ttl > 0) {
      // If the same requests restart both times, the shorter one always ends first.
      const Lifetime expiry = Lifetime::restarted(ttl, renewals(key));
      time = renewals(key) != uses(key) ? time.until(expiry) : ttl < time.fixed ? expiry : time;
    }
    return (key.deletes > 0 ? time.until({0, 1 / key.deletes}) : time).mean();
  }

  /// `spaced` replaces `seconds` for the reads. The writes stay independent.
  [[nodiscard]] static double with_writes(const BandDemand& key, double seconds, double spaced) {
    return key.reads > 0 ? spaced + (seconds - spaced) * key.writes / (key.reads + key.writes)
                         : seconds;
  }

  /// The room that they take. An expired object stays until it is evicted or read.
  [[nodiscard]] double objects(double eviction) const {
    double sum = 0;
    for (std::size_t band = 0; band < bands_.size(); ++band) {
      const BandDemand& key = keys_[band];
      const double stay =
          uses(key) > 0
              ? with_writes(key, eviction, demand_.spacing.silence(key.reads, eviction, false))
              : eviction;
      const double odds =
          (key.fills + key.writes) * life(key, Lifetime::restarted(stay, uses(key)), 0);
      const double size = demand_.sizes.empty() ? 1 : demand_.sizes[band];
      sum += size * bands_[band].keys * odds / (1 + odds);
    }
    return sum;
  }

  [[nodiscard]] double eviction_seconds(double room) const {
    constexpr int kHalvings = 20;
    double low = 1e-9;
    double high = kSystemAgeSeconds;
    for (int count = 0; count < kHalvings; ++count) {
      const double middle = std::sqrt(low * high);
      (objects(middle) > room ? high : low) = middle;
    }
    return low;
  }

  void add_band(std::size_t band, bool is_full, CacheBalance& balance) const {
    const BandDemand& key = keys_[band];
    const double stores = key.fills + key.writes;
    const double eviction = balance.contents.eviction_seconds;
    const double kept_by = is_full ? uses(key) : key.reads + key.writes;
    const auto exposed = [&](double seconds, bool is_restarted) {
      const double spaced = is_restarted ? demand_.spacing.silence(key.reads, seconds)
                                         : demand_.spacing.window(key.reads, seconds);
      return with_writes(key, seconds, spaced);
    };
    const double hits = stores * life(key,
                                      Lifetime::restarted(exposed(eviction, kept_by > 0), kept_by),
                                      exposed(rules_.ttl_seconds, rules_.renews_on_read));
    const double overlapping = key.fills * demand_.fill_seconds;
    balance.misses.push_back((1 + overlapping) / (1 + overlapping + hits));
    balance.fetches.push_back(balance.misses.back() / (rules_.merges_misses ? 1 + overlapping : 1));
    const double present = hits / (1 + hits);
    const double evictions = 1 / Lifetime::restarted(eviction, kept_by).mean();
    balance.contents.bands.push_back({.first = bands_[band].first,
                                      .keys = bands_[band].keys,
                                      .present = present,
                                      .uses = uses(key),
                                      .restarts = renewals(key) + key.deletes + evictions,
                                      .stores = stores,
                                      .deletes = key.deletes});
    balance.contents.objects += bands_[band].keys * present;
  }

  const std::vector<KeyBand>& bands_;
  const CacheRules& rules_;
  const CacheDemand& demand_;
  std::vector<BandDemand> keys_;  // by band: for one of its keys
};

}  // namespace

double CacheBalance::stay_seconds() const {
  const double ttl = contents.rules.ttl_seconds;
  return ttl > 0 ? std::min(ttl, contents.eviction_seconds) : contents.eviction_seconds;
}

CacheBalance cache_balance(const std::vector<KeyBand>& bands,
                           const CacheRules& rules,
                           const CacheDemand& demand) {
  return BalanceSolver(bands, rules, demand).solve();
}

double steady_miss_share(const std::vector<KeyBand>& bands, const CacheLoad& load) {
  CacheDemand demand{.room = load.room};
  for (const KeyBand& band : bands) {
    const double reads = band.share * load.reads;
    demand.bands.push_back({reads, reads, band.share * load.writes, band.share * load.deletes});
  }
  const CacheBalance balance = cache_balance(bands, {.ttl_seconds = load.ttl_seconds}, demand);
  double misses = 0;
  for (std::size_t band = 0; band < bands.size(); ++band) {
    misses += bands[band].share * balance.misses[band];
  }
  return misses;
}

}  // namespace napkin
