#include "models/common/replication/acknowledged_writes.h"

#include <set>

#include <gtest/gtest.h>

#include "sim/random/random.h"

namespace napkin::components {
namespace {

TEST(AcknowledgedWrites, CountsTheMissingOnesAsASetOfPositionsWould) {
  constexpr std::uint64_t kRecords = 30;
  RandomStream random(1, "test", "writes");
  for (int round = 0; round < 200; ++round) {
    AcknowledgedWrites writes(1);
    std::set<std::uint64_t> heard;
    for (int step = 0; step < 25; ++step) {
      const std::uint64_t record = 1 + random.below(kRecords);
      if (heard.insert(record).second) {
        writes.add({record}, Time{0});
      } else {
        heard.erase(record);
        writes.withdraw({record});
      }
      MemberLog log;
      log.terms.assign(1, 0);
      log.end = {random.below(kRecords + 1)};
      const auto missing = std::distance(heard.upper_bound(log.end.records), heard.end());
      ASSERT_EQ(writes.missing_in(log), static_cast<std::uint64_t>(missing)) << round;
      ASSERT_EQ(writes.empty(), heard.empty()) << round;
    }
  }
}

}  // namespace
}  // namespace napkin::components
