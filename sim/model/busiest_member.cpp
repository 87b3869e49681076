#include "sim/model/busiest_member.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <numeric>
#include <vector>

#include "sim/component/key_shares.h"

namespace napkin {

namespace {

/// The members go to the regions in turn, and to the zones of each region in turn. A timeline may
/// have added members to one region, or removed its last ones.
KeyHolders key_holders(const Traffic& traffic,
                       const ScenarioPlan::Part& part,
                       const std::optional<RegionOfCopies>& only) {
  const std::vector<ScenarioPlan::Region>& regions = traffic.plan().regions;
  auto in_turn = static_cast<std::int64_t>(traffic.instances(part).times);
  std::vector<std::int64_t> added(regions.size());
  const FleetSize* const size = traffic.given_size(part);
  const bool has_shards = part.plan.profile.instance_steps.front().name == "shard";
  for (std::size_t region = 0; region < regions.size() && size != nullptr && !has_shards;
       ++region) {
    const auto change = size->added_in.find(regions[region].name);
    added[region] = change == size->added_in.end() ? 0 : change->second;
    in_turn -= added[region];
  }
  std::vector<std::size_t> places;  // the region of each member
  std::vector<std::int64_t> sizes = added;
  while (std::ssize(places) < in_turn) {
    places.push_back(part.spread.empty() ? part.region
                                         : part.spread[places.size() % part.spread.size()]);
    ++sizes[places.back()];
  }
  for (std::size_t region = 0; region < regions.size(); ++region) {
    places.insert(
        places.end(), static_cast<std::size_t>(std::max<std::int64_t>(added[region], 0)), region);
  }
  KeyHolders holders{.copies = only ? only->copies : 0};
  std::vector<std::int64_t> placed(regions.size());
  for (std::uint32_t number = 0; number < places.size(); ++number) {
    const std::size_t region = places[number];
    if (placed[region] < sizes[region] && (!only || only->region == region)) {
      const std::int64_t zone = placed[region]++ % regions[region].keys.zones;
      holders.members.push_back(
          {number, static_cast<std::uint32_t>(region), static_cast<std::uint32_t>(zone)});
    }
  }
  return holders;
}

/// The requests a second that go to all shards, whatever their keys are.
double requests_to_all_shards(const Traffic& traffic, const Traffic::Operation& operation) {
  double requests = 0;
  for (const Traffic::Operation& caller : traffic.operations()) {
    for (const Traffic::Callee& callee : caller.callees) {
      if (callee.operation == traffic.index_of(operation) &&
          caller.profile->calls[callee.call].all_shards) {
        requests += caller.requests * callee.calls;
      }
    }
  }
  return requests;
}

/// The time that one request works on the servers `all`, in nanoseconds.
double work_on(const ForecastLoad& all, const Traffic::Operation& operation) {
  const auto group = static_cast<std::size_t>(all.servers - all.part->plan.profile.servers.data());
  double work_ns = 0;
  for (std::size_t index = 0; index < operation.works.size(); ++index) {
    if (const Profile::Work& work = operation.profile->works[index];
        work.servers == group && (work.in_order || !all.in_order)) {
      work_ns += operation.works[index].times * work.time.mean();
    }
  }
  return work_ns;
}

/// Adds up the work of each member, in any unit.
class MemberWork {
 public:
  explicit MemberWork(const KeyShares& placement)
      : placement_(placement),
        copies_(static_cast<double>(placement.copies)),
        count_(static_cast<double>(placement.shares.size())),
        works_(placement.shares.size()) {}

  void add_evenly(double work) {
    for (double& own : works_) {
      own += work / count_;
    }
  }

