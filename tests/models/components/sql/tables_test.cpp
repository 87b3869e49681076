#include "models/components/sql/tables.h"

#include <utility>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using structures::Arguments;
using structures::Change;
using structures::Command;

/// One shard with an ordinary and a sorted table.
class TablesTest : public ::testing::Test {
 protected:
  Reply call(std::size_t table, TableOperation operation, Command command) {
    command.operation = Tables::number(table, operation);
    return tables_.apply(command);
  }

  Reply read(std::uint64_t key) { return call(0, TableOperation::kRead, {.key = key}); }

  Reply write(std::uint64_t key, std::uint64_t value) {
    return call(0, TableOperation::kWrite, {.key = key, .value = value});
  }

  Reply change(std::vector<Change> changes) {
    return call(0,
                TableOperation::kTransaction,
                {.content = Content::of(Arguments{.changes = std::move(changes)})});
  }

  structures::List scan(std::uint64_t key, std::size_t first) {
    const Reply reply = call(
        1, TableOperation::kScan, {.key = key, .content = Content::of(Arguments{.first = first})});
    return reply.content.as<structures::Items>().list.value();
  }

  const TableList list_{{"users", {.rows = 100, .start = 10, .bytes = 300}},
                        {"orders", {.rows = 100, .start = 1, .sorted = true}}};
  Tables tables_{list_};
};

TEST_F(TablesTest, ReturnWhatWasWritten) {
  EXPECT_EQ(read(4).value, 10);
  EXPECT_EQ(read(4).bytes, 300);
  EXPECT_EQ(read(100).status, Status::kNotFound);
  EXPECT_EQ(write(4, 77).version, 1);
  EXPECT_EQ(read(4).value, 77);
  EXPECT_EQ(write(1'000'000, 5).version, 1);
  EXPECT_EQ(read(1'000'000).value, 5);
}

TEST_F(TablesTest, ForgetDeletedRows) {
  EXPECT_TRUE(call(0, TableOperation::kDelete, {.key = 4}).ok());
  EXPECT_EQ(read(4).status, Status::kNotFound);
  EXPECT_EQ(call(0, TableOperation::kDelete, {.key = 4}).status, Status::kNotFound);
  EXPECT_EQ(write(4, 1).version, 2);
}

TEST_F(TablesTest, ChangeAllRowsOfATransactionOrNone) {
  EXPECT_TRUE(change({{.key = 2, .add = -10}, {.key = 4, .add = 10}}).ok());
  EXPECT_EQ(read(2).value, 0);
  EXPECT_EQ(read(4).value, 20);
  const std::uint64_t before = tables_.digest();
  EXPECT_EQ(change({{.key = 4, .add = 1}, {.key = 2, .add = -1}}).status, Status::kConflict);
  EXPECT_EQ(change({{.key = 4, .add = 1}, {.key = 200, .add = 1}}).status, Status::kNotFound);
  EXPECT_EQ(change({{.key = 4, .add = -5, .at_least = 16}}).status, Status::kConflict);
  EXPECT_EQ(change({{.key = 4, .add = 1, .if_version = 0}}).status, Status::kConflict);
  EXPECT_EQ(tables_.digest(), before);
  EXPECT_TRUE(change({{.key = 4, .add = -5, .at_least = 15, .if_version = 1}}).ok());
  EXPECT_EQ(read(4).version, 2);
}

TEST_F(TablesTest, ChangeSeveralTablesTogether) {
  EXPECT_TRUE(change({{.key = 2, .add = -10}, {.key = 2, .value = 77, .table = "orders"}}).ok());
  EXPECT_EQ(read(2).value, 0);
  EXPECT_EQ(scan(2, Arguments::kAll), (structures::List{77, 1}));
  EXPECT_EQ(change({{.key = 2, .value = 78, .table = "orders"}, {.key = 2, .add = -10}}).status,
            Status::kConflict);
  EXPECT_EQ(scan(2, Arguments::kAll), (structures::List{77, 1}));
}

TEST_F(TablesTest, SeeEarlierChangesOfTheSameTransaction) {
  EXPECT_EQ(change({{.key = 2, .add = -6}, {.key = 2, .add = -6}}).status, Status::kConflict);
  EXPECT_TRUE(change({{.key = 200, .value = 3}, {.key = 200, .add = 4}}).ok());
  EXPECT_EQ(read(200).value, 7);
}

