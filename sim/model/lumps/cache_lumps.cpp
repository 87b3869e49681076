#include "sim/model/lumps/cache_lumps.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "sim/model/lumps/failure_chances.h"
#include "sim/model/lumps/lumps.h"

namespace napkin {

namespace {

class CacheLumps {
 public:
  CacheLumps(const Exposures& system,
             const StepRates& rates,
             const Traffic::Cache& cache,
             LumpList& list)
      : system_(system),
        traffic_(system.traffic()),
        rates_(rates),
        cache_(cache),
        list_(list),
        name_(cache.common_name(traffic_.plan())) {}

  /// The reads of a popular key wait while it is loaded again. Without a lease, each of them also
  /// asks the store.
  void add_hot_keys() {
    if (!cache_.contents || list_.fill_of(cache_) <= 0) {
      return;
    }
    const CacheProfile& profile = *cache_.profile;
    const CacheRules& rules = profile.rules;
    const bool expires = rules.ttl_seconds > 0 && !rules.renews_on_read && !profile.renews_early &&
                         !profile.serves_stale;
    const std::string key = "a hot key of " + name_;
    for (const SettledCache::Band& band : cache_.contents->bands) {
      const double waiting = band.uses * list_.fill_of(cache_);
      if (waiting <= 1) {
        continue;
      }
      const double keys =
          band.keys * (profile.name.empty() ? 1 : system_.of(*cache_.part).instances);
      const double fills = rules.merges_misses ? 1 : waiting;
      if (keys * band.deletes >= kMonthly) {
        list_.add_misses(
            cache_, waiting, {fills, fills}, {key + " is deleted", {keys * band.deletes}});
      }
      if (expires && keys / rules.ttl_seconds >= kMonthly) {
        list_.add_misses(
            cache_, waiting, {fills, fills}, {key + " expires", {keys / rules.ttl_seconds}, true});
      }
    }
  }

  /// A lease outlasts a caller whose load has failed, and "not found" is kept even if it was wrong.
  void add_wrong_loads() {
    double failed = 0;
    double missing = 0;
    for (const Traffic::Operation& operation : traffic_.operations()) {
      const Exposure& part = system_.of(*operation.part);
      if (part.callers.contains(system_.index_of(*cache_.part))) {
        missing += operation.requests * operation.profile->missing_share;
      }
      for (const Traffic::Callee& callee : operation.callees) {
        if (cache_.profile->lease_seconds > 0 &&
            follows_miss(operation.profile->calls[callee.call])) {
          const Exposure& store = system_.of(*traffic_.operations()[callee.operation].part);
          failed += operation.requests * callee.calls *
                    (FailureChances(traffic_, true, store.timeout).of(callee.operation) +
                     chance_of_wait(store, store.timeout));
        }
      }
    }
    add_blocked_keys(
        failed, cache_.profile->lease_seconds, "a failed load keeps a lease of " + name_);
    add_blocked_keys(missing,
                     cache_.profile->missing_seconds,
                     name_ + " keeps a chance \"not found\" for a hot key");
  }

  /// A constant key that no miss fills is a flag. While it is set, the requests may do anything.
  void add_flags() {
    constexpr double kAlwaysSet = 3;  // so many puts within a TTL
    constexpr double kRareShare = 0.01;
    std::map<double, StepRate> puts;
    std::set<double> filled;
    for (const Traffic::Operation& operation : traffic_.operations()) {
      for (const Traffic::Callee& callee : operation.callees) {
        const Profile::Call& call = operation.profile->calls[callee.call];
        const Traffic::Operation& called = traffic_.operations()[callee.operation];
        if (called.part != cache_.part || called.profile->name != "put" || !call.constant_key) {
          continue;
        }
        if (follows_miss(call) && !call.chance.is_rare && call.written_times >= kRareShare) {
          filled.insert(*call.constant_key);
        }
        const StepRate more = rates_.of(operation, call, callee.frequency.times);
        StepRate& sum = puts[*call.constant_key];
        sum = {sum.per_second + more.per_second, sum.may_be_rarer || more.may_be_rarer};
      }
    }
    const double ttl = cache_.profile->rules.ttl_seconds;
    const double seconds = ttl > 0 && !cache_.profile->rules.renews_on_read ? ttl : 1 / kMonthly;
    for (const auto& [key, rate] : puts) {
      if (!filled.contains(key) && !cache_.profile->reads_through && rate.per_second >= kMonthly &&
          (rate.may_be_rarer || rate.per_second * seconds < kAlwaysSet)) {
        list_.add(system_.of(*cache_.part),
                  {.seconds = seconds, .delay = seconds, .rejects = true},
                  {"a rare step sets a key in " + name_ + " that other requests read", rate});
      }
    }
  }

 private:
  [[nodiscard]] bool follows_miss(const Profile::Call& call) const {
    return std::ranges::any_of(call.chance.after, [this](const Profile::Lookup& lookup) {
      return lookup.misses && lookup.call.component == name_;
    });
  }

  /// So many loads a second make their key useless for a time.
  void add_blocked_keys(double per_second, double seconds, const std::string& clause) {
    if (!cache_.contents || cache_.reads <= 0 || seconds <= 0) {
      return;
    }
    const auto loads_of = [](const SettledCache::Band& band) {
      return band.keys * band.uses * (1 - band.present);
    };
    double loads = 0;
    for (const SettledCache::Band& band : cache_.contents->bands) {
      loads += loads_of(band);
    }
    for (const SettledCache::Band& band : cache_.contents->bands) {
      if (const double rate = loads > 0 ? per_second * loads_of(band) / loads : 0;
          rate >= kMonthly) {
        list_.add(
            system_.of(*cache_.part),
            {.seconds = seconds * band.uses / cache_.reads, .delay = seconds, .rejects = true},
            {clause, {rate}});
      }
    }
  }

  const Exposures& system_;
  const Traffic& traffic_;
  const StepRates& rates_;
  const Traffic::Cache& cache_;
  LumpList& list_;
  std::string name_;
};

}  // namespace

void add_cache_lumps(const Exposures& system,
                     const StepRates& rates,
                     const Traffic::Cache& cache,
                     LumpList& list) {
  CacheLumps lumps(system, rates, cache, list);
  lumps.add_hot_keys();
  lumps.add_wrong_loads();
  lumps.add_flags();
}

}  // namespace napkin
