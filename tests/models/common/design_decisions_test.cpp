#include "sim/schema/design_decisions.h"

#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/base/ranges.h"
#include "sim/component/component_kind.h"

namespace napkin {
namespace {

TEST(DesignDecisions, NameKeysAndValuesOfTheirKinds) {
  for (const ComponentKind* const kind : ComponentKinds::all()) {
    const std::vector<DesignDecision> decisions = decisions_about(kind->name, kind->keys());
    EXPECT_EQ(decisions.empty(), kind->name == "checker") << kind->name;
    EXPECT_LE(decisions.size(), 4) << kind->name;
    for (const DesignDecision& decision : decisions) {
      const KeyInfo* const key = kind->keys().find(decision.key);
      ASSERT_NE(key, nullptr) << kind->name << " " << decision.key;
      for (const auto& [value, words] : decision.answers) {
        EXPECT_THAT(key->value.choices, testing::Contains(std::string(value))) << kind->name;
        EXPECT_NE(words, "");
      }
    }
  }
}

TEST(DesignDecisions, AStructureHasThoseOfItsServers) {
  EXPECT_THAT(collected(decisions_about("feeds", ComponentKinds::find("feeds")->keys()),
                        &DesignDecision::key),
              testing::ElementsAre("shards", "replicas", "replication"));
}

}  // namespace
}  // namespace napkin
