#pragma once

#include <cstddef>  // size_t
#include <functional>
#include <map>
#include <memory>
#include <span>  // span
#include <string>
#include <vector>  // vector

#include "sim/component/cache_profile.h"
#include "sim/model/later_fleet.h"
#include "sim/model/leeway.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// The share of the instances of a component that are in a region.
[[nodiscard]] double share_in(const ScenarioPlan::Part& part, std::size_t region);

/// Appends the operations that `first` reaches and that are not yet seen, each after its
/// successors.
void add_depth_first(const std::vector<std::vector<std::size_t>>& successors,
                     std::size_t first,
                     std::vector<bool>& is_seen,
                     std::vector<std::size_t>& order);

/// The requests per second of a source at a time of the run. 0 for a closed loop.
[[nodiscard]] double rate_without_spikes(const LoadShape& load,
                                         const Profile::Source& source,
                                         Time now);

/// True if the rate of some users follows a day, a ramp or another curve.
[[nodiscard]] bool has_curve_of_load(const ScenarioPlan& plan);

class KeyFlows;
class KeySpace;

/// A calculated mean number.
struct Frequency {
  double times = 0;
  Leeway bound{};
};

/// The steady state of a scenario at a load: the requests for each operation, the misses of each
/// cache, and the size of each autoscaled fleet, as a long run without faults would have them. Only
/// open loops count: a closed loop adapts to the speed of the replies. See also `steady_loads`.
class Traffic {
 public:
  /// Requests per second for an operation if a loop of calls grows: more than any server can do.
  static constexpr double kEndless = 1e15;

  /// An operation that a call reaches.
  struct Callee {
    std::size_t call = 0;       ///< index of the calls in the profile
    std::size_t operation = 0;  ///< index of operations()
    std::size_t region = 0;     ///< of the caller; the first one, if there are several
    /// Of the calls, if instances in other regions call others. A call to all shards counts once
    /// for each shard.
    double share = 0;
    double calls = 0;       ///< for each request of the caller
    Frequency frequency{};  ///< the same without `share`
  };

  struct Operation {
    const ScenarioPlan::Part* part = nullptr;
    const Profile::Operation* profile = nullptr;
    std::vector<Callee> callees{};
    double from_sources = 0;          ///< requests per second that users send
    double requests = 0;              ///< per second, from all callers
    Leeway bound{};                   ///< of `requests`
    std::vector<Frequency> works{};   ///< for each request, as in the profile
    std::vector<Frequency> delays{};  ///< likewise
    /// Of `requests` at the peak of a day: the mean over the time for which its allowance saves.
    double saved_share = 1;
  };

  struct Cache {
    /// What only a run shows.
    enum class Obstacle : std::uint8_t {
      kNone,
      kRequests,  ///< the number of its requests
      kKeys,
      kDevices,  ///< the keys that each user repeats
      kValues,   ///< those of its objects, on which steps depend; its misses are known
      kSizes,    ///< likewise
      kPolicy,   ///< which objects it keeps when it is full
      kChecked,  ///< its values, which a checker compares with the writes of the run
      kAbsent,   ///< which keys its store has
      kStarts,   ///< how long the instances that hold it live
    };

    const ScenarioPlan::Part* part = nullptr;
    const CacheProfile* profile = nullptr;
    double reads = 0;  ///< per second
    double miss_share = 0;
    double fetch_share = 0;         ///< the misses that do not wait for another one
    std::vector<double> fetches{};  ///< the same for the entries of a `KeyMix`; empty if unknown
    Leeway bound{};                 ///< of these shares, at this number of reads
    bool has_exact_reads = true;
    Obstacle obstacle = Obstacle::kNone;
    double stay_seconds = 0;  ///< of an object that nobody uses
    double object_bytes = 0;  ///< the mean of the reads
    double keys = 0;          ///< the different ones that it may be asked for
    double fill_seconds = 0;  ///< from a miss until the object is stored
    std::size_t store = 0;    ///< the operation that its misses call last; requires `fill_seconds`
    bool is_full = false;
    bool has_default_keys = false;
    std::shared_ptr<const SettledCache> contents{};  ///< null if it must start as written

