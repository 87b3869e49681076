#include "import/traces/caches.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "import/traces/key_fit.h"
#include "sim/base/numbers.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/model/cache_model.h"
#include "sim/random/laws.h"

namespace napkin::traced {

namespace {

using CacheCommand = CacheAccess::Command;

/// Fewer keys are probably those of a test suite, and say nothing about real users.
constexpr std::size_t kTellingKeysMin = 50;

/// The skew of given keys that the traces do not show.
constexpr double kUsualSkew = 0.99;

/// The model may differ from the traced hit ratio by this much, besides chance.
constexpr double kRatioErrorMax = 0.03;

/// A run must wait for two lifetimes of the objects. More requests than these make it too slow.
constexpr double kWarmUpRequestsMax = 500'000;

struct KeyUse {
  std::uint64_t key = 0;
  double time = 0;  // since the start of the recording
  CacheCommand command = CacheCommand::kNone;
  bool is_of_miss = false;  // the read, or the write that follows it
  std::size_t request = 0;
};

/// The uses of one family of keys, by key and time.
using KeyUses = std::vector<KeyUse>;

bool has_partner(const Requests& requests, const Request& own) {
  const bool is_read = own.access.command == CacheCommand::kRead;
  return std::ranges::any_of(requests.all[own.caller].calls, [&](std::size_t index) {
    const Request& other = requests.all[index];
    return other.component == own.component && other.access.key == own.access.key &&
           other.access.command == (is_read ? CacheCommand::kWrite : CacheCommand::kRead) &&
           (is_read ? other.start >= own.start : other.start <= own.start);
  });
}

std::map<std::pair<std::size_t, std::uint32_t>, KeyUses> uses_by_family(const Requests& requests) {
  constexpr std::size_t kCallsMax = 1000;  // bounds the search for a partner
  std::map<std::pair<std::size_t, std::uint32_t>, KeyUses> all;
  for (std::size_t index = 0; index < requests.all.size(); ++index) {
    const Request& request = requests.all[index];
    if (request.access.command != CacheCommand::kNone && request.caller != kNoIndex &&
        !request.failed) {
      all[{request.component, request.access.family}].push_back(
          {request.access.key,
           static_cast<double>(request.epoch - requests.first_start) + request.start,
           request.access.command,
           request.access.command != CacheCommand::kDelete &&
               requests.all[request.caller].calls.size() <= kCallsMax &&
               has_partner(requests, request),
           index});
    }
  }
  for (auto& [family, uses] : all) {
    std::ranges::sort(
        uses, {}, [](const KeyUse& one) { return std::tuple(one.key, one.time, one.request); });
  }
  return all;
}

class CacheFit {
 public:
  CacheFit(const Requests& requests, const Facts& facts, std::size_t component, const KeyUses& uses)
      : requests_(requests),
        known_(facts.components[component]),
        uses_(uses),
        rate_(facts.rate(requests).value_or(static_cast<double>(requests.entries) /
                                            std::max(requests.seconds, 1e-9))),
        is_sampled_(rate_ * requests.seconds > 1.1 * static_cast<double>(requests.entries)),
        found_{.component = component} {}

  /// Nothing if no read misses.
  std::optional<CachedObjects> fit() && {
    std::tie(found_.reads, found_.hit_ratio) = hit_ratio_since(-HUGE_VAL);
    if (found_.reads == 0 || found_.hit_ratio == 1) {
      return std::nullopt;
    }
    for (const auto step : {&CacheFit::check_keys,
                            &CacheFit::find_ttl,
                            &CacheFit::find_popularity,
                            &CacheFit::check_model}) {
      found_.why_fixed = found_.is_modelled() ? (this->*step)() : found_.why_fixed;
    }
    return std::move(found_);
  }

 private:
  /// With the number of reads.
  [[nodiscard]] std::pair<double, double> hit_ratio_since(double time) const {
    double reads = 0;
    double hits = 0;
    for (const KeyUse& use : uses_) {
      if (use.command == CacheCommand::kRead && use.time >= time) {
        ++reads;
        hits += use.is_of_miss ? 0 : 1;
      }
    }
    return {reads, hits / std::max(reads, 1.0)};
  }

  /// Of the real system. The writes after a miss do not count.
  [[nodiscard]] double per_second(CacheCommand command) const {
    const auto counts = [command](const KeyUse& use) {
      return use.command == command && !(command == CacheCommand::kWrite && use.is_of_miss);
    };
    return static_cast<double>(std::ranges::count_if(uses_, counts)) * rate_ /
           static_cast<double>(requests_.entries);
  }

  // Each of the next four returns the reason to keep the traced ratio, or nothing.

  std::string check_keys() {
    std::map<std::uint64_t, double> reads;
    for (const KeyUse& use : uses_) {
      if (use.command == CacheCommand::kRead && use.key != 0) {
        ++reads[use.key];
      }
    }
    counts_ = collected(reads, [](const auto& one) { return one.second; });
    return known_.replicas.value > 1 ? "the import spreads no keys over several servers"
           : known_.keys.value       ? ""
           : counts_.empty()         ? "its spans hide the keys"
           : counts_.size() < kTellingKeysMin
               ? fmt::format("its {} keys may be only those of a test", counts_.size())
               : "";
  }