  /// A listed key goes to its owners. The members get the other keys by their shares.
  void add_by_keys(double work, const std::vector<KeyBand>& bands, const KeyMix& keys) {
    const std::size_t listed = placement_.listed.size() / placement_.copies;
    double rest = 1;
    double hottest = 0;
    double squares = 0;
    for (std::size_t band = 0; band < bands.size(); ++band) {
      const double each = keys.shares[band] / bands[band].keys;
      const double end = bands[band].first + bands[band].keys;
      const auto within = [listed](double key) {
        return static_cast<std::size_t>(std::min(key, static_cast<double>(listed)));
      };
      for (std::size_t key = within(bands[band].first); key < within(end); ++key) {
        add_key(key, work * each);
        rest -= each;
      }
      hottest = end > static_cast<double>(listed) ? std::max(hottest, each) : hottest;
      squares += each * keys.shares[band];
    }
    for (std::size_t member = 0; member < works_.size(); ++member) {
      works_[member] += work * rest * placement_.shares[member];
    }
    unlisted_ += work * hottest;
    const double deviation = std::sqrt(squares * (count_ / copies_ - 1));
    doubt_ += work * (deviation + (count_ > copies_ ? keys.shares.back() : 0));
  }

  /// A popular key that is not listed counts on a member with the mean load.
  [[nodiscard]] Frequency busiest() const {
    constexpr double kDoubtMax = 0.02;
    const double total = std::accumulate(works_.begin(), works_.end(), 0.0);
    if (total <= 0) {
      return {1};
    }
    const bool is_rough = !placement_.is_exact || doubt_ > kDoubtMax * total;
    return {std::max(std::ranges::max(works_) * count_ / total,
                     1 + unlisted_ / total * (count_ / copies_ - 1)),
            {is_rough, is_rough}};
  }

 private:
  void add_key(std::size_t key, double work) {
    for (std::size_t copy = 0; copy < placement_.copies; ++copy) {
      works_[placement_.listed[key * placement_.copies + copy]] += work / copies_;
    }
  }

  const KeyShares& placement_;
  double copies_;
  double count_;
  std::vector<double> works_;
  double unlisted_ = 0;  // the work for the most popular key that is not listed
  // The work, weighted with the relative error that few, popular or unknown keys may cause.
  double doubt_ = 0;
};

}  // namespace

Frequency busiest_member(const Traffic& traffic,
                         const KeyFlows& flows,
                         const ForecastLoad& all,
                         const std::optional<RegionOfCopies>& only) {
  const ScenarioPlan::Part& part = *all.part;
  const KeyHolders holders = key_holders(traffic, part, only);
  if (holders.members.size() < 2) {
    return {1};
  }
  const std::shared_ptr<const KeyShares> placement = part.plan.profile.key_shares(holders);
  MemberWork members(*placement);
  for (const Traffic::Operation& operation : traffic.operations_of(part)) {
    const double each = work_on(all, operation);
    if (each <= 0 || operation.requests <= 0) {
      continue;
    }
    const double even = operation.profile->shard_key == Profile::ShardKey::kKey
                            ? requests_to_all_shards(traffic, operation)
                            : operation.requests;
    members.add_evenly(even * each);
    members.add_by_keys(std::max(operation.requests - even, 0.0) * each,
                        traffic.key_space().bands(),
                        flows.keys(operation));
  }
  // Other members than the last ones may have left, callers prefer the copies in their region, and
  // shared machines decide the zones.
  const bool is_rough = traffic.instances(part).times !=
                            static_cast<double>(part.plan.profile.servers.front().instances) ||
                        (part.spread.size() > 1 && !only) ||
                        (!part.machines.empty() && placement->copies > 1);
  Frequency busiest = members.busiest();
  busiest.bound |= {is_rough, is_rough};
  return busiest;
}

double largest_key_share(const Traffic& traffic, const ScenarioPlan::Part& part) {
  const KeyHolders holders =
      part.plan.profile.key_shares ? key_holders(traffic, part, std::nullopt) : KeyHolders{};
  if (holders.members.size() < 2) {
    return 1;
  }
  const std::shared_ptr<const KeyShares> placement = part.plan.profile.key_shares(holders);
  return std::ranges::max(placement->shares) * static_cast<double>(placement->shares.size());
}

}  // namespace napkin
