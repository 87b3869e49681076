#pragma once

#include <cstdint>      // uint64_t
#include <string>       // string
#include <string_view>  // string_view

namespace napkin::structures {

/// Generated search queries, which need no memory. Query 1 is the most popular one, then query 2.
/// Each has four words of five letters, such as "tomas belon kinar sadet". There are 4,096 words.
/// As many begin with each letter as in English texts.
///
/// The beginning of a query is a number, too. Its bits are the numbers of the words, in
/// alphabetical order, and then the count of letters:
///
///     12 bits | 12 bits | 12 bits | 12 bits | 5 bits
///
/// An incomplete word has the lowest number of all words with these letters. So the same letters
/// always give the same number, and alphabetical order is numerical order.
constexpr unsigned kQueryLetters = 20;

/// The number of the first `letters` letters of a query, without spaces; at most all of them.
[[nodiscard]] std::uint64_t query_prefix(std::uint64_t query, std::uint64_t letters);

/// The letters that such a number stands for, without spaces.
[[nodiscard]] std::string letters_of(std::uint64_t prefix);

/// The number for the letters of a whole query. Requires: they come from `letters_of`.
[[nodiscard]] std::uint64_t query_with(std::string_view letters);

/// The number of a whole query that begins with `prefix`, the first one in alphabetical order.
[[nodiscard]] constexpr std::uint64_t whole_query(std::uint64_t prefix) {
  constexpr std::uint64_t kLengths = 32;
  return prefix - prefix % kLengths + kQueryLetters;
}

/// The first whole query, in alphabetical order, that may begin with `prefix`, and the first after
/// all of these.
struct QueryRange {
  std::uint64_t begin = 0;
  std::uint64_t end = 0;
};

[[nodiscard]] QueryRange queries_with(std::uint64_t prefix);

/// The first letter: 0 for a, 25 for z.
[[nodiscard]] unsigned first_letter_of(std::uint64_t prefix);

}  // namespace napkin::structures
