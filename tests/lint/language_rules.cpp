#include <string>
#include <string_view>
#include <vector>

#include "tests/lint/rules.h"

namespace napkin::lint {
namespace {

struct UnclearWord {
  std::string_view word;  // in lower case
  std::string_view advice;
};

constexpr std::string_view kSubjectAdvice = "name the caller, server or request";

constexpr UnclearWord kWords[] = {
    {"nobody", kSubjectAdvice},
    {"somebody", kSubjectAdvice},
    {"anybody", kSubjectAdvice},
    {"everybody", kSubjectAdvice},
    {"whoever", kSubjectAdvice},
    {"whom", kSubjectAdvice},
    {"whomever", kSubjectAdvice},
    {"is told", "write what the function receives or returns"},
    {"are told", "write what the function receives or returns"},
    {"says to", "write what the function returns"},
    {"laid over", "write \"overrides\""},
    {"for ever", "write \"forever\" or \"never ends\""},
    {"deed", "write \"action\""},
    {"deeds", "write \"actions\""},
    {"sheet", "write \"table\" or \"description\""},
    {"stretch", "write \"interval\" or \"range\""},
    {"how-manieth", "write \"index\""},
};

// A comment that begins with one of these has a clause as its subject, or treats code as a person.
constexpr std::string_view kOpenings[] = {"// What ", "// Who ", "// Tells ", "// Says "};

// The comments and strings of a line of C++; all of a line of a script or a page. In lower case.
std::string prose_of(const SourceFile& file, std::size_t line) {
  const bool is_cpp = file.is_header() || file.path().ends_with(".cpp");
  std::string text = file.lines()[line];
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (is_cpp && file.code()[line][i] != ' ') {
      text[i] = ' ';
    } else if (text[i] >= 'A' && text[i] <= 'Z') {
      text[i] = static_cast<char>(text[i] - 'A' + 'a');
    }
  }
  return text;
}

}  // namespace

std::vector<Violation> check_language(const SourceFile& file) {
  std::vector<Violation> found;
  if (file.below("tests/lint")) {
    return found;
  }
  for (std::size_t i = 0; i < file.lines().size(); ++i) {
    const std::string prose = prose_of(file, i);
    for (const std::string_view opening : kOpenings) {
      if (file.lines()[i].find(opening) != std::string::npos) {
        found.push_back({file.path(), i + 1, "unclear beginning; name the thing or the action"});
      }
    }
    for (const UnclearWord& unclear : kWords) {
      if (find_word(prose, unclear.word) != std::string_view::npos) {
        std::string message = "unclear word \"";
        message.append(unclear.word).append("\"; ").append(unclear.advice);
        found.push_back({file.path(), i + 1, std::move(message)});
      }
    }
  }
  return found;
}

}  // namespace napkin::lint