  std::string find_ttl() {
    Samples hit_ages;
    Samples miss_ages;
    const KeyUse* stored = nullptr;
    for (const KeyUse& use : uses_) {
      if (use.command != CacheCommand::kRead) {
        stored = use.command == CacheCommand::kWrite ? &use : nullptr;
      } else if (stored != nullptr && stored->key == use.key && use.key != 0) {
        (use.is_of_miss ? miss_ages : hit_ages).push_back(use.time - stored->time);
      }
    }
    const std::optional<double> seen =
        is_sampled_ ? std::nullopt : expiry_between(hit_ages, miss_ages);
    found_.ttl = known_.ttl.value.value_or(round_to_digits(seen.value_or(0), 2));
    found_.ttl_origin = known_.ttl.value
                            ? known_.ttl.origin
                            : fmt::format("{} traced expiries", reports::grouped(miss_ages.size()));
    if (found_.ttl <= 0) {
      return is_sampled_ ? "a sample of the traces shows no expiries"
                         : "the recording shows no time at which its objects expire";
    }
    return 2 * found_.ttl / 1e9 * rate_ > kWarmUpRequestsMax
               ? "a run would need too long to warm it"
               : "";
  }

  std::string find_popularity() {
    const std::optional<double>& given = known_.keys.value;
    const auto seen = static_cast<double>(counts_.size());
    const bool is_other = given && counts_.size() < kTellingKeysMin && *given > 2 * seen;
    const std::optional<ZipfFit> zipf = is_other ? std::nullopt : fit_popularity(counts_, given);
    if (!zipf && !given) {
      return "too few of its keys repeat";
    }
    found_.keys = zipf ? zipf->keys : *given;
    found_.skew = zipf ? zipf->skew : kUsualSkew;
    found_.keys_origin = given ? known_.keys.origin + (zipf ? "" : "; the skew is assumed")
                               : fmt::format("{} traced keys", reports::grouped(counts_.size()));
    return "";
  }

  /// The recording may begin with a cold cache.
  std::string check_model() {
    const Law law = laws::zipf(std::llround(found_.keys), found_.skew);
    found_.modelled_ratio = 1 - steady_miss_share(key_bands({&law}),
                                                  {.reads = per_second(CacheCommand::kRead),
                                                   .ttl_seconds = found_.ttl / 1e9,
                                                   .writes = per_second(CacheCommand::kWrite),
                                                   .deletes = per_second(CacheCommand::kDelete)});
    const auto warm = hit_ratio_since(found_.ttl);
    const auto [reads, ratio] =
        4 * warm.first > found_.reads ? warm : std::pair(found_.reads, found_.hit_ratio);
    found_.differs = std::abs(found_.modelled_ratio - ratio) >
                     kRatioErrorMax + 2 * std::sqrt(ratio * (1 - ratio) / reads);
    return found_.differs && !(known_.ttl.value && known_.keys.value)
               ? fmt::format("a cache with its keys and its time to live would have {}",
                             reports::whole_percent(found_.modelled_ratio))
               : "";
  }

  const Requests& requests_;
  const ComponentFacts& known_;
  const KeyUses& uses_;
  double rate_;  // of users
  bool is_sampled_;
  Samples counts_;  // the reads of each key
  CachedObjects found_;
};

}  // namespace

void find_caches(Requests& requests, const Facts& facts) {
  constexpr std::size_t kFamiliesMax = 20;
  for (const auto& [family, uses] : uses_by_family(requests)) {
    std::optional<CachedObjects> cache = CacheFit(requests, facts, family.first, uses).fit();
    if (!cache) {
      continue;
    }
    if (requests.caches.size() >= kFamiliesMax && cache->is_modelled()) {
      cache->why_fixed = "it has too many families of keys";
    }
    for (const KeyUse& use : cache->is_modelled() ? uses : KeyUses()) {
      requests.all[use.request].cache = requests.caches.size();
    }
    requests.caches.push_back(std::move(*cache));
  }
}

void keep_hit_ratio(Requests& requests, std::size_t cache, std::string reason) {
  requests.caches[cache].why_fixed = std::move(reason);
  for (Request& request : requests.all) {
    request.cache = request.cache == cache ? kNoIndex : request.cache;
  }
}

std::vector<std::string> cache_sentences(const Requests& requests) {
  std::vector<std::string> sentences;
  std::map<std::size_t, const CachedObjects*> fixed;  // the family with most reads, by component
  for (const CachedObjects& cache : requests.caches) {
    if (!cache.is_modelled()) {
      const CachedObjects*& most = fixed[cache.component];
      most = most == nullptr || cache.reads > most->reads ? &cache : most;
      continue;
    }
    sentences.push_back(fmt::format(
        "{} is a cache of {} keys that live for {}. It hits {} of the reads, and the traces {}{}.",
        requests.components[cache.component].name,
        reports::grouped(static_cast<std::uint64_t>(cache.keys)),
        reports::duration(cache.ttl),
        reports::whole_percent(cache.modelled_ratio),
        reports::whole_percent(cache.hit_ratio),
        cache.differs ? "; so the traced latencies are no evidence for this scenario" : ""));
  }
  for (const auto& [component, cache] : fixed) {
    sentences.push_back(fmt::format(
        "{0} keeps its traced hit ratio of {1} at any load, because {2}. How long do its objects "
        "live, and how many keys are there? Answer in the facts, as {0}: {{ttl: 60s, keys: 100k}}.",
        requests.components[component].name,
        reports::whole_percent(cache->hit_ratio),
        cache->why_fixed));
  }
  return sentences;
}

}  // namespace napkin::traced
