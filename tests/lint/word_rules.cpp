#include <algorithm>
#include <string>
#include <string_view>

#include "tests/lint/rules.h"

namespace napkin::lint {
namespace {

// A word that the code of some folders must not contain, and what to write instead. A `*` matches
// the rest of an identifier.
struct WordBan {
  std::string_view word;
  std::vector<std::string_view> folders;
  std::string_view advice;
};

constexpr std::string_view kRandomAdvice =
    "use a RandomStream, so that the same seed gives the same result";
constexpr std::string_view kClockAdvice =
    "use simulated time; only cli and tests may read the wall clock";
constexpr std::string_view kMathAdvice =
    "libm results differ between machines; use sim/random/math.h or base/deterministic_math.h";
constexpr std::string_view kAssertAdvice =
    "release builds ignore assert; use NAPKIN_ASSERT or NAPKIN_CONTRACT";
constexpr std::string_view kOutputAdvice = "only cli may write to standard output; return the text";

const std::vector<WordBan>& banned_words() {
  static const std::vector<std::string_view> kModelled{"sim", "planning", "teaching", "models"};
  static const std::vector<std::string_view> kTimeless{
      "sim", "planning", "teaching", "models", "reports", "import"};
  static const std::vector<WordBan> kWords{
      {"rand(", kTimeless, kRandomAdvice},
      {"srand(", kTimeless, kRandomAdvice},
      {"random_device",
       {"sim", "planning", "teaching", "models", "reports", "import", "cli", "tests"},
       kRandomAdvice},
      {"std::*_distribution", kModelled, kRandomAdvice},
      {"std::shuffle",
       kModelled,
       "its results differ between libraries; shuffle with a RandomStream"},
      {"system_clock", kTimeless, kClockAdvice},
      {"steady_clock", kTimeless, kClockAdvice},
      {"high_resolution_clock", kTimeless, kClockAdvice},
      {"std::log(", kModelled, kMathAdvice},
      {"std::log2(", kModelled, kMathAdvice},
      {"std::log10(", kModelled, kMathAdvice},
      {"std::log1p(", kModelled, kMathAdvice},
      {"std::exp(", kModelled, kMathAdvice},
      {"std::exp2(", kModelled, kMathAdvice},
      {"std::expm1(", kModelled, kMathAdvice},
      {"std::pow(", kModelled, kMathAdvice},
      {"std::cbrt(", kModelled, kMathAdvice},
      {"std::hypot(", kModelled, kMathAdvice},
      {"std::sin(", kModelled, kMathAdvice},
      {"std::cos(", kModelled, kMathAdvice},
      {"std::tan(", kModelled, kMathAdvice},
      {"std::atan2(", kModelled, kMathAdvice},
      {"std::erf(", kModelled, kMathAdvice},
      {"std::tgamma(", kModelled, kMathAdvice},
      {"std::lgamma(", kModelled, kMathAdvice},
      {"unordered_map",
       {"sim/kernel", "sim/random"},
       "its order differs between libraries; use a sorted container"},
      {"unordered_set",
       {"sim/kernel", "sim/random"},
       "its order differs between libraries; use a sorted container"},
      {"assert(", kTimeless, kAssertAdvice},
      {"std::cout", kTimeless, kOutputAdvice},
      {"printf(", kTimeless, kOutputAdvice},
      {"puts(", kTimeless, kOutputAdvice},
  };
  return kWords;
}

// True if an identifier that ends in `tail` follows `head`, as in `std::*_distribution`.
bool contains_pattern(std::string_view code, std::string_view head, std::string_view tail) {
  for (std::size_t at = code.find(head); at != code.npos; at = code.find(head, at + 1)) {
    std::string_view name = code.substr(at + head.size());
    const auto end = std::ranges::find_if_not(name, is_word_character);
    name = name.substr(0, static_cast<std::size_t>(end - name.begin()));
    if (name.ends_with(tail)) {
      return true;
    }
  }
  return false;
}

bool contains(std::string_view code, std::string_view word) {
  const std::size_t star = word.find('*');
  if (star != std::string_view::npos) {
    return contains_pattern(code, word.substr(0, star), word.substr(star + 1));
  }
  return find_word(code, word) != std::string_view::npos;
}

bool applies(const WordBan& banned, const SourceFile& file) {
  return std::ranges::any_of(banned.folders, [&](auto folder) { return file.below(folder); });
}

void check_banned(const SourceFile& file, std::vector<Violation>& found) {
  for (const WordBan& banned : banned_words()) {
    for (std::size_t i = 0; applies(banned, file) && i < file.code().size(); ++i) {
      if (contains(file.code()[i], banned.word)) {
        std::string message(banned.word);
        found.push_back({file.path(), i + 1, message.append(": ").append(banned.advice)});
      }
    }
  }
}

// Checks comments too. The word is assembled here, so that the rule does not report this file.
void check_unfinished(const SourceFile& file, std::vector<Violation>& found) {
  static const std::string kMark = std::string("FIX") + "ME";
  for (std::size_t i = 0; i < file.lines().size(); ++i) {
    if (find_word(file.lines()[i], kMark) != std::string_view::npos) {
      found.push_back({file.path(), i + 1, "unfinished work; finish it or remove the mark"});
    }
  }
}

// g++ 16 evaluates parts of such an expression that the language skips, which changes results.
void check_conditional_waits(const SourceFile& file, std::vector<Violation>& found) {
  bool is_conditional = false;
  for (std::size_t i = 0; !file.below("tests") && i < file.code().size(); ++i) {
    for (std::string_view rest = file.code()[i]; !rest.empty(); rest.remove_prefix(1)) {
      if (rest.starts_with(';') || rest.starts_with(") {") || rest == "{") {
        is_conditional = false;
      } else if (rest.starts_with("&&") || rest.starts_with("||") || rest.starts_with('?')) {
        is_conditional = true;
      } else if (is_conditional && rest.starts_with("co_await ")) {
        found.push_back({file.path(), i + 1, "co_await after &&, || or ?; give it its own if"});
      }
    }
  }
}

void check_name(const SourceFile& file, std::vector<Violation>& found) {
  const std::string_view path = file.path();
  const bool is_known_kind = path.ends_with(".h") || path.ends_with(".cpp");
  const bool is_snake_case = std::ranges::all_of(path.substr(0, path.rfind('.')), [](char c) {
    return c == '/' || (is_word_character(c) && !(c >= 'A' && c <= 'Z'));
  });
  if (!is_known_kind || !is_snake_case) {
    found.push_back({file.path(), 1, "expected a file name in snake_case that ends in .h or .cpp"});
  }
}

void check_guard(const SourceFile& file, std::vector<Violation>& found) {
  const bool is_guarded = std::ranges::find(file.code(), "#pragma once") != file.code().end();
  if (file.is_header() && !is_guarded) {
    found.push_back({file.path(), 1, "no #pragma once; add it at the top"});
  }
}

}  // namespace

std::vector<Violation> check_words(const SourceFile& file) {
  std::vector<Violation> found;
  check_banned(file, found);
  check_unfinished(file, found);
  check_conditional_waits(file, found);
  check_name(file, found);
  check_guard(file, found);
  return found;
}

}  // namespace napkin::lint
