#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cmath>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <thread>
#include <vector>

#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/command.h"
#include "cli/commands/check.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "reports/files/atomic_file.h"
#include "reports/markdown.h"
#include "sim/base/printable.h"
#include "teaching/shipped_scenarios.h"

namespace napkin::cli {

namespace {

namespace fs = std::filesystem;

/// Arguments of `napkin trust`.
struct TrustArguments {
  CheckArguments check{.how = {.study = kStudyOfQuickCheck.with_effort(200'000'000)}};
  std::string only;
  std::string scenarios;  ///< a folder to use instead of the shipped scenarios
  bool quick = false;
};

/// The working folder for the duration of the checks: a temporary one with the shipped scenarios.
class UnpackedScenarios {
 public:
  UnpackedScenarios() : before_(fs::current_path()) {
    std::string name = (fs::temp_directory_path() / "napkin-trust-XXXXXX").string();
    if (mkdtemp(name.data()) == nullptr) {
      throw reports::FileError(name, "create the folder", errno);
    }
    folder_ = name;
    fs::current_path(folder_);
    for (const ShippedScenario& scenario : shipped_scenarios()) {
      write(std::string(scenario.name) + ".yaml", scenario.text);
    }
    for (const ShippedTable& table : shipped_tables()) {
      write(table.path, table.text);
    }
  }

  ~UnpackedScenarios() {
    std::error_code ignored;
    fs::current_path(before_, ignored);
    fs::remove_all(folder_, ignored);
  }

  UnpackedScenarios(const UnpackedScenarios&) = delete;
  UnpackedScenarios& operator=(const UnpackedScenarios&) = delete;

 private:
  static void write(const fs::path& name, std::string_view text) {
    fs::create_directories(name.parent_path());
    std::ofstream(name, std::ios::binary) << text;
  }

  fs::path before_;
  fs::path folder_;
};

/// The scenarios in these folders of `root` whose names contain `only`, relative to `root`.
std::vector<std::string> files_in(const fs::path& root,
                                  const std::vector<std::string_view>& folders,
                                  std::string_view only) {
  std::vector<std::string> files;
  for (const std::string_view folder : folders) {
    std::vector<std::string> names;
    std::error_code missing;
    for (const fs::directory_entry& entry : fs::directory_iterator(root / folder, missing)) {
      const std::string name = (folder / entry.path().stem()).string();
      if (entry.path().extension() == ".yaml" && name.find(only) != std::string::npos) {
        names.push_back(name);
      }
    }
    std::ranges::sort(names);
    for (const std::string& name : names) {
      files.push_back(name + ".yaml");
    }
  }
  return files;
}

/// The scenarios to check.
struct Selection {
  fs::path root;
  std::vector<std::string> judged{};    ///< relative to `root`
  std::vector<std::string> measured{};  ///< relative to `root`; their verdicts do not count
  std::vector<std::string> drills{};    ///< the same

