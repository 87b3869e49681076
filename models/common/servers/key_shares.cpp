#include "models/common/servers/key_shares.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <list>
#include <map>
#include <mutex>
#include <string>
#include <utility>

#include "sim/random/math.h"

namespace napkin::components {

namespace {

/// The number of separate ranges of keys that a member owns. A method without random points counts
/// as a table with 16,384 entries.
double ranges_of_member(const KeyPlacement::Options& options, double members) {
  constexpr double kPointsOfKetama = 160;
  constexpr double kEntries = 16'384;
  if (options.method == "ring") {
    return options.virtual_nodes;
  }
  return options.method == "ketama" ? kPointsOfKetama : kEntries / members;
}

bool is_quick_to_place(const KeyPlacement::Options& options, double members, double copies) {
  constexpr double kLookupsMax = 140'000;
  constexpr double kScoresOfLookup = 32;  // rendezvous hashing scores all members for each key
  const double each = options.method == "rendezvous" ? std::max(members / kScoresOfLookup, 1.0) : 1;
  return ranges_of_member(options, members) * members * copies * each <= kLookupsMax;
}

/// The expected largest of `count` sums of `ranges` random lengths, as a multiple of their mean.
/// The sums have a gamma distribution, whose cube root is nearly normal (Wilson and Hilferty,
/// 1931). The largest of many normal values follows Gumbel's distribution. Requires: count >= 2.
double expected_largest(double count, double ranges) {
  constexpr double kShift = 1.3766;  // ln(4 pi), less twice Euler's constant
  const double scale = std::sqrt(2 * math::log(count));
  const double normal = scale - (math::log(math::log(count)) + kShift) / (2 * scale);
  const double root = 1 - 1 / (9 * ranges) + normal / (3 * std::sqrt(ranges));
  return root * root * root;
}

/// With a copy in each zone, each zone is a ring of its own, and the smallest zone has the busiest
/// member. Requires: there are more members than copies.
KeyShares expected_shares(const KeyPlacement::Options& options,
                          std::span<const algorithms::Node> members,
                          std::size_t copies) {
  std::map<std::pair<std::uint32_t, std::uint32_t>, double> sizes;
  for (const algorithms::Node& member : members) {
    ++sizes[{member.zone, member.rack}];
  }
  const auto count = static_cast<double>(members.size());
  const auto zones = static_cast<double>(sizes.size());
  double sharing = count;
  for (const auto& [zone, size] : sizes) {
    sharing = copies >= sizes.size() ? std::min(sharing, zones * size) : sharing;
  }
  const double ranges =
      ranges_of_member(options, count) * std::max(static_cast<double>(copies) / zones, 1.0);
  const double largest =
      std::min(expected_largest(count, ranges) / sharing, 1 / static_cast<double>(copies));
  std::vector<double> shares(members.size(), (1 - largest) / (count - 1));
  shares.front() = largest;
  return {.copies = copies, .shares = std::move(shares), .is_exact = false};
}

/// All that the shares depend on.
struct SharesQuestion {
  std::string method;
  std::vector<std::uint64_t> numbers;
  SharesOfPlacement calculate = nullptr;

  friend bool operator==(const SharesQuestion&, const SharesQuestion&) = default;
};

}  // namespace

ShareTally::ShareTally(const algorithms::Placement& placement, std::size_t copies)
    : placement_(placement),
      result_{.copies = copies, .shares = std::vector<double>(placement.size())} {}

void ShareTally::add(std::span<const algorithms::NodeId> owners, double share) {
  for (const algorithms::NodeId owner : owners) {
    result_.shares[index_of(owner)] += share / static_cast<double>(owners.size());
  }
}

void ShareTally::list(std::span<const algorithms::NodeId> owners) {
  for (const algorithms::NodeId owner : owners) {
    result_.listed.push_back(static_cast<std::uint32_t>(index_of(owner)));
  }
}

std::size_t ShareTally::index_of(algorithms::NodeId id) const {
  return static_cast<std::size_t>(placement_.find(id) - placement_.nodes().data());
}

KeyShares shares_of_segments(const KeyPlacement& placement, std::size_t copies) {
  const algorithms::Segments segments = placement.by_hash().segments().value();
  const double space = segments.space == 0 ? 0x1p64 : static_cast<double>(segments.space);
  ShareTally tally(placement.by_hash(), copies);
  std::vector<algorithms::NodeId> owners(copies);
  for (std::size_t index = 0; index < segments.list.size(); ++index) {
    const std::uint64_t first = segments.list[index].first;
    const double end = index + 1 == segments.list.size()
                           ? space
                           : static_cast<double>(segments.list[index + 1].first);
    placement.by_hash().owners(first, owners);
    tally.add(owners, (end - static_cast<double>(first)) / space);
  }
  for (std::uint64_t key = 0; key < KeyShares::kListedKeys; ++key) {
    placement.owners(key, owners);
    tally.list(owners);
  }
  return tally.result();
}

std::shared_ptr<const KeyShares> key_shares(const KeyPlacement::Options& options,
                                            std::span<const algorithms::Node> members,
                                            std::size_t copies,
                                            SharesOfPlacement calculate) {
  constexpr std::size_t kResultsMax = 256;
  const auto count = static_cast<double>(members.size());
  if (copies >= members.size()) {  // each member has all keys
    return std::make_shared<const KeyShares>(KeyShares{
        .copies = members.size(), .shares = std::vector<double>(members.size(), 1 / count)});
  }
  if (!is_quick_to_place(options, count, static_cast<double>(copies))) {
    return std::make_shared<const KeyShares>(expected_shares(options, members, copies));
  }
  SharesQuestion question{
      options.method.name, {options.virtual_nodes, options.keys, copies}, calculate};
  for (const algorithms::Node& member : members) {
    question.numbers.insert(question.numbers.end(),
                            {algorithms::number_of(member.id), member.zone, member.rack});
  }
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  static std::list<std::pair<SharesQuestion, std::shared_ptr<const KeyShares>>> recent;
  const auto found =
      std::ranges::find_if(recent, [&question](const auto& one) { return one.first == question; });
  if (found != recent.end()) {
    recent.splice(recent.begin(), recent, found);
  } else {
    recent.emplace_front(
        std::move(question),
        std::make_shared<const KeyShares>(calculate(KeyPlacement(options, members), copies)));
    recent.resize(std::min(recent.size(), kResultsMax));
  }
  return recent.front().second;
}

}  // namespace napkin::components