TEST_F(TablesTest, MoveEverythingThatBelongsToAKey) {
  write(4, 77);
  write(4, 78);
  call(1, TableOperation::kWrite, {.key = 4, .value = 9});
  call(0, TableOperation::kDelete, {.key = 6});
  call(1, TableOperation::kWrite, {.key = 1000, .value = 5});
  Tables moved = tables_;
  std::swap(moved, tables_);
  tables_ = Tables(list_);
  write(8, 1);  // the other shard has it no longer
  for (const std::uint64_t key : structures::List{4, 6, 8, 1000}) {
    tables_.set_data(key, moved.data_of(key));
  }
  for (const std::uint64_t key : structures::List{4, 5, 6, 8, 1000}) {
    EXPECT_EQ(tables_.digest_of(key), moved.digest_of(key)) << key;
  }
  EXPECT_NE(tables_.digest_of(4), tables_.digest_of(6));
  EXPECT_EQ(read(4).value, 78);
  EXPECT_EQ(read(4).version, 2);
  EXPECT_EQ(scan(4, Arguments::kAll), (structures::List{9, 1}));
  EXPECT_EQ(read(6).status, Status::kNotFound);
  EXPECT_EQ(read(8).value, 10);
  EXPECT_EQ(scan(1000, Arguments::kAll), structures::List{5});
  EXPECT_EQ(tables_.next_key(0), 4);
  EXPECT_EQ(tables_.next_key(7), 1000);
  EXPECT_EQ(tables_.next_key(1001), std::nullopt);
}

/// Accounts 0 and 1 are in different shards.
TEST(SqlTables, RefuseATransactionWithRowsOfAnotherShard) {
  for (const char* const replication : {"async", "raft"}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, users: 20, arrivals: {{constant: 10/s}}, calls: bank.pay}}
  bank:
    kind: service
    on: {{pay: [{{call: rows.transaction, changes: [{{key: 0, add: -1}}, {{key: 1, add: 1}}]}}]}}
  rows: {{kind: sql, shards: 2, replicas: 3, replication: {},
         fail_over_after: 100ms, tables: {{accounts: {{rows: 2, start: 5}}}}}}
run: {{duration: 5s}}
)",
                                            replication));
    EXPECT_THAT(outcome.result.warnings(), testing::Contains(testing::HasSubstr("several shards")))
        << replication;
    EXPECT_EQ(outcome.completed("pay"), 0) << replication;
    EXPECT_NEAR(static_cast<double>(outcome.failed("pay", "unavailable")), 50, 1)  // 10/s for 5 s
        << replication;
  }
}

/// A caller that took the refusal for the loss of the primary would send the next call to a
/// replica.
TEST(SqlTables, ARefusedChangeFailsNoOtherRequest) {
  for (const char* const replication : {"async", "raft"}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users:
    kind: clients
    arrivals: {{constant: 30/s}}
    requests:
      - {{call: bank.pay, share: 50%}}
      - {{call: bank.save, share: 50%}}
  bank:
    kind: service
    on:
      pay: [{{call: rows.transaction, changes: [{{key: 0, add: -1}}, {{key: 1, add: 1}}]}}]
      save:
        - {{call: rows.transaction, changes: [{{key: 0, add: 1}}]}}
  rows: {{kind: sql, shards: 2, replicas: 3, replication: {0}, fail_over_after: 100ms,
         tables: {{accounts: {{rows: 2, start: 5}}}}}}
run: {{duration: 5s}}
)",
                                            replication));
    EXPECT_EQ(outcome.completed("pay"), 0) << replication;
    EXPECT_GT(outcome.failed("pay", "unavailable"), 0) << replication;
    EXPECT_GT(outcome.completed("save"), 0) << replication;
    EXPECT_EQ(outcome.failed("save"), 0) << replication;
  }
}

TEST_F(TablesTest, ScanTheRowsOfAKeyFromTheLargestValue) {
  for (const std::uint64_t value : structures::List{7, 3, 9, 7}) {
    EXPECT_TRUE(call(1, TableOperation::kWrite, {.key = 4, .value = value}).ok());
  }
  EXPECT_EQ(scan(4, Arguments::kAll), (structures::List{9, 7, 3, 1}));
  EXPECT_EQ(scan(4, 2), (structures::List{9, 7}));
  EXPECT_TRUE(call(1, TableOperation::kDelete, {.key = 4, .value = 9}).ok());
  EXPECT_EQ(call(1, TableOperation::kRead, {.key = 4}).value, 7);
  EXPECT_EQ(scan(6, 10), structures::List{1});
  EXPECT_EQ(scan(1000, 10), structures::List{});
}

}  // namespace
}  // namespace napkin::components
