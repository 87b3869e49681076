// The arithmetic of the moves of a database: a resharding, and the copy to a replica.
#pragma once

#include <cstdint>

#include "models/components/sql/sql.h"

namespace napkin::components {

/// Requires: `profile` has the operations and the size of the data. `keys` is for shard_by: range.
void add_moves(const SqlOptions& options,
               const TableList& tables,
               std::uint64_t keys,
               Profile& profile);

}  // namespace napkin::components
