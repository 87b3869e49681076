#include "models/components/key_value/cluster/homes_table.h"

#include <algorithm>
#include <optional>

#include "models/algorithms/hash/mix.h"
#include "models/common/servers/key_shares.h"

namespace napkin::components {

HomesTable::HomesTable(const algorithms::Placement& placement, std::size_t copies)
    : copies_(std::min(copies, placement.size())) {
  const std::optional<algorithms::Segments> segments = placement.segments();
  if (segments && segments->space == 0) {  // of hashes
    for (const algorithms::Segment& segment : segments->list) {
      add(segment.first, placement, segment.first);
    }
  } else {
    for (std::uint64_t number = 0; number < (1U << kSegmentBits); ++number) {
      add(number << (64 - kSegmentBits), placement, algorithms::mix64(number));
    }
  }
  index_buckets();
}

HomesTable HomesTable::joined(std::span<const HomesTable> tables) {
  HomesTable all(0);
  for (const HomesTable& table : tables) {
    all.copies_ += table.copies_;
    all.firsts_.insert(all.firsts_.end(), table.firsts_.begin(), table.firsts_.end());
  }
  std::sort(all.firsts_.begin(), all.firsts_.end());
  all.firsts_.erase(std::unique(all.firsts_.begin(), all.firsts_.end()), all.firsts_.end());
  for (const std::uint64_t first : all.firsts_) {
    for (const HomesTable& table : tables) {
      const std::span<const algorithms::NodeId> homes = table.homes(first);
      all.homes_.insert(all.homes_.end(), homes.begin(), homes.end());
    }
  }
  all.index_buckets();
  return all;
}

KeyShares HomesTable::shares_of(const KeyPlacement& placement, std::size_t copies) {
  constexpr double kHashes = 0x1p64;
  const HomesTable table(placement.by_hash(), copies);
  const std::vector<std::uint64_t>& firsts = table.firsts_;
  ShareTally tally(placement.by_hash(), copies);
  for (std::size_t segment = 0; segment < firsts.size(); ++segment) {
    const double end =
        segment + 1 == firsts.size() ? kHashes : static_cast<double>(firsts[segment + 1]);
    tally.add(std::span(table.homes_).subspan(segment * copies, copies),
              (end - static_cast<double>(firsts[segment])) / kHashes);
  }
  for (std::uint64_t key = 0; key < KeyShares::kListedKeys; ++key) {
    tally.list(table.homes(algorithms::mix64(key)));
  }
  return tally.result();
}

void HomesTable::index_buckets() {
  const std::uint64_t width = std::uint64_t{1} << (64 - kBucketBits);
  for (std::uint64_t bucket = 0; bucket < (1U << kBucketBits); ++bucket) {
    const auto after = std::upper_bound(firsts_.begin(), firsts_.end(), bucket * width);
    segment_of_bucket_.push_back(static_cast<std::uint32_t>(after - firsts_.begin() - 1));
  }
}

void HomesTable::add(std::uint64_t first,
                     const algorithms::Placement& placement,
                     std::uint64_t hash) {
  firsts_.push_back(first);
  homes_.resize(homes_.size() + copies_);
  placement.owners(hash, std::span(homes_).last(copies_));
}

std::span<const algorithms::NodeId> HomesTable::homes(std::uint64_t hash) const {
  std::size_t segment = segment_of_bucket_[hash >> (64 - kBucketBits)];
  while (segment + 1 < firsts_.size() && firsts_[segment + 1] <= hash) {
    ++segment;
  }
  return std::span(homes_).subspan(segment * copies_, copies_);
}

std::int64_t HomesTable::together(std::span<const algorithms::NodeId> nodes) const {
  std::int64_t most = 0;
  for (std::size_t first = 0; first < homes_.size(); first += copies_) {
    const auto owners = std::span(homes_).subspan(first, copies_);
    most = std::max<std::int64_t>(most, std::ranges::count_if(owners, [&](algorithms::NodeId node) {
                                    return std::ranges::find(nodes, node) != nodes.end();
                                  }));
  }
  return most;
}

}  // namespace napkin::components
