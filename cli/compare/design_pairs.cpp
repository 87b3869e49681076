#include "cli/compare/design_pairs.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "cli/compare/design_files.h"
#include "cli/options.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"

namespace napkin::cli {

namespace {

namespace fs = std::filesystem;

class PairFinder {
 public:
  explicit PairFinder(BaseCommit& base) : base_(base), files_(base.files()) {}

  DesignPairs find(const std::vector<std::string>& paths) && {
    std::set<std::string> parents;
    for (const std::string& written : paths) {
      select(written, parents);
    }
    std::ranges::for_each(parents, [this](const std::string& one) { add_whole_folders(one); });
    find_gone();
    for (const std::string& design : designs_) {
      const std::string before = base_.has(design) ? design : former_path(design);
      gone_.erase(before);
      found_.pairs.push_back({before, design, base_.why_unseen(design), now(design).is_answer});
    }
    for (const auto& [path, old] : gone_) {
      if (is_selected(path)) {
        found_.pairs.push_back({path, "", base_.why_unseen(path)});
      }
    }
    found_.pairs = joined(std::move(found_.pairs), relinked_);
    for (const std::string& module : base_.absent_modules()) {
      if (is_selected(module)) {
        found_.pairs.push_back(
            {module, module, "this submodule has changed, and is not checked out"});
      }
    }
    if (found_.pairs.empty()) {
      throw UsageError(
          "napkin: these paths have no design\n  hint: name scenarios, or their folder\n");
    }
    std::vector<std::string> older = collected(found_.pairs, &DesignPair::before);
    std::erase(older, "");
    base_.copy_with_surroundings(older);
    return std::move(found_);
  }

 private:
  const FileSummary& now(const std::string& path) { return summaries_.of(base_.top() / path); }

  [[nodiscard]] bool is_selected(const std::string& path) const {
    for (fs::path part = path;; part = part.parent_path()) {
      if (places_.contains(part.string()) || (part.empty() && places_.contains("."))) {
        return true;
      }
      if (part.empty()) {
        return false;
      }
    }
  }

  /// Where the links to folders in this path led in the base commit.
  fs::path target_in_base(const fs::path& path, bool is_folder) {
    constexpr int kLinksMax = 40;
    fs::path target;
    for (const fs::path& step : is_folder ? path : path.parent_path()) {
      target = ((target / step / "").lexically_normal() / "").parent_path();
      for (int links = 0; links < kLinksMax && base_.has(target.string()); ++links) {
        base_.copy({target.string()});
        std::error_code error;
        const fs::path next = fs::read_symlink(base_.copy_of(target.string()), error);
        target =
            error ? target : ((target.parent_path() / next).lexically_normal() / "").parent_path();
      }
    }
    return is_folder ? target : target / path.filename();
  }

  /// Pairs the designs behind a link to a folder with those to which it led before. True if
  /// that leaves nothing to select.
  bool select_relinked(const fs::path& given) {
    const bool is_folder = fs::is_directory(given);
    const fs::path whole = is_folder ? fs::canonical(given)
                                     : fs::weakly_canonical(given.parent_path()) / given.filename();
    const fs::path after = whole.lexically_relative(base_.top());
    const fs::path before =
        target_in_base(given.lexically_normal().lexically_relative(base_.top()), is_folder);
    if (before == after || is_below(after.string(), "..") || !fs::exists(whole)) {
      return false;
    }
    const std::size_t known = relinked_.size();
    for (const std::string& old : files_) {
      if (is_below(old, before.string()) && is_yaml_path(old)) {
        const std::string heir =
            (is_folder ? after / fs::path(old).lexically_relative(before) : after)
                .lexically_normal()
                .string();
        if (now(heir).is_design) {
          relinked_.push_back({old, heir, "", now(heir).is_answer});
        }
      }
    }
    return !is_folder && relinked_.size() > known;
  }

  void select_folder(const std::string& folder) {
    for (fs::recursive_directory_iterator entry(base_.top() / folder), end; entry != end; ++entry) {
      const bool is_hidden = entry->path().filename().string().starts_with('.');
      if (is_hidden) {
        entry.disable_recursion_pending();
      }
      if (!is_hidden && entry->is_symlink() && entry->is_directory()) {
        select_relinked(entry->path());
      }
      if (!is_hidden && is_yaml_path(entry->path().string()) &&
          summaries_.of(entry->path()).is_design) {
        designs_.insert(entry->path().lexically_normal().lexically_relative(base_.top()).string());
      }
    }
  }

