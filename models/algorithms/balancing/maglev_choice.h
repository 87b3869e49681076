#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // uint32_t
#include <optional>  // optional
#include <span>      // span
#include <vector>    // vector

#include "models/algorithms/balancing/balancer.h"

namespace napkin::algorithms {

/// Chooses the same server for the same Call::hash, from a table in which each server has almost
/// exactly its share. When a server is added or removed, nearly all other calls keep their server.
/// So several balancers agree without talking to each other, and open connections survive.
///
/// O(n) per call; O(table size ln table size) after a change of the servers.
/// Source: Eisenbud et al., "Maglev: a fast and reliable software network load balancer", NSDI
/// 2016.
///
///     MaglevChoice balancer({});
///     const auto index = balancer.pick(backends, {.hash = xxh64(connection)});
///     if (!index) return no_healthy_upstream();
class MaglevChoice final : public Balancer {
 public:
  struct Options {
    std::uint32_t table_size = 65'537;  ///< a prime, at least 100 times the number of servers
  };

  explicit MaglevChoice(const Options& options) : options_(options) {}

  [[nodiscard]] std::optional<std::size_t> pick(std::span<Backend> backends,
                                                const Call& call) override;

 private:
  void rebuild();

  Options options_;
  std::vector<std::uint32_t> weights_;  // of the table, by server; 0: not eligible
  std::vector<std::uint32_t> table_;    // empty: no server is eligible
};

}  // namespace napkin::algorithms
