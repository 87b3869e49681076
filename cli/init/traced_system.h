#pragma once

#include <cstdint>     // int64_t
#include <filesystem>  // path
#include <map>         // map
#include <string>      // string
#include <utility>     // pair
#include <vector>      // vector

namespace napkin::cli {

/// A system derived from recorded traces: its services, the behaviour of each operation, and how
/// often users call it.
struct TracedSystem {
  using Name = std::pair<std::string, std::string>;  ///< service and operation

  struct Operation {
    std::int64_t requests = 0;
    std::vector<std::int64_t> own;  ///< of each request, without its calls, in nanoseconds; sorted
    std::vector<std::pair<Name, std::int64_t>> calls;  ///< with their number, the earliest first
    bool in_parallel = false;                          ///< the calls of most requests overlap
  };

  std::map<Name, Operation> operations;
  std::map<Name, std::int64_t> entries;  ///< requests of users
  double seconds = 0;                    ///< from the first request of a user to the last one
};

/// Reads a file of traces in the JSON encoding of the OpenTelemetry protocol: one document, or one
/// in each line, as the collector writes them. Throws FileError.
///
/// Spans within one service count as its own work. A request without a caller comes from users, and
/// so does a request whose caller is a client without a caller.
[[nodiscard]] TracedSystem read_system(const std::filesystem::path& file);

/// A scenario that behaves like the system. The names are those of the traces, with `_` for
/// characters that names cannot have.
[[nodiscard]] std::string scenario_of(const TracedSystem& system, const std::string& name);

}  // namespace napkin::cli