  [[nodiscard]] bool has_files() const {
    return !judged.empty() || !measured.empty() || !drills.empty();
  }
};

/// Requires: the shipped scenarios are in the working folder.
Selection select_scenarios(const TrustArguments& arguments) {
  Selection selection{.root = arguments.scenarios.empty() ? "." : arguments.scenarios};
  const std::vector<std::string_view> folders =
      arguments.quick ? std::vector<std::string_view>{"theory/tables"}
                      : std::vector<std::string_view>{"theory/tables", "theory", "published"};
  selection.judged = files_in(selection.root, folders, arguments.only);
  selection.measured = files_in(selection.root, {"field"}, arguments.only);
  if (!arguments.quick) {
    selection.drills = files_in(selection.root, {"drills"}, arguments.only);
  }
  return selection;
}

/// "capacity(load) against 12 measurements: off by 12% in the median, 23% at worst", for each
/// measure.
std::string errors_by_measure(const std::vector<reports::CheckedScenario>& measured) {
  struct Errors {
    std::vector<double> shares;
    int failed = 0;  // cases in which the simulated system fails
  };

  std::map<std::string, Errors> measures;
  for (const reports::CheckedScenario& scenario : measured) {
    for (const ClaimResult& claim : scenario.result.claims) {
      if (claim.failed) {
        ++measures[claim.measure].failed;
      } else if (claim.value) {
        measures[claim.measure].shares.push_back(std::abs(*claim.value / claim.claimed - 1));
      }
    }
  }
  std::string text;
  for (auto& [measure, errors] : measures) {
    std::ranges::sort(errors.shares);
    text += fmt::format("{} against {} measurements: ",
                        measure,
                        errors.shares.size() + static_cast<std::size_t>(errors.failed));
    text += errors.shares.empty() ? "no value"
                                  : fmt::format("off by {:.0f}% in the median, {:.0f}% at worst",
                                                100 * errors.shares[errors.shares.size() / 2],
                                                100 * errors.shares.back());
    text += errors.failed > 0 ? fmt::format("; {} fail in the simulation\n", errors.failed) : "\n";
  }
  return text;
}

/// "21 of 23 drills agree with the real servers"; empty without drills.
std::string drills_text(const std::vector<reports::CheckedScenario>& drills) {
  const auto agrees = [](const reports::CheckedScenario& drill) {
    return !drill.result.expectations.empty() &&
           std::ranges::all_of(drill.result.expectations, [](const ExpectationResult& one) {
             return one.verdict == Verdict::kMet;
           });
  };
  return drills.empty() ? ""
                        : fmt::format("{} of {} drills agree with the real servers\n",
                                      std::ranges::count_if(drills, agrees),
                                      drills.size());
}

int check_all(const TrustArguments& arguments, const Selection& selection) {
  CheckArguments check = arguments.check;
  // If the standard output gets the Markdown, the text for the terminal goes to the standard error.
  const int output = check.markdown == "-" ? dup(STDOUT_FILENO) : -1;
  if (output >= 0) {
    check.markdown.clear();
    dup2(STDERR_FILENO, STDOUT_FILENO);
  }
  fs::current_path(selection.root);
  check.rows_max = arguments.quick ? 1 : 0;
  const CheckedFiles judged = check_files(check, selection.judged);
  // Drills and measured systems show how far off the model is. Their verdicts do not count.
  const CheckedFiles drills = check_files(check, selection.drills);
  check.how.study.effort = 0;
  const CheckedFiles measured = check_files(check, selection.measured);
  std::vector<reports::CheckedScenario> all;
  for (const CheckedFiles* const part : {&judged, &measured, &drills}) {
    all.insert(all.end(), part->scenarios.begin(), part->scenarios.end());
  }
  report(check, all);
  fmt::print("{}{}", errors_by_measure(measured.scenarios), drills_text(drills.scenarios));
  if (!drills.scenarios.empty() && arguments.scenarios.empty()) {
    fmt::print("The models were built with these drills; docs/accuracy.md has blind ones\n");
  }
  std::fflush(stdout);
  if (output >= 0) {
    dup2(output, STDOUT_FILENO);
    fmt::print("{}", reports::markdown_summary(all));
    std::fflush(stdout);
  }
  return Interrupt::signal() != 0 ? Interrupt::exit_status() : judged.status;
}

/// A signal may end a run at once. The runs are therefore in a process of their own, and this one
/// removes the scenarios after them.
int trust(TrustArguments arguments) {
  for (std::string* const path : {&arguments.check.markdown, &arguments.scenarios}) {
    if (!path->empty() && *path != "-") {
      *path = fs::absolute(*path).string();
    }
  }
  if (!arguments.scenarios.empty() && !fs::is_directory(arguments.scenarios)) {
    throw reports::FileError(arguments.scenarios, "is not a folder");
  }
  const UnpackedScenarios scenarios;
  const Selection selection = select_scenarios(arguments);
  if (!selection.has_files()) {
    return refuse(arguments.only.empty() ? "there is nothing to check"
                                         : "--only " + quote(arguments.only) + " selects nothing",
                  "the scenarios are in theory, theory/tables, published, field and drills");
  }
  const pid_t runs = fork();
  if (runs < 0) {
    throw std::system_error(errno, std::generic_category(), "cannot start a process");
  }
  if (runs == 0) {
    _exit(check_all(arguments, selection));
  }
  int status = 0;
  for (bool is_told = false; waitpid(runs, &status, WNOHANG) == 0;) {
    if (Interrupt::signal() != 0 && !is_told) {
      is_told = kill(runs, Interrupt::signal()) == 0;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds{20});
  }
  return WIFEXITED(status) ? WEXITSTATUS(status) : kDefect;
}

Command trust_command() {
  const auto arguments = std::make_shared<TrustArguments>();
  Command command{.name = "trust",
                  .about = "Check napkin against theory and measurements",
                  .run = [arguments] { return trust(*arguments); }};
  command.add("--quick", &arguments->quick, "Quick check: one row of each table");
  command.add("--only", &arguments->only, "Only files with TEXT in the name", {.type = "TEXT"});
  command.add("--scenarios",
              &arguments->scenarios,
              "Check this folder instead of the shipped scenarios",
              {.type = "FOLDER"});
  command.add("--markdown",
              &arguments->check.markdown,
              "Write the verdicts as Markdown (standard output)",
              {.type = "[FILE]", .implied = "-"});
  add_budget_options(command, arguments->check.scenario.budget);
  add_simulate_options(command, arguments->check.how);
  return command;
}

const CommandRegistration registration{trust_command};

}  // namespace

}  // namespace napkin::cli