  /// A link to a file stands for itself, because it may have led to another file before.
  void select(const std::string& written, std::set<std::string>& parents) {
    const fs::path given = fs::absolute(written);
    const fs::path whole = fs::is_regular_file(given)
                               ? fs::weakly_canonical(given.parent_path()) / given.filename()
                               : (fs::weakly_canonical(given) / "").parent_path();
    const std::string path = whole.lexically_relative(base_.top()).string();
    const auto is_in_it = [&path](const std::string& file) { return is_below(file, path); };
    if (is_below(path, "..") || (!fs::exists(whole) && std::ranges::none_of(files_, is_in_it))) {
      throw UsageError(fmt::format(
          "napkin: {} is neither in this working tree nor in the base commit\n", quote(written)));
    }
    if (select_relinked(given)) {
      return;
    }
    places_.insert(path);
    if (fs::is_directory(whole)) {
      select_folder(path);
    } else if (!path.ends_with(".md") && now(path).is_design) {
      designs_.insert(path);
      parents.insert(fs::path(path).parent_path().string());
    } else if (fs::exists(whole) && (base_.touched().contains(path) || !base_.has(path))) {
      found_.others.push_back(path);
    }
  }

  /// Selects the folder, and those around it, as long as all of their designs are selected.
  void add_whole_folders(fs::path folder) {
    const auto is_left_out = [&](const std::string& file) {
      return is_below(file, folder.string()) && is_yaml_path(file) && !designs_.contains(file) &&
             now(file).is_design;
    };
    const auto is_left_out_here = [&](const std::string& file) {
      return is_below(file, folder.string()) && fs::path(file).parent_path() == folder &&
             is_left_out(file);
    };
    for (bool is_whole = std::ranges::none_of(files_, is_left_out_here);
         is_whole && places_.insert(folder.string()).second;) {
      folder = folder.parent_path();
      is_whole = std::ranges::none_of(files_, is_left_out);
    }
  }

  /// In the whole repository, because a design may have come from any folder.
  void find_gone() {
    std::vector<std::string> candidates(base_.touched().begin(), base_.touched().end());
    std::erase_if(candidates, [this](const std::string& file) {
      return !base_.has(file) || now(file).is_design;
    });
    if (candidates.empty()) {
      return;
    }
    std::vector<std::string> all = files_;  // one of them may be the base of a candidate
    std::erase_if(all, [](const std::string& file) { return !is_yaml_path(file); });
    base_.copy(all);
    for (const std::string& file : candidates) {
      if (const FileSummary& old = summaries_.of(base_.copy_of(file)); old.is_design) {
        gone_[file] = old;
      }
    }
  }

  /// The path that git names, or else that of a deleted design with two of three signs: the same
  /// scenario name, the same file name, and a common subject. Empty if the design is new.
  std::string former_path(const std::string& design) {
    if (base_.renames().contains(design)) {
      return base_.renames().at(design);
    }
    const FileSummary& own = now(design);
    const auto is_own = [&own](const std::string& one) { return own.subjects.contains(one); };
    std::string best;
    int most = 3;  // the weight of the strongest sign alone
    for (const auto& [path, old] : gone_) {
      const bool is_alike =
          old.subjects == own.subjects || std::ranges::any_of(old.subjects, is_own);
      const int signs = (!own.name.empty() && own.name == old.name ? 3 : 0) +
                        (fs::path(path).filename() == fs::path(design).filename() ? 2 : 0) +
                        (!is_alike              ? 0
                         : own.subjects.empty() ? 1
                                                : 2);
      best = signs > most ? path : best;
      most = std::max(most, signs);
    }
    return best;
  }

  BaseCommit& base_;
  std::vector<std::string> files_;
  FileSummaries summaries_;
  std::set<std::string> designs_;            // of the working tree
  std::set<std::string> places_;             // in which deleted ones count
  std::map<std::string, FileSummary> gone_;  // by path
  std::vector<DesignPair> relinked_;
  DesignPairs found_;
};

}  // namespace

DesignPairs design_pairs(BaseCommit& base, const std::vector<std::string>& paths) {
  return PairFinder(base).find(paths);
}

}  // namespace napkin::cli
