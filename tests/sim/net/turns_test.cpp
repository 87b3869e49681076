#include "sim/net/turns.h"

#include <atomic>
#include <string>
#include <thread>

#include <gtest/gtest.h>

namespace napkin {
namespace {

TEST(Turns, NotesFollowTheOrderOfTheRegions) {
  Turns turns(3);
  SharedRecord record;
  record.share_from(0);
  std::string text;
  SharedRecord::Later<std::size_t> length;
  turns.run(2, [&] {
    length = record.ask([&] { return text.size(); });
    record.note([&] { text += "c"; });
  });
  turns.run(1, [&] { record.note([&] { text += "b"; }); });
  turns.run(0, [&] { record.note([&] { text += "a"; }); });
  EXPECT_EQ(text, "a");
  turns.end_window();
  EXPECT_EQ(text, "abc");
  EXPECT_EQ(length.get(), 2U);
}

TEST(Turns, ARegionThatTakesItsTurnSeesAllEarlierChanges) {
  Turns turns(2);
  SharedRecord record;
  record.share_from(0);
  std::string text;
  for (int window = 0; window < 2; ++window) {
    std::atomic<int> is_ahead = 0;
    std::thread later([&] {
      turns.run(1, [&] {
        record.note([&] { text += "b"; });
        is_ahead = 1;
        is_ahead.notify_one();
        Turns::take();
        text += "c";
      });
    });
    is_ahead.wait(0);
    turns.run(0, [&] { text += "a"; });
    later.join();
    turns.end_window();
  }
  EXPECT_EQ(text, "abcabc");
}

}  // namespace
}  // namespace napkin
