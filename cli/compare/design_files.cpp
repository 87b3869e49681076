#include "cli/compare/design_files.h"

#include <algorithm>

#include "cli/compare/git.h"
#include "cli/options.h"
#include "sim/base/encoding.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/yaml/loader.h"
#include "teaching/questions/question.h"

namespace napkin::cli {

namespace {

namespace fs = std::filesystem;

Node tree_of_text(const std::string& text) {
  Diagnostics mistakes;
  try {
    const Node root = load_text(std::make_shared<Source>(Source{"", text}), mistakes);
    return mistakes.empty() ? root : Node();
  } catch (const TooManyMistakes&) {
    return {};
  }
}

/// Adds the addresses, such as `web.view`, that are written anywhere in `node`.
void add_called(const Node& node, std::set<std::string>& called) {
  const auto add = [&called](const std::string& text) {
    if (text.find('.') != text.npos && text.find_first_of("0123456789.") != 0) {
      called.insert(text);
    }
  };
  add(node.text());
  for (const NodeEntry& entry : node.entries()) {
    add(entry.key);
  }
  for_each_child(node, [&called](const Node& child) { add_called(child, called); });
}

std::set<std::string> scenarios_below(const fs::path& folder) {
  FileSummaries summaries;
  std::set<std::string> files;
  for (fs::recursive_directory_iterator entry(folder), end; entry != end; ++entry) {
    const fs::path& path = entry->path();
    // Results have copies of their scenarios.
    if (path.filename().string().starts_with('.') ||
        (entry->is_directory() && fs::exists(path / "result.json"))) {
      entry.disable_recursion_pending();
    } else if (is_yaml_path(path.string()) && entry->is_regular_file() &&
               summaries.of(path).is_design &&
               !questions::is_question(tree_of_text(decode_file(whole_text_of(path))))) {
      files.insert(path.lexically_normal().string());
    }
  }
  return files;
}

}  // namespace

bool is_yaml_path(const std::string& path) {
  const std::string lower = lower_case(path);
  return lower.ends_with(".yaml") || lower.ends_with(".yml");
}

const FileSummary& FileSummaries::of(const fs::path& file, int depth) {
  const auto [known, is_new] = known_.try_emplace(file.lexically_normal());
  if (is_new) {
    known->second = read(file, depth);
  }
  return known->second;
}

FileSummary FileSummaries::read(const fs::path& file, int depth) {
  constexpr int kBasesMax = 32;
  std::string text = decode_file(whole_text_of(file));
  const Node root = tree_of_text(text);
  if (!root.is_map()) {
    std::erase(text, '\0');                                     // of UTF-16 without a mark
    const bool has_mark = text.find("napkin: 1") != text.npos;  // its mistake must not pass unseen
    return {has_mark, has_mark};
  }
  const auto is_user = [](const NodeEntry& one) {
    return one.value.at("arrivals") || one.value.at("population");
  };
  const std::string base = root.at("extends").text();
  const bool has_users = std::ranges::any_of(root.at("components").entries(), is_user);
  const bool is_of_napkin =
      root.at("napkin").is_scalar() || has_users ||
      (is_yaml_path(base) &&
       (base.starts_with("parts/") ||
        (depth < kBasesMax && of(file.parent_path() / base, depth + 1).is_of_napkin)));
  const bool is_answer = is_of_napkin && root.at("answers");
  std::set<std::string> subjects;
  for (const NodeEntry& component : root.at("components").entries()) {
    add_called(is_user(component) ? component.value : Node(), subjects);
  }
  subjects.insert({fs::path(base).filename().string(), root.at("answers").text()});
  subjects.erase("");
  return {is_of_napkin,
          is_of_napkin &&
              (has_users || is_answer || root.at("extends") || root.at("run") ||
               root.at("expect") || root.at("claims") || root.at("workload") || root.at("groups")),
          is_answer,
          root.at("name").text(),
          std::move(subjects)};
}

std::vector<std::string> scenario_files(const std::vector<std::string>& paths) {
  std::vector<std::string> files;
  for (const std::string& path : paths) {
    std::error_code unknown;
    const std::set<std::string> found =
        fs::is_directory(path, unknown) ? scenarios_below(path) : std::set{path};
    if (found.empty()) {
      throw UsageError("napkin: there is no scenario in the folder " + quote(path) + "\n");
    }
    files.insert(files.end(), found.begin(), found.end());
  }
  return files;
}

}  // namespace napkin::cli
