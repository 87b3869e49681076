#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "cli/options.h"
#include "reports/files/result_folder.h"
#include "sim/stats/run_result.h"

namespace napkin::cli {

/// The file by which the folder of a run is known.
inline constexpr const char* kResultFile = "result.json";

/// Where a command saves its results: `--out FOLDER --force`.
struct ResultFolderArguments {
  std::string folder;  ///< empty: derived from the scenario
  bool force = false;  ///< write even if the folder has other files, or another command's result
};

/// Adds `--out` and `--force`. `arguments` must outlive the command line.
void add_result_folder_options(Command& command, ResultFolderArguments& arguments);

/// Folder for the results of a scenario. Without `--out` it is below `results`. Its name contains
/// the file name and the settings, so that variants do not overwrite each other.
[[nodiscard]] std::filesystem::path result_folder_of(const ResultFolderArguments& arguments,
                                                     const std::string& scenario_file,
                                                     const std::vector<std::string>& settings);

/// Creates the folder and checks that it is writable. Called before the run, so that a long run
/// does not fail at the end. Each result of the command has `main_file`, so a result without it is
/// another command's, which only `force` replaces. Throws FileError.
void prepare_result_folder(const std::filesystem::path& folder,
                           std::string_view main_file,
                           bool force);

struct SavedFolder {
  std::filesystem::path path{};  ///< empty if nothing was saved
  std::string message{};         ///< a line for the standard error, after the answer; may be empty
};

/// Writes the files of a command. A partial result never replaces a complete one: it goes to
/// FOLDER.partial then, and the message says so. Throws FileError.
[[nodiscard]] SavedFolder save_result_folder(const std::filesystem::path& folder,
                                             const std::vector<reports::OutputFile>& files,
                                             const reports::FolderOptions& options);

/// Prints the message, after all that the standard output has got so far.
void tell_of_saving(const SavedFolder& saved);

struct WriteOptions {
  bool force = false;          ///< write even if the folder contains other files
  std::int64_t bytes_max = 0;  ///< of all reports in total
  /// The requests in traces.otlp.json, if they are not those of the result.
  const std::vector<Trace>* traces = nullptr;
};

/// Saves all reports of a result and the performance figures of this machine. If that fails, the
/// message is the error. If the reports exceed the size limit, the largest are omitted, result.json
/// last, and the result is marked as incomplete with the reason.
[[nodiscard]] SavedFolder try_to_write_results(RunResult& result,
                                               const RunPerformance& performance,
                                               const std::filesystem::path& folder,
                                               const WriteOptions& options);

/// The content of `result.json` as written to the folder.
[[nodiscard]] std::string result_json(const RunResult& result);

}  // namespace napkin::cli
