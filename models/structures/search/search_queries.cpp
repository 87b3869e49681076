#include "models/structures/search/search_queries.h"

#include <algorithm>
#include <array>

#include "models/algorithms/hash/keyed_permutation.h"

namespace napkin::structures {

namespace {

constexpr unsigned kWordCount = 4;
constexpr unsigned kWordLetters = kQueryLetters / kWordCount;
constexpr unsigned kWordBits = 12;
constexpr unsigned kLengthBits = 5;

using Word = std::array<char, kWordLetters>;

/// All words in alphabetical order.
class Vocabulary {
 public:
  static constexpr std::size_t kSize = std::size_t{1} << kWordBits;

  Vocabulary() {
    std::size_t number = 0;
    for (std::size_t letter = 0; letter < kBeginnings.size(); ++letter) {
      for (std::size_t place = 0; place < kBeginnings[letter]; ++place, ++number) {
        words_[number] =
            word(static_cast<char>('a' + letter), place * kEndings / kBeginnings[letter]);
      }
    }
  }

  [[nodiscard]] const Word& at(std::size_t number) const { return words_[number]; }

  /// The first word that is not before these letters in alphabetical order.
  [[nodiscard]] std::size_t first_from(std::string_view letters) const {
    const auto found = std::ranges::lower_bound(words_, letters, {}, [&](const Word& word) {
      return std::string_view(word.data(), std::min(letters.size(), word.size()));
    });
    return static_cast<std::size_t>(found - words_.begin());
  }

  /// The first word after all those that begin with these letters.
  [[nodiscard]] std::size_t first_after(std::string_view letters) const {
    const auto found = std::ranges::upper_bound(words_, letters, {}, [&](const Word& word) {
      return std::string_view(word.data(), std::min(letters.size(), word.size()));
    });
    return static_cast<std::size_t>(found - words_.begin());
  }

 private:
  /// Words that begin with a, with b, and so on, in proportion to the words of English texts.
  /// Source: "Letter frequency", Wikipedia.
  static constexpr std::array<std::uint16_t, 26> kBeginnings{
      477, 181, 214, 129, 114, 164, 67,  171, 298, 21,  35, 99, 156,
      93,  311, 176, 9,   115, 273, 652, 48,  34,  224, 2,  31, 2};
  static constexpr std::string_view kVowels = "aeiou";
  static constexpr std::string_view kConsonants = "bcdfghklmnprstvwz";
  static constexpr std::string_view kFourth = "aeilnors";
  static constexpr std::size_t kEndings = kVowels.size() * kConsonants.size() * kFourth.size();

  /// The fifth letter follows from the others.
  [[nodiscard]] static Word word(char first, std::size_t ending) {
    const bool begins_with_vowel = kVowels.find(first) != std::string_view::npos;
    const std::string_view second = begins_with_vowel ? kConsonants : kVowels;
    const std::string_view third = begins_with_vowel ? kVowels : kConsonants;
    const std::size_t rest = ending / kFourth.size();
    return {first,
            second[rest / third.size()],
            third[rest % third.size()],
            kFourth[ending % kFourth.size()],
            "dnrst"[ending % 5]};
  }

  std::array<Word, kSize> words_{};
};

const Vocabulary& vocabulary() {
  static const Vocabulary kVocabulary;
  return kVocabulary;
}

std::size_t word_of(std::uint64_t prefix, unsigned index) {
  const unsigned shift = kLengthBits + (kWordCount - 1 - index) * kWordBits;
  return (prefix >> shift) % Vocabulary::kSize;
}

std::uint64_t with_word(std::uint64_t words, std::size_t word) {
  return (words << kWordBits) | word;
}

}  // namespace

std::uint64_t query_prefix(std::uint64_t query, std::uint64_t letters) {
  constexpr std::uint64_t kQueries = std::uint64_t{1} << (kWordCount * kWordBits);
  static const algorithms::KeyedPermutation kOrder(kQueries, 0);
  const std::uint64_t length = std::min<std::uint64_t>(letters, kQueryLetters);
  const std::uint64_t whole = kOrder.place_of(query % kQueries) << kLengthBits;
  std::uint64_t words = 0;
  for (unsigned index = 0; index < kWordCount; ++index) {
    const std::uint64_t before = std::uint64_t{index} * kWordLetters;
    const std::size_t word = word_of(whole, index);
    if (length >= before + kWordLetters) {
      words = with_word(words, word);
    } else if (length <= before) {
      words = with_word(words, 0);
    } else {
      const std::string_view typed(vocabulary().at(word).data(), length - before);
      words = with_word(words, vocabulary().first_from(typed));
    }
  }
  return (words << kLengthBits) | length;
}

std::string letters_of(std::uint64_t prefix) {
  std::string letters;
  for (unsigned index = 0; index < kWordCount; ++index) {
    const Word& word = vocabulary().at(word_of(prefix, index));
    letters.append(word.data(), word.size());
  }
  letters.resize(std::min<std::uint64_t>(prefix % (1U << kLengthBits), kQueryLetters));
  return letters;
}

std::uint64_t query_with(std::string_view letters) {
  std::uint64_t words = 0;
  for (std::size_t begin = 0; begin < kQueryLetters; begin += kWordLetters) {
    words = with_word(words, vocabulary().first_from(letters.substr(begin, kWordLetters)));
  }
  return (words << kLengthBits) | kQueryLetters;
}

QueryRange queries_with(std::uint64_t prefix) {
  const std::string letters = letters_of(prefix);
  QueryRange range;
  std::uint64_t last = 0;
  for (std::size_t begin = 0; begin < kQueryLetters; begin += kWordLetters) {
    const std::string_view word =
        begin < letters.size() ? std::string_view(letters).substr(begin, kWordLetters) : "";
    range.begin = with_word(range.begin, vocabulary().first_from(word));
    last = with_word(last, vocabulary().first_after(word) - 1);
  }
  range.begin = (range.begin << kLengthBits) | kQueryLetters;
  range.end = (last << kLengthBits) | (kQueryLetters + 1);
  return range;
}

unsigned first_letter_of(std::uint64_t prefix) {
  return static_cast<unsigned>(vocabulary().at(word_of(prefix, 0)).front() - 'a');
}

}  // namespace napkin::structures
