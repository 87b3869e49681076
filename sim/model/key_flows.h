// Follows the keys of requests through a system. A cache lets mostly the unpopular keys pass, so
// the keys behind it are not those of the users.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/model/popularity.h"
#include "sim/model/traffic.h"

namespace napkin {

/// The keys of some requests.
struct KeyMix {
  /// Their shares by band. A last entry has the requests whose keys only a run shows.
  std::vector<double> shares{};
  double default_share = 0;  ///< of the requests, whose popularity the scenario does not state
  std::vector<const Traffic::Cache*> missed{};  ///< the caches that some of them have missed
  double user_share = 0;                        ///< of the requests, whose key is their user
  /// The regions of these users. Each place has other ones.
  std::set<std::size_t> origins{};
};

/// The bands of all distributions of keys in a scenario.
class KeySpace {
 public:
  /// Without bands, all keys are unknown.
  KeySpace() = default;
  explicit KeySpace(const ScenarioPlan& plan);

  [[nodiscard]] const std::vector<KeyBand>& bands() const { return bands_; }

  /// Requires: the law is that of a source or a call of the plan, or nothing.
  [[nodiscard]] KeyMix drawn(const std::optional<Law>& law) const;

  /// The user of a request as its key. Unknown if the clients differ in their users.
  [[nodiscard]] KeyMix users() const { return drawn(users_); }

  /// The share of the requests that have the most popular known key, or that `below` a number.
  [[nodiscard]] double hottest_share(const KeyMix& keys,
                                     std::optional<double> below = std::nullopt) const;

 private:
  std::vector<KeyBand> bands_;
  std::vector<std::vector<double>> shares_;
  std::map<const Distribution*, std::size_t> numbers_;  // in `shares_`; never iterated
  std::optional<Law> users_;
};

/// The requests that reach a step.
struct KeyFlow {
  Frequency frequency{};  ///< for each request of its operation
  KeyMix keys{};
};

class KeyFlows {
 public:
  /// Reads the present misses of the caches of `traffic`. Both arguments must outlive it. Requires:
  /// if there are caches, `space` is that of the traffic.
  KeyFlows(const Traffic& traffic, const KeySpace& space);

  [[nodiscard]] const KeyMix& keys(const Traffic::Operation& operation) const;
  [[nodiscard]] KeyMix keys(const Traffic::Source& source) const;

  /// That of its number of requests.
  [[nodiscard]] Leeway bound(const Traffic::Operation& operation) const;

  /// With `empty`, the flow if that cache missed each read.
  [[nodiscard]] KeyFlow flow(const Traffic::Operation& operation,
                             const Profile::Call& call,
                             const Traffic::Cache* empty = nullptr) const;

  /// The cache that decides a lookup of this operation; null if none does.
  [[nodiscard]] const Traffic::Cache* cache_of(const Traffic::Operation& operation,
                                               const Profile::Lookup& lookup) const;

  /// By band, the share of the keys that a store lacks, also behind balancers. Nothing if the
  /// operation is no read of a store.
  [[nodiscard]] std::optional<std::vector<double>> lacking(const Traffic::Operation& read) const;

 private:
  struct Arrivals {
    KeyMix keys{};
    double per_second = 0;
    Leeway bound{};
  };

  void add(std::size_t operation, const KeyMix& keys, double per_second, Leeway bound);
  [[nodiscard]] KeyFlow written_back(const Traffic::Operation& put, double seconds) const;
  [[nodiscard]] KeyMix keys_named(const Traffic::Operation& operation,
                                  const std::string& key) const;
  [[nodiscard]] const Traffic::Operation* asked(const Traffic::Operation& operation,
                                                const Profile::Lookup& lookup) const;
  [[nodiscard]] bool filter(const Traffic::Operation& operation,
                            const Profile::Lookup& lookup,
                            KeyMix& keys,
                            Frequency& frequency) const;

  const Traffic& traffic_;
  const KeySpace& space_;
  std::vector<Arrivals> arrivals_;  // by operation
};

}  // namespace napkin
