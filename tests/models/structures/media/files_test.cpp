#include <set>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

using testing::ElementsAre;
using testing::SizeIs;

/// The value of a request that passes on a reply.
Content value_of(const Reply& reply) {
  return Content::of(Arguments{.value = PassedReply{.list = reply.content.as<Items>().list.value(),
                                                    .version = reply.version}});
}

Content file_of(List blocks, std::uint64_t version = 0) {
  return Content::of(
      Arguments{.value = PassedReply{.list = std::move(blocks), .version = version}});
}

TEST(Files, ExistFromTheStart) {
  Tried files("files", "{rows: 10, blocks: 3}");
  EXPECT_EQ(files.call("read", {.key = 10}).status, Status::kNotFound);
  EXPECT_EQ(files.list("read", {.key = 9}), files.list("read", {.key = 9}));
  std::size_t blocks = 0;
  for (std::uint64_t file = 0; file < 10; ++file) {
    blocks += files.list("read", {.key = file}).size();
  }
  EXPECT_THAT(blocks, testing::AllOf(testing::Ge(20), testing::Le(40)));
}

TEST(Files, HaveBlocksOfTheirOwnWithNumbersBelowALimit) {
  Tried files("files", "{rows: 10, blocks: 3}");
  std::set<std::uint64_t> all;
  std::size_t count = 0;
  for (std::uint64_t file = 0; file < 10; ++file) {
    const List blocks = files.list("read", {.key = file});
    all.insert(blocks.begin(), blocks.end());
    count += blocks.size();
  }
  EXPECT_EQ(all.size(), count);
  EXPECT_LT(*all.rbegin(), 2 * 10 * 3);
}

TEST(Files, RefuseAChangeOfAnOldVersion) {
  Tried files("files", "{rows: 10}");
  const Reply first = files.call("read", {.key = 1});
  EXPECT_TRUE(files.call("commit", {.key = 1, .content = value_of(first)}).ok());
  const Reply late = files.call("commit", {.key = 1, .content = value_of(first)});
  EXPECT_EQ(late.status, Status::kConflict);
  EXPECT_EQ(late.version, 1);
  EXPECT_TRUE(
      files.call("commit", {.key = 1, .content = value_of(files.call("read", {.key = 1}))}).ok());
}

TEST(Files, HaveAtLeastOneBlock) {
  Tried files("files", "{rows: 10}");
  EXPECT_EQ(files.call("commit", {.key = 10, .content = file_of({})}).status, Status::kConflict);
  Tried folder("folder");
  EXPECT_EQ(folder.call("keep", {.key = 10, .content = file_of({})}).status, Status::kConflict);
  EXPECT_EQ(folder.call("edit", {.key = 10}).status, Status::kNotFound);
}

TEST(Folder, KeepsChangesThatAreNotSavedOnTopOfANewVersion) {
  Tried folder("folder");
  EXPECT_EQ(folder.call("edit", {.key = 1}).status, Status::kNotFound);
  folder.call("keep", {.key = 1, .content = file_of({10, 20, 30})});
  folder.call("edit", {.key = 1, .random = 301});  // changes block 301 % 3
  EXPECT_THAT(folder.list("read", {.key = 1}), ElementsAre(10, 301, 30));
  EXPECT_THAT(missing_keys(folder.call("read", {.key = 1})), ElementsAre(301));

  EXPECT_EQ(folder.call("keep", {.key = 1, .content = file_of({11, 20, 30}, 1)}).value, 1);
  EXPECT_THAT(folder.list("read", {.key = 1}), ElementsAre(11, 301, 30));
  EXPECT_EQ(folder.call("keep", {.key = 1, .content = file_of({11, 301, 30}, 2)}).value, 0);
  EXPECT_THAT(missing_keys(folder.call("read", {.key = 1})), SizeIs(0));
}

TEST(Folder, IgnoresAnOlderVersionThatArrivesLate) {
  Tried folder("folder");
  folder.call("keep", {.key = 1, .content = file_of({11}, 2)});
  folder.call("keep", {.key = 1, .content = file_of({10}, 1)});
  EXPECT_THAT(folder.list("read", {.key = 1}), ElementsAre(11));
}

TEST(Folder, NamesTheBlocksToFetch) {
  Tried folder("folder");
  folder.call("keep", {.key = 1, .content = file_of({10, 20, 30})});
  EXPECT_THAT(folder.list("missing", {.key = 1, .content = file_of({10, 21, 30, 40})}),
              ElementsAre(21, 40));
  EXPECT_THAT(folder.list("missing", {.key = 2, .content = file_of({10})}), ElementsAre(10));
  folder.call("edit", {.key = 1, .random = 301});  // others may learn of a change before its reply
  EXPECT_THAT(folder.list("missing", {.key = 1, .content = file_of({10, 301, 30}, 1)}), SizeIs(0));
}

}  // namespace
}  // namespace napkin::structures
