#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace napkin::algorithms {

/// The Bloom filter of an SSTable, stored as bytes in its file. It detects most absent keys without
/// reading the table.
///
/// With b bits per key the false positive rate is about 0.6185^b: 0.8 % for ten bits. The probes
/// come from one 64-bit hash by double hashing. Layout as in LevelDB (util/bloom.cc): the bits,
/// then a byte with the number of probes. O(probes) per look-up. Source: Kirsch and Mitzenmacher,
/// "Less hashing, same performance", ESA 2006.
///
///     const std::string filter = build_bloom_block(keys, 10);
///     if (!bloom_block_may_contain(filter, key)) return absent;
[[nodiscard]] std::string build_bloom_block(std::span<const std::string> keys,
                                            std::size_t bits_per_key);

/// Returns false only if the key is not in the filter. An empty filter always returns true.
[[nodiscard]] bool bloom_block_may_contain(std::string_view filter, std::string_view key);

}  // namespace napkin::algorithms
