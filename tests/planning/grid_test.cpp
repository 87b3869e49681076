#include "planning/grid.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace napkin {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

Grid read(const std::vector<std::string>& texts) {
  Diagnostics diagnostics;
  Grid grid = Grid::read(texts, diagnostics);
  EXPECT_TRUE(diagnostics.empty()) << render(diagnostics);
  return grid;
}

std::string mistake_in(const std::vector<std::string>& texts) {
  Diagnostics diagnostics;
  static_cast<void>(Grid::read(texts, diagnostics));
  return render(diagnostics);
}

TEST(Grid, CombinesAllValuesAndChangesTheLastAxisFastest) {
  const Grid grid = read({"web.replicas=2..4", "rows.cores=2,8"});
  ASSERT_EQ(grid.size(), 6U);
  EXPECT_THAT(grid.values(0), ElementsAre("2", "2"));
  EXPECT_THAT(grid.values(1), ElementsAre("2", "8"));
  EXPECT_THAT(grid.settings(5), ElementsAre("web.replicas=4", "rows.cores=8"));
}

TEST(Grid, KeepsCommasWithinAValue) {
  const Grid grid = read({"web.work={p50: 1ms, p99: 9ms},2ms", "name=\"a, b\",c"});
  EXPECT_THAT(grid.axes()[0].values, ElementsAre("{p50: 1ms, p99: 9ms}", "2ms"));
  EXPECT_THAT(grid.axes()[1].values, ElementsAre("\"a, b\"", "c"));
}

TEST(Grid, OfNoAxesHasOnePoint) {
  EXPECT_EQ(Grid().size(), 1U);
  EXPECT_THAT(Grid().values(0), ElementsAre());
}

TEST(Grid, ComparesPointsOnlyByValuesWithAnOrder) {
  EXPECT_TRUE(is_at_most({"2", "900us", "lru"}, {"10", "1ms", "lru"}));
  EXPECT_FALSE(is_at_most({"2", "4"}, {"3", "2"}));
  EXPECT_FALSE(is_at_most({"lfu"}, {"lru"}));
  EXPECT_FALSE(is_at_most({"1"}, {"1ms"}));
}

TEST(Grid, ReportsMistakes) {
  EXPECT_THAT(mistake_in({"web.replicas"}), HasSubstr("for example, write web.replicas=2..4"));
  EXPECT_THAT(mistake_in({"a=4..2"}), HasSubstr("ends before it begins"));
  EXPECT_THAT(mistake_in({"a=1ms..2ms"}), HasSubstr("not a range"));
  EXPECT_THAT(mistake_in({"a=1,,2"}), HasSubstr("empty value"));
  EXPECT_THAT(mistake_in({"a=1,2", "a=3"}), HasSubstr("varies twice"));
  EXPECT_THAT(mistake_in({"a=1..2000", "b=1..2000"}), HasSubstr("more than 1000000 points"));
}

}  // namespace
}  // namespace napkin
