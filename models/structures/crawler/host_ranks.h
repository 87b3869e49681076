#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint32_t, uint64_t
#include <vector>   // vector

namespace napkin::structures {

/// The order of the hosts of the generated web by their PageRank, which is their importance for a
/// crawler. The links of a host are those of its first page.
///
/// In a web with more than a million hosts, neighbouring hosts have the same rank.
class HostRanks {
 public:
  /// Requires: hosts >= 1. Takes half a second for a million hosts.
  explicit HostRanks(std::uint64_t hosts);

  /// The share of all hosts that are more important, from 0 to below 1. Unknown hosts are the last.
  [[nodiscard]] double place_of(std::uint64_t host) const;

 private:
  std::uint64_t hosts_;
  std::vector<std::uint32_t> places_;  // by host, or by group of hosts
};

}  // namespace napkin::structures