    /// "memo", or "web.near" for one that web holds.
    [[nodiscard]] std::string name() const;

    /// The name that its copies in several regions share.
    [[nodiscard]] std::string common_name(const ScenarioPlan& plan) const;

    [[nodiscard]] bool is_known() const { return !fetches.empty(); }

    [[nodiscard]] bool starts_settled() const { return contents && profile->starts_settled; }

    /// Gives all keys this share of misses.
    void miss_evenly(double share, std::size_t bands);
  };

  /// Requests that a component sends on its own.
  struct Source {
    const ScenarioPlan::Part* part = nullptr;
    std::size_t callee = 0;  ///< index of operations()
    double per_second = 0;   ///< 0 for a closed loop
    const Profile::Source* profile = nullptr;
  };

  /// Requests per second, for a load that changes.
  using Rate = std::function<double(const LoadShape&, const Profile::Source&)>;

  /// `plan` must outlive it. Without `rate`, only constant rates count.
  explicit Traffic(const ScenarioPlan& plan, const Rate& rate = {}) : Traffic(plan, rate, true) {}

  /// With each curve at its highest point, and without spikes.
  [[nodiscard]] static Traffic at_peak(const ScenarioPlan& plan);

  /// Only who calls whom, without any rates.
  [[nodiscard]] static Traffic graph_of(const ScenarioPlan& plan) { return {plan, {}, false}; }

  /// The steady state at a multiple of this load.
  [[nodiscard]] Traffic scaled(double times) const;

  /// The same load, if the caches with these names miss these shares of their reads.
  [[nodiscard]] Traffic with_misses(const std::map<std::string, double>& shares) const;

  /// The same load, if these components have other sizes than the written ones.
  [[nodiscard]] Traffic with_sizes(const FleetSizes& sizes) const;

  /// Null if `with_sizes` has not changed it.
  [[nodiscard]] const FleetSize* given_size(const ScenarioPlan::Part& part) const;

  [[nodiscard]] const ScenarioPlan& plan() const { return plan_; }

  [[nodiscard]] const std::vector<Operation>& operations() const { return operations_; }

  [[nodiscard]] const std::vector<Source>& sources() const { return sources_; }

  [[nodiscard]] const std::vector<Cache>& caches() const { return caches_; }

  /// `held` is empty for the part itself. Null if that is no cache.
  [[nodiscard]] const Cache* find_cache(const ScenarioPlan::Part& part,
                                        const std::string& held) const;

  /// The size of one of `Profile::servers`: as written, unless a controller changes it.
  [[nodiscard]] Frequency instances(const ScenarioPlan::Part& part, std::size_t group = 0) const;

  /// The first call calculates it, so two threads must not make that call.
  [[nodiscard]] const KeySpace& key_space() const;

  [[nodiscard]] std::size_t index_of(const Operation& operation) const {
    return static_cast<std::size_t>(&operation - operations_.data());
  }

  /// Those of one component.
  [[nodiscard]] std::span<const Operation> operations_of(const ScenarioPlan::Part& part) const;

  /// By operation: true for those with these indices, and for all that they may call, however
  /// rarely.
  [[nodiscard]] std::vector<bool> reached_from(const std::vector<std::size_t>& firsts) const;

  /// False if requests cause more and more others. Then some operations have kEndless requests.
  [[nodiscard]] bool is_finite() const { return is_finite_; }

 private:
  Traffic(const ScenarioPlan& plan, const Rate& rate, bool settles);

  [[nodiscard]] std::vector<std::size_t> reached() const;
  void repeat_for_each_kb();
  void solve();
  void follow(const KeyFlows& flows);
  void settle();

  const ScenarioPlan& plan_;
  std::vector<Operation> operations_;  // in the order of the scenario
  std::vector<Source> sources_;
  std::vector<std::size_t> first_;  // by component: the index of its first operation
  std::vector<Cache> caches_;       // in the order of the scenario
  std::map<const ScenarioPlan::Part*, Frequency> fleets_;
  std::map<std::string, double> given_misses_;
  FleetSizes given_sizes_;
  mutable std::shared_ptr<const KeySpace> key_space_;
  bool is_finite_ = true;
};

}  // namespace napkin
