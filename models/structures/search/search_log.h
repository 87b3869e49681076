#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint64_t
#include <map>      // map
#include <vector>   // vector

#include "models/algorithms/text/suggestion_trie.h"
#include "models/structures/list.h"
#include "models/structures/search/search_queries.h"
#include "sim/random/law.h"
#include "sim/schema/declaration.h"

namespace napkin::structures {

/// The number of searches for each query, and the suggestions that follow from them. Queries and
/// their beginnings are the numbers of search_queries.h.
class SearchLog {
 public:
  struct Options {
    Law popularity;              ///< of the queries in the log; returns their ranks
    std::uint64_t searches = 0;  ///< random ones that the log has at the start, always the same
    std::size_t length = 5;      ///< suggestions for each beginning
  };

  using Counts = std::map<std::uint64_t, std::uint64_t>;

  explicit SearchLog(const Options& options);

  /// Adds later searches, by query.
  void add(const Counts& counts);

  /// The most frequent queries that begin with `prefix`, from the trie.
  [[nodiscard]] List suggest(std::uint64_t prefix) const;

  /// The same without the trie. O(number of queries that begin with `prefix`).
  [[nodiscard]] List suggest_by_count(std::uint64_t prefix) const;

  /// Searches that begin with each letter, from a to z.
  [[nodiscard]] std::vector<std::uint64_t> searches_by_letter() const;

 private:
  struct Query {
    std::uint64_t number = 0;
    std::uint64_t searches = 0;
  };

  [[nodiscard]] static bool is_better(const Query& one, const Query& other);

  std::size_t length_;
  std::vector<Query> queries_;  // in alphabetical order
  algorithms::SuggestionTrie trie_;
};

void declare(Declaration<SearchLog::Options>& keys);

}  // namespace napkin::structures
