#include "models/common/replication/acknowledged_writes.h"

#include <algorithm>
#include <numeric>

namespace napkin::components {

void AcknowledgedWrites::add(Position position, Time now) {
  const Position before{position.records - 1};
  last_ = now;
  if (begin_ == end_) {
    first_ = now;
    begin_ = before;
    end_ = before;
  }
  if (position > end_) [[likely]] {
    for (std::uint64_t record = end_.records + 1; record < position.records; ++record) {
      unheard_.push_back(record);
    }
    end_ = position;
  } else if (position <= begin_) {
    std::vector<std::uint64_t> between(begin_ - position);
    std::iota(between.begin(), between.end(), position.records + 1);
    unheard_.insert(unheard_.begin(), between.begin(), between.end());
    begin_ = before;
  } else {
    const auto [from, to] = std::equal_range(unheard_.begin(), unheard_.end(), position.records);
    unheard_.erase(from, to);
  }
}

void AcknowledgedWrites::withdraw(Position position) {
  const auto place = std::ranges::lower_bound(unheard_, position.records);
  if (place == unheard_.end() || *place != position.records) {
    unheard_.insert(place, position.records);
  }
}

/// A log has the first records of a term, and may lack the later ones.
std::uint64_t AcknowledgedWrites::missing_in(const MemberLog& log) const {
  const std::uint64_t kept = log.count_of(term_, begin_, end_);
  const auto unheard = unheard_.end() - std::ranges::upper_bound(unheard_, begin_.records + kept);
  return end_ - begin_ - kept - static_cast<std::uint64_t>(unheard);
}

std::uint64_t AcknowledgedWrites::undone_in(const MemberLog& log) const {
  std::uint64_t count = 0;
  for (const auto& [first, last] : log.undone) {
    const Position from = std::clamp(first, begin_, end_);
    const Position to = std::clamp(last, from, end_);
    count += to - from -
             static_cast<std::uint64_t>(std::ranges::upper_bound(unheard_, to.records) -
                                        std::ranges::upper_bound(unheard_, from.records));
  }
  return count;
}

}  // namespace napkin::components
