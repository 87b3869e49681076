#include <string>

#include "models/algorithms/storage/btree_cost.h"
#include "models/algorithms/storage/compaction.h"
#include "models/algorithms/storage/ordered_key.h"
#include "tests/models/algorithms/refusal.h"

namespace napkin::algorithms {
namespace {

TEST(Storage, RefusesWhatCannotWork) {
  expect_refusals({
      {"b-tree: page_bytes", [] { BTreeCost({.page_bytes = 100}, 1); }},
      {"b-tree: a page", [] { BTreeCost({.row_bytes = 16'000}, 1); }},
      {"b-tree: page_bytes", [] { BTreeCost({.row_bytes = 0}, 1); }},
      {"b-tree: fill_ratio", [] { BTreeCost({.fill_ratio = 0.0}, 1); }},
      {"b-tree: changes_per_checkpoint", [] { BTreeCost({.changes_per_checkpoint = 0}, 1); }},
      {"levelled compaction: levels", [] { LeveledCompaction({.levels = 1}); }},
      {"levelled compaction: level_0_tables_max",
       [] { LeveledCompaction({.level_0_tables_max = 0}); }},
      {"levelled compaction: growth", [] { LeveledCompaction({.growth = 0}); }},
      {"tiered compaction: tables_min", [] { TieredCompaction({.tables_min = 1}); }},
      {"tiered compaction: tables_max",
       [] { TieredCompaction({.tables_min = 8, .tables_max = 7}); }},
      {"tiered compaction: similar_min", [] { TieredCompaction({.similar_min = 0.0}); }},
      {"tiered compaction: similar_min must be in (0, 1] and similar_max",
       [] { TieredCompaction({.similar_max = 0.9}); }},
      {"ordered key: ends before the part that was asked for",
       [] { OrderedKeyReader("1234567").number(); }},
      {"ordered key: ends before the part that was asked for",
       [] { OrderedKeyReader("no end").text(); }},
      {"ordered key: a zero byte", [] { OrderedKeyReader(std::string("\0\x02", 2)).text(); }},
  });
}

}  // namespace
}  // namespace napkin::algorithms
