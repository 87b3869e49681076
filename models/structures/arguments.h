#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // int64_t, uint64_t
#include <optional>  // optional
#include <string>    // string
#include <vector>    // vector

#include "models/structures/list.h"
#include "models/structures/movable.h"

namespace napkin::structures {

/// One of several changes that happen together or not at all.
struct Change {
  std::uint64_t key = 0;
  std::int64_t add = 0;
  std::optional<std::uint64_t> value{};       ///< the new value; then `add` is 0
  std::optional<std::int64_t> at_least{};     ///< lowest allowed value after the change
  std::optional<std::uint64_t> if_version{};  ///< the only allowed version before the change
  std::string table{};                        ///< empty: that of the transaction
};

/// A reply that a step passes on as the value of a request, such as the blocks of a file.
struct PassedReply {
  List list;
  std::uint64_t version = 0;
  List context{};  ///< as in Items
};

/// The content of a request to a structure: everything besides its numbers.
struct Arguments {
  std::vector<Change> changes{};
  std::vector<KeyData> moved{};        ///< with kSetData
  std::optional<List> keys{};          ///< the operation applies to each of them, instead of `key`
  std::optional<PassedReply> value{};  ///< if the value is more than a number
  std::size_t first = kAll;            ///< maximum length of a reply that is a list
  std::uint32_t moved_bytes =
      0;  ///< with kSetData: also those of unchanged rows, which `moved` lacks

  static constexpr std::size_t kAll = ~std::size_t{0};
};

}  // namespace napkin::structures
