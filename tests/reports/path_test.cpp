#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/answer.h"
#include "reports/text/table.h"

namespace napkin::reports {
namespace {

ComponentResult part(const std::string& name,
                     const std::vector<std::string>& callees,
                     const std::string& common = "") {
  ComponentResult component{.name = name, .common_name = common};
  for (const std::string& callee : callees) {
    component.calls.emplace(callee, "get");
  }
  return component;
}

TEST(Path, DrawsOnlyArrowsThatAreCalls) {
  RunResult result;
  result.components = {part("users", {"web", "cdn"}),
                       part("web", {"rows"}),
                       part("cdn", {"files"}),
                       part("rows", {}),
                       part("files", {}),
                       part("admin", {"rows"}),
                       part("idle", {})};
  EXPECT_EQ(path_of(result),
            "users → web, cdn; web → rows; cdn → files; admin → rows; on no request's path: idle");
}

TEST(Path, JoinsCallersWithTheSameCalleesAndFoldsRegions) {
  RunResult result;
  result.components = {part("a", {"web.east"}),
                       part("b", {"web.west"}),
                       part("web.east", {"rows"}, "web"),
                       part("web.west", {"rows"}, "web"),
                       part("rows", {"a"})};
  EXPECT_THAT(path_of(result), testing::HasSubstr("b → web×2 → rows → a"));
  result.components.back().calls.clear();
  EXPECT_EQ(path_of(result), "a, b → web×2 → rows");
}

TEST(Table, KeepsNamesDistinct) {
  Table table({{"", Table::Align::kLeft, 9}, {"", Table::Align::kRight}});
  table.add_row({{"site.east.front"}, {"12345"}});
  table.add_row({{"site.west.front"}, {"67890"}});
  EXPECT_EQ(table.render({.width = 16}),
            "site.east.front\n           12345\nsite.west.front\n           67890\n");
}

}  // namespace
}  // namespace napkin::reports
