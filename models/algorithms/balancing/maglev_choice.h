#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint32_t
#include <memory>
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
  using Weights = std::vector<std::uint32_t>;  ///< by server; 0: not eligible
  using Table = std::shared_ptr<const std::vector<std::uint32_t>>;

  /// Null if all weights are 0.
  [[nodiscard]] static Table make_table(const Weights& weights, std::uint32_t size);

  struct Options {
    std::uint32_t table_size = 65'537;  ///< a prime, at least 100 times the number of servers
    /// Changes of the servers are collected for this time, and then cause one new table. Meanwhile,
    /// the calls of a missing server go to the owners of the following entries.
    Duration merge_for{0};
    /// Lets balancers with equal servers share a table.
    Table (*tables)(const Weights& weights, std::uint32_t size) = make_table;
  };

  explicit MaglevChoice(const Options& options) : options_(options) {}

  [[nodiscard]] std::optional<std::size_t> pick(std::span<Backend> backends,
                                                const Call& call) override;

 private:
  [[nodiscard]] bool may_wait(std::span<const Backend> backends, Time now);

  Options options_;
  Weights weights_;  // of the table
  Table table_;
  std::optional<Time> outdated_since_;
};

}  // namespace napkin::algorithms
