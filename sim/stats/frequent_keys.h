#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace napkin {

/// The keys that occur most often in a stream, by the algorithm of Misra and Gries. A count is too
/// low by at most a ninth of the stream.
class FrequentKeys {
 public:
  struct Count {
    std::uint64_t key = 0;
    std::int64_t times = 0;
  };

  void add(std::uint64_t key) {
    ++total_;
    if (const auto same = std::ranges::find(counts_, key, &Count::key); same != counts_.end()) {
      ++same->times;
    } else if (counts_.size() < kKept) {
      counts_.push_back({key, 1});
    } else {
      for (Count& count : counts_) {
        --count.times;
      }
      std::erase_if(counts_, [](const Count& count) { return count.times == 0; });
    }
  }

  [[nodiscard]] const std::vector<Count>& counts() const { return counts_; }

  [[nodiscard]] std::int64_t total() const { return total_; }

 private:
  static constexpr std::size_t kKept = 8;

  std::vector<Count> counts_;
  std::int64_t total_ = 0;
};

}  // namespace napkin
