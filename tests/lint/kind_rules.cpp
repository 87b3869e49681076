#include <regex>
#include <set>
#include <string>

#include "tests/lint/rules.h"

namespace napkin::lint {
namespace {

std::set<std::string> kinds_among(const std::vector<SourceFile>& files) {
  const std::regex declaration("kKind = \"(\\w+)\"");
  std::set<std::string> kinds;
  for (const SourceFile& file : files) {
    for (const std::string& line : file.lines()) {
      std::smatch match;
      if (!file.below("tests") && line.find("kKind") != std::string::npos &&
          std::regex_search(line, match, declaration)) {
        kinds.insert(match[1]);
      }
    }
  }
  return kinds;
}

// True if the line has the literal in its code, and not only in a comment.
bool has_literal(const std::string& line, const std::string& code, const std::string& text) {
  const std::size_t start = line.find('"' + text + '"');
  return start != std::string::npos && code[start] == '"';
}

}  // namespace

std::vector<Violation> check_kind_names(const std::vector<SourceFile>& files) {
  const std::set<std::string> kinds = kinds_among(files);
  std::vector<Violation> found;
  for (const SourceFile& file : files) {
    if (!file.below("sim") && !file.below("planning") && !file.below("teaching") &&
        !file.below("reports")) {
      continue;
    }
    for (std::size_t index = 0; index < file.lines().size(); ++index) {
      const std::string& line = file.lines()[index];
      const std::string& code = file.code()[index];
      const bool compares =
          code.find("==") != std::string::npos || code.find("!=") != std::string::npos;
      if (!compares || line.find("kind") == std::string::npos) {
        continue;
      }
      for (const std::string& kind : kinds) {
        if (has_literal(line, code, kind)) {
          found.push_back({file.path(),
                           index + 1,
                           "compares a kind with \"" + kind + "\"; let the kind declare the fact"});
        }
      }
    }
  }
  return found;
}

}  // namespace napkin::lint
