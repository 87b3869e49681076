#include "cli/compare/base_commit.h"

#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <sstream>

#ifndef __wasi__
#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

#include "cli/options.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"

namespace napkin::cli {

namespace {

namespace fs = std::filesystem;

[[noreturn]] void refuse_base(const std::string& message, const std::string& hint) {
  throw UsageError(wrap("napkin: " + printable(message), 80) + "\n  " +
                   wrap("hint: " + printable(hint), 78, 2) + "\n");
}

/// Its streams are the files in, out and error of `folder`.
bool run_to_success([[maybe_unused]] std::vector<std::string> words,
                    [[maybe_unused]] const fs::path& folder) {
#ifdef __wasi__
  return false;
#else
  std::vector<char*> pointers(words.size() + 1);
  std::ranges::transform(words, pointers.begin(), [](std::string& word) { return word.data(); });
  posix_spawn_file_actions_t streams;
  posix_spawn_file_actions_init(&streams);
  constexpr int kWrite = O_WRONLY | O_CREAT | O_TRUNC;
  posix_spawn_file_actions_addopen(&streams, STDIN_FILENO, (folder / "in").c_str(), O_RDONLY, 0);
  posix_spawn_file_actions_addopen(&streams, STDOUT_FILENO, (folder / "out").c_str(), kWrite, 0600);
  posix_spawn_file_actions_addopen(
      &streams, STDERR_FILENO, (folder / "error").c_str(), kWrite, 0600);
  pid_t child = 0;
  int status = posix_spawn(&child, pointers[0], &streams, nullptr, pointers.data(), environ);
  posix_spawn_file_actions_destroy(&streams);
  while (status == 0 && waitpid(child, &status, 0) < 0) {
    status = errno == EINTR ? 0 : 1;
  }
  return status == 0;
#endif
}

std::vector<std::string> zero_ended_fields(const std::string& text) {
  std::vector<std::string> fields;
  std::istringstream input(text);
  for (std::string field; std::getline(input, field, '\0');) {
    fields.push_back(field);
  }
  return fields;
}

std::string first_line_of(const std::string& text) {
  return text.substr(0, text.find('\n'));
}

}  // namespace

bool is_below(const std::string& path, const std::string& folder) {
  return folder.empty() || folder == "." || path == folder || path.starts_with(folder + "/");
}

std::string whole_text_of(const fs::path& file) {
  std::ostringstream text;
  if (fs::is_regular_file(file)) {
    text << std::ifstream(file, std::ios::binary).rdbuf();
  }
  return text.str();
}

BaseCommit::Scratch::Scratch() {
#ifdef __wasi__
  refuse_base("this build of napkin cannot start git", "use a native package");
#else
  std::error_code error;
  std::string name = fs::absolute(fs::temp_directory_path(error) / "napkin-XXXXXX").string();
  if (error || mkdtemp(name.data()) == nullptr) {
    refuse_base("there is no temporary folder", "set TMPDIR to a writable folder");
  }
  folder = name;
#endif
}

BaseCommit::Scratch::~Scratch() {
  std::error_code ignored;
  fs::remove_all(folder, ignored);
}

BaseCommit::BaseCommit(const std::string& ref, const fs::path& inside) : top_(inside) {
  top_ = first_line_of(git({"rev-parse", "--show-toplevel"}));
  hash_ = first_line_of(try_git({"merge-base", ref, "HEAD"}).value_or(""));
  if (hash_.empty() && git({"rev-parse", "--is-shallow-repository"}).starts_with("true")) {
    refuse_base("this clone is shallow, and lacks the commit at which it has left " + ref,
                "run git fetch --unshallow, and fetch that branch; on GitHub, give the checkout "
                "fetch-depth: 0; on GitLab, set GIT_DEPTH: 0");
  }
  if (hash_.empty()) {
    const bool exists = try_git({"rev-parse", "--verify", ref + "^{commit}"}).has_value();
    refuse_base(
        exists ? ref + " and HEAD have no commit in common" : "git knows no commit " + quote(ref),
        "name the branch that the change goes into, such as origin/main, and fetch it first");
  }
  static_cast<void>(git({"read-tree", hash_}, "", true));
  const std::vector<std::string> files = zero_ended_fields(git({"ls-files", "-z"}, "", true));
  files_.insert(files.begin(), files.end());
}

std::optional<std::string> BaseCommit::try_git(std::vector<std::string> words,
                                               const std::string& input,
                                               bool has_own_index) const {
  std::ofstream(scratch_.folder / "in", std::ios::binary) << input;
  const std::string variable = has_own_index
                                   ? "GIT_INDEX_FILE=" + (scratch_.folder / "index").string()
                                   : "GIT_OPTIONAL_LOCKS=0";
  words.insert(words.begin(),
               {"/usr/bin/env",
                variable,
                "git",
                "-C",
                top_.string(),
                "-c",
                "core.splitIndex=false",
                "-c",
                "core.sparseCheckout=false"});
  return run_to_success(std::move(words), scratch_.folder)
             ? std::optional(whole_text_of(scratch_.folder / "out"))
             : std::nullopt;
}

std::string BaseCommit::git(const std::vector<std::string>& words,
                            const std::string& input,
                            bool has_own_index) const {
  std::optional<std::string> output = try_git(words, input, has_own_index);
  if (!output) {
    refuse_base("git " + words.front() +
                    " failed: " + first_line_of(whole_text_of(scratch_.folder / "error")),
                "--base needs the program git, and designs in a repository");
  }
  return std::move(*output);
}

std::map<std::string, std::string> BaseCommit::renames() const {
  const std::vector<std::string> fields = zero_ended_fields(git({"diff-index",
                                                                 "-M",
                                                                 "-z",
                                                                 "--name-status",
                                                                 "--diff-filter=R",
                                                                 hash_,
                                                                 "--",
                                                                 "*.yaml",
                                                                 "*.yml"}));
  std::map<std::string, std::string> old_paths;
  for (std::size_t index = 0; index + 2 < fields.size(); index += 3) {
    old_paths[fields[index + 2]] = fields[index + 1];
  }
  return old_paths;
}

std::string BaseCommit::text_of(const std::string& path) const {
  return files_.contains(path) ? git({"cat-file", "blob", hash_ + ":" + path}) : "";
}

fs::path BaseCommit::copy_of(const std::string& path) {
  // A scenario may name the files below its folder, or within a folder `scenarios`.
  fs::path root = fs::path(path).parent_path();
  for (fs::path around = top_.filename() / root; !around.empty(); around = around.parent_path()) {
    root = around.filename() == "scenarios" ? around.lexically_relative(top_.filename()) : root;
  }
  std::string wanted;
  for (const std::string& file : files_) {
    if (is_below(file, root.string()) && copied_.insert(file).second) {
      wanted += file + '\0';
    }
  }
  const fs::path tree = scratch_.folder / "base" / top_.filename();
  if (!wanted.empty()) {
    static_cast<void>(
        git({"checkout-index", "-z", "--stdin", "--prefix=" + tree.string() + "/"}, wanted, true));
  }
  return tree / path;
}

}  // namespace napkin::cli
