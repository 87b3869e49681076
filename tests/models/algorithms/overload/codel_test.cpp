#include "models/algorithms/overload/codel.h"

#include <cmath>
#include <cstdint>
#include <deque>
#include <optional>
#include <random>
#include <stdexcept>
#include <vector>

#include <gtest/gtest.h>

namespace napkin::algorithms {
namespace {

/// The pseudo-code of RFC 8289, section 5, unchanged.
class ReferenceQueue {
 public:
  std::deque<Time> queue;
  int drops = 0;

  std::optional<Time> dequeue(Time now) {
    Taken r = do_dequeue(now);
    if (dropping_) {
      if (!r.ok_to_drop) {
        dropping_ = false;
      }
      while (now >= drop_next_ && dropping_) {
        ++drops;
        ++count_;
        r = do_dequeue(now);
        if (!r.ok_to_drop) {
          dropping_ = false;
        } else {
          drop_next_ = control_law(drop_next_, count_);
        }
      }
    } else if (r.ok_to_drop) {
      ++drops;
      r = do_dequeue(now);
      dropping_ = true;
      const std::uint32_t delta = count_ - lastcount_;
      count_ = 1;
      if (delta > 1 && now - drop_next_ < 16 * kInterval) {
        count_ = delta;
      }
      drop_next_ = control_law(now, count_);
      lastcount_ = count_;
    }
    return r.packet;
  }

 private:
  static constexpr Duration kTarget = 5ms;
  static constexpr Duration kInterval = 100ms;

  struct Taken {
    std::optional<Time> packet;
    bool ok_to_drop = false;
  };

  Taken do_dequeue(Time now) {
    Taken r;
    if (queue.empty()) {
      first_above_time_.reset();
      return r;
    }
    r.packet = queue.front();
    queue.pop_front();
    if (now - *r.packet < kTarget || queue.empty()) {
      first_above_time_.reset();
    } else if (!first_above_time_) {
      first_above_time_ = now + kInterval;
    } else if (now >= *first_above_time_) {
      r.ok_to_drop = true;
    }
    return r;
  }

  static Time control_law(Time t, std::uint32_t count) {
    return t + Duration(static_cast<Duration::rep>(
                   static_cast<double>(Duration(kInterval).count()) / std::sqrt(count)));
  }

  std::optional<Time> first_above_time_;
  Time drop_next_{0};
  std::uint32_t count_ = 0;
  std::uint32_t lastcount_ = 0;
  bool dropping_ = false;
};

TEST(CoDel, DropsWhatThePseudoCodeOfTheRfcDrops) {
  std::mt19937_64 random(2);
  CoDel codel;
  std::deque<Time> queue;
  ReferenceQueue reference;
  int drops = 0;
  Time now = 0s;
  for (int step = 0; step < 300'000; ++step) {
    now += Duration(random() % 2'000'000);
    // Loads between 0.5 and 1.5, changing every 1000 steps.
    const std::uint64_t load = 50 + 25 * (static_cast<std::uint64_t>(step) / 1'000 * 7 % 5);
    for (std::uint64_t arrivals = random() % 200 < load ? 2 : 0; arrivals > 0; --arrivals) {
      queue.push_back(now);
      reference.queue.push_back(now);
    }
    std::optional<Time> served;
    while (!served && !queue.empty()) {
      const Time arrived = queue.front();
      queue.pop_front();
      if (codel.should_drop(now - arrived, queue.size(), now)) {
        ++drops;
      } else {
        served = arrived;
      }
    }
    ASSERT_EQ(served, reference.dequeue(now)) << "step " << step;
    ASSERT_EQ(drops, reference.drops) << "step " << step;
  }
  EXPECT_GT(drops, 1'000);
}

TEST(CoDel, AcceptsABurst) {
  CoDel codel;
  for (Time now = 0s; now < 99ms; now += 1ms) {
    EXPECT_FALSE(codel.should_drop(50ms, 10, now));
  }
  EXPECT_FALSE(codel.should_drop(4ms, 10, 99ms)) << "the queue has drained";
  EXPECT_FALSE(codel.should_drop(50ms, 10, 150ms));
}

TEST(CoDel, KeepsTheLastPieceAndChecksItsOptions) {
  CoDel codel;
  EXPECT_FALSE(codel.should_drop(1s, 1, 0s));
  EXPECT_FALSE(codel.should_drop(1s, 0, 1s));
  EXPECT_THROW(CoDel({.target = 0ms}), std::invalid_argument);
  EXPECT_THROW(CoDel({.target = 200ms}), std::invalid_argument);
}

}  // namespace
}  // namespace napkin::algorithms
