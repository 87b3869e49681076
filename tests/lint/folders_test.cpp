#include "tests/lint/folders.h"

#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/lint/rules.h"

namespace napkin::lint {
namespace {

using testing::IsEmpty;
using testing::SizeIs;

TEST(Folders, IncludeEachOtherInOneDirection) {
  EXPECT_FALSE(judge_direction("sim/run/a.cpp", "sim/timeline/verbs/b.h"));
  EXPECT_TRUE(judge_direction("sim/timeline/verbs/b.cpp", "sim/run/a.h"));
  EXPECT_FALSE(judge_direction("reports/html/a.cpp", "reports/b.h"));
  EXPECT_TRUE(judge_direction("reports/b.cpp", "reports/html/a.h"));
  EXPECT_TRUE(judge_direction("reports/text/a.cpp", "reports/b.h"));
}

TEST(Folders, GetAWarningForMoreThan35Files) {
  std::vector<SourceFile> files{{"sim/a/below/file.h", ""}};
  for (int number = 0; number < 35; ++number) {
    files.emplace_back("sim/a/" + std::to_string(number) + ".h", "");
  }
  EXPECT_THAT(check_folder_sizes(files), IsEmpty());
  files.emplace_back("sim/a/more.cpp", "");
  EXPECT_THAT(check_folder_sizes(files),
              testing::ElementsAre(testing::Field(&Violation::is_warning, true)));
}

TEST(KindNames, AreNotComparedOutsideOfTheKinds) {
  const auto found = [](const std::string& path, const std::string& text) {
    return check_kind_names({{"models/components/sql.h", "kKind = \"sql\";\n"}, {path, text}});
  };
  EXPECT_THAT(found("sim/run/a.cpp", "if (part.kind == \"sql\") {\n"), SizeIs(1));
  EXPECT_THAT(found("reports/a.cpp", "return \"sql\" != kind();\n"), SizeIs(1));
  EXPECT_THAT(found("sim/run/a.cpp", "kind == other;  // \"sql\"\n"), IsEmpty());
  EXPECT_THAT(found("models/components/sql.cpp", "if (kind == \"sql\") {\n"), IsEmpty());
}

}  // namespace
}  // namespace napkin::lint
