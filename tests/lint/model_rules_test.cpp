#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/lint/planted.h"

namespace napkin::lint {
namespace {

using testing::IsEmpty;
using testing::SizeIs;

TEST(ModelRules, RefuseYamlWhereNapkinReasonsAboutASystem) {
  for (const char* const path : {"planning/cost/a.cpp",
                                 "sim/run/a.cpp",
                                 "sim/swarm/a.h",
                                 "teaching/judge/a.cpp",
                                 "cli/commands/graph.cpp"}) {
    for (const char* const line : {"const Node retry = x;",
                                   "part.node.at(key);",
                                   "f(part->node);",
                                   "plan.root.at(key);",
                                   "plan.keys.components;"}) {
      EXPECT_THAT(planted(check_typed_model, path, line), SizeIs(1)) << path << ": " << line;
    }
  }
}

TEST(ModelRules, LeaveReadersAndOtherWordsAlone) {
  EXPECT_THAT(planted(check_typed_model, "sim/model/a.cpp", "part.node.at(key);"), IsEmpty());
  EXPECT_THAT(planted(check_typed_model, "planning/a.cpp", "target.root(); a.nodes;  // a Node"),
              IsEmpty());
}

}  // namespace
}  // namespace napkin::lint
