#include "models/algorithms/sync/block_store.h"
#include "models/algorithms/sync/content_chunks.h"
#include "models/algorithms/sync/delta.h"
#include "tests/models/algorithms/refusal.h"

namespace napkin::algorithms {
namespace {

TEST(Sync, RefusesWhatCannotWork) {
  expect_refusals({
      {"BlockStore: versions_max", [] { BlockStore({.versions_max = 0}); }},
      {"ContentChunker: bytes_average", [] { ContentChunker({.bytes_average = 1'000}); }},
      {"ContentChunker: bytes_average", [] { ContentChunker({.bytes_average = 32}); }},
      {"ContentChunker: bytes_min <= bytes_average <= bytes_max",
       [] { ContentChunker({.bytes_average = 64, .bytes_min = 65}); }},
      {"ContentChunker: bytes_min <= bytes_average <= bytes_max",
       [] { ContentChunker({.bytes_average = 64, .bytes_max = 63}); }},
      {"BlockSignature: block_bytes",
       [] { BlockSignature({}, 0, [](auto bytes) { return bytes.size(); }); }},
  });
}

}  // namespace
}  // namespace napkin::algorithms
