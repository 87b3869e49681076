#include "sim/schema/value_range.h"

#include <memory>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/scenario/scenario_tree.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {
namespace {

struct LoadedRanges {
  ScenarioTree tree;
  std::string messages;
};

LoadedRanges load_ranges(std::string text, const std::vector<Setting>& settings = {}) {
  Diagnostics diagnostics;
  LoadedRanges loaded;
  loaded.tree = load_scenario(
      std::make_shared<Source>(Source{"a.yaml", std::move(text)}), settings, diagnostics);
  loaded.messages = render(diagnostics);
  return loaded;
}

TEST(ValueRange, HasItsMiddleInTheScenario) {
  const LoadedRanges loaded = load_ranges(
      "params: {cost: 2ms to 5ms}\n"
      "components: {web: {replicas: 2 to 5, on: {page: [{work: '{cost}'}, {work: 1ms to "
      "2ms}]}}}\n");
  EXPECT_EQ(loaded.messages, "");
  EXPECT_EQ(yaml_text(loaded.tree.root.at("components")),
            "{web: {replicas: 4, on: {page: [{work: 3.5ms}, {work: 1.5ms}]}}}");
  ASSERT_EQ(loaded.tree.ranges.size(), 3U);
  EXPECT_EQ(loaded.tree.ranges[0].path, "params.cost");
  EXPECT_EQ(loaded.tree.ranges[2].path, "components.web.on.page[1].work");
  EXPECT_EQ(loaded.tree.ranges[2].highest.value, 2e6);
}

TEST(ValueRange, IsReplacedByASettingOfItsPath) {
  const LoadedRanges loaded = load_ranges("components: {web: {on: {page: [{work: 1ms to 2ms}]}}}\n",
                                          {{"components.web.on.page[0].work", "1ms"}});
  EXPECT_EQ(yaml_text(loaded.tree.root.at("components")), "{web: {on: {page: [{work: 1ms}]}}}");
  EXPECT_TRUE(loaded.tree.ranges.empty());
}

TEST(ValueRange, NeedsEndsThatFitTogether) {
  EXPECT_THAT(load_ranges("params: {cost: 5ms to 2ms}\n").messages,
              testing::HasSubstr("a.yaml:1:16: error: expected a range from a lower to a higher"));
  EXPECT_THAT(load_ranges("params: {cost: 2 to 5ms}\n").messages,
              testing::HasSubstr("for example, write"));
}

TEST(ValueRange, IsNoOrdinaryText) {
  const LoadedRanges loaded = load_ranges("about: 2 to 5\nparams: {name: from A to B}\n");
  EXPECT_EQ(loaded.messages, "");
  EXPECT_TRUE(loaded.tree.ranges.empty());
}

}  // namespace
}  // namespace napkin
