#include "import/traces/names.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

constexpr std::size_t kNameLettersMax = 44;  // leaves room for a suffix within 64

/// The name with `:name` in place of each of its parts in turn, the last part first.
std::vector<std::string> patterns_of(const std::string& name) {
  std::vector<std::string> patterns;
  for (std::size_t at = name.find_first_of("/ :"); at != name.npos;) {
    const std::size_t end = name.find_first_of("/ :", at + 1);
    patterns.push_back(name.substr(0, at + 1) + ":name" + name.substr(std::min(end, name.size())));
    at = end;
  }
  std::ranges::reverse(patterns);
  return patterns;
}

}  // namespace

Names::Names(std::string fallback, std::set<std::string> taken)
    : fallback_(std::move(fallback)), taken_(std::move(taken)) {}

std::string Names::add(std::string_view text) {
  std::string name;
  for (const char letter : text) {
    const bool is_plain = is_letter(letter) || is_digit(letter);
    if (is_plain || (!name.empty() && name.back() != '_')) {
      name += is_plain ? letter : '_';
    }
  }
  name.erase(name.find_last_not_of('_') + 1);
  if (name.size() > kNameLettersMax) {  // the end of a long name is its specific part
    name.erase(0, name.size() - kNameLettersMax);
    name.erase(0, name.find('_') + 1);
  }
  if (name.empty() || is_digit(name.front()) ||
      is_among(lower_case(name), "null true false on off yes no ok")) {
    name = name.empty() ? fallback_ : fallback_ + "_" + name;
  }
  std::string unique = name;
  for (int number = 2; !taken_.insert(unique).second; ++number) {
    unique = fmt::format("{}_{}", name, number);
  }
  return unique;
}

std::string comparable(std::string_view name) {
  std::string letters = lower_case(name);
  std::erase_if(letters, [](char letter) {
    return letter == '-' || letter == '_' || letter == '.' || letter == ' ';
  });
  return letters;
}

std::map<std::string, std::string> grouped_names(const std::map<std::string, std::size_t>& counts,
                                                 std::size_t groups_max) {
  constexpr std::size_t kManyValues = 30;
  std::map<std::string, std::size_t> values;  // by pattern
  for (const auto& [name, count] : counts) {
    for (const std::string& pattern : patterns_of(name)) {
      ++values[pattern];
    }
  }
  std::map<std::string, std::string> groups;
  std::map<std::string, std::size_t> sizes;
  for (const auto& [name, count] : counts) {
    const std::vector<std::string> patterns = patterns_of(name);
    const auto found = std::ranges::find_if(
        patterns, [&values](const std::string& pattern) { return values[pattern] >= kManyValues; });
    groups[name] = found == patterns.end() ? name : *found;
    sizes[groups[name]] += count;
  }
  std::multimap<std::size_t, std::string, std::greater<>> by_size;
  for (const auto& [group, size] : sizes) {
    by_size.emplace(size, group);
  }
  std::set<std::string> kept;
  for (const auto& [size, group] : by_size) {
    if (sizes.size() <= groups_max || kept.size() + 1 < groups_max) {
      kept.insert(group);
    }
  }
  for (auto& [name, group] : groups) {
    group = kept.contains(group) ? group : "other";
  }
  return groups;
}

}  // namespace napkin::traced
