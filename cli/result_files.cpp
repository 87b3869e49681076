#include "cli/result_files.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <system_error>
#include <vector>

#include <fmt/format.h>
#include <unistd.h>

#include "cli/process/interrupt.h"
#include "reports/files/atomic_file.h"
#include "reports/files/format_registry.h"
#include "reports/files/result_folder.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/run/audit_aside.h"

namespace napkin::cli {

void add_result_folder_options(Command& command, ResultFolderArguments& arguments) {
  command.add("--out",
              &arguments.folder,
              "Folder for the results (results/<scenario>)",
              {.type = "FOLDER"});
  command.add("--force", &arguments.force, "Write even if the folder has other content");
}

std::filesystem::path result_folder_of(const ResultFolderArguments& arguments,
                                       const std::string& scenario_file,
                                       const std::vector<std::string>& settings) {
  if (!arguments.folder.empty()) {
    return arguments.folder;
  }
  std::string name = std::filesystem::path(scenario_file).stem().string();
  for (const std::string& setting : settings) {
    name += "-" + setting;
  }
  // Characters that are common in settings. Others are replaced by a hash.
  std::replace_if(
      name.begin(),
      name.end(),
      [](char letter) { return std::string_view(".=/[]%").find(letter) != std::string_view::npos; },
      '-');
  return std::filesystem::path("results") / reports::slug(name);
}

void prepare_result_folder(const std::filesystem::path& folder,
                           std::string_view main_file,
                           bool force) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) {
    throw reports::FileError(folder, "create the folder", error.value());
  }
  if (access(folder.c_str(), W_OK | X_OK) != 0) {
    throw reports::FileError(folder, "write into the folder", errno);
  }
  if (!force && reports::holds_foreign_files(folder)) {
    throw reports::FileError(
        folder, "contains files that napkin did not write; choose another folder or add --force");
  }
  if (const std::vector<std::string> files = reports::content_of_result_folder(folder).files;
      !force && !files.empty() && find_in(files, main_file) == nullptr) {
    throw reports::FileError(folder,
                             "holds the result of another command; choose another folder with "
                             "--out, or add --force to replace it");
  }
}

SavedFolder save_result_folder(const std::filesystem::path& folder,
                               const std::vector<reports::OutputFile>& files,
                               const reports::FolderOptions& options) {
  SavedFolder saved{folder};
  if (options.is_partial && reports::content_of_result_folder(folder).is_complete) {
    saved.path = (folder / "").parent_path();
    if (saved.path.filename() == "." || saved.path.filename() == "..") {
      std::error_code ignored;
      saved.path = std::filesystem::weakly_canonical(folder, ignored);
    }
    do {
      saved.path += ".partial";
    } while (reports::content_of_result_folder(saved.path).is_complete);
    saved.message = fmt::format("napkin: {} keeps its complete result; the partial one is in {}.\n",
                                printable(folder.string()),
                                printable(saved.path.string()));
  }
  reports::write_result_folder(saved.path, files, options);
  return saved;
}

void tell_of_saving(const SavedFolder& saved) {
  std::fflush(stdout);
  std::fputs(saved.message.c_str(), stderr);
}

namespace {

std::int64_t bytes_of(const std::vector<reports::OutputFile>& files) {
  std::int64_t bytes = 0;
  for (const reports::OutputFile& file : files) {
    bytes += static_cast<std::int64_t>(file.bytes.size());
  }
  return bytes;
}

/// Removes the largest files until the rest fits. Returns their names.
std::string leave_out_largest(std::vector<reports::OutputFile>& files, std::int64_t bytes_max) {
  std::string names;
  while (files.size() > 1 && bytes_of(files) > bytes_max) {
    const auto rank = [](const reports::OutputFile& file) {
      return file.name == kResultFile ? 0 : file.bytes.size() + 1;
    };
    const auto largest = std::ranges::max_element(
        files, [rank](const auto& one, const auto& other) { return rank(one) < rank(other); });
    names += (names.empty() ? "" : ", ") + largest->name;
    files.erase(largest);
  }
  return names;
}

std::vector<reports::OutputFile> render(const RunResult& result, const std::vector<Trace>* traces) {
  std::vector<reports::OutputFile> files = reports::render_all(result);
  if (traces != nullptr) {
    const reports::OutputFormat& format = *reports::find_output_format("traces_otlp");
    RunResult whole;
    whole.tool_version = result.tool_version;
    whole.traces = *traces;
    *std::ranges::find(files, format.file_name, &reports::OutputFile::name) =
        format.render(whole).front();
  }
  return files;
}

/// Renders all reports, or those that fit into the budget.
std::vector<reports::OutputFile> render_within(RunResult& result, const WriteOptions& options) {
  const std::int64_t bytes_max = options.bytes_max;
  std::vector<reports::OutputFile> files = render(result, options.traces);
  const std::int64_t bytes = bytes_of(files);
  if (bytes <= bytes_max) {
    return files;
  }
  const std::string left_out = leave_out_largest(files, bytes_max);
  const auto text_of = [](std::int64_t count) {
    return format_quantity(QuantityKind::kBytes, static_cast<double>(count));
  };
  result.complete = false;
  result.incomplete_reason += fmt::format(
      "{}stopped by the budget of {} for result files (run.budget.output): they take {}; "
      "left out: {}; raise it with --max-output {}",
      result.incomplete_reason.empty() ? "" : ". Also ",
      text_of(bytes_max),
      text_of(bytes),
      left_out,
      text_of(bytes));
  std::vector<reports::OutputFile> marked = render(result, options.traces);
  std::erase_if(marked, [&files](const reports::OutputFile& file) {
    return std::ranges::none_of(files,
                                [&file](const auto& kept) { return kept.name == file.name; });
  });
  return marked;
}

}  // namespace

SavedFolder try_to_write_results(RunResult& result,
                                 const RunPerformance& performance,
                                 const std::filesystem::path& folder,
                                 const WriteOptions& options) {
  const bool is_interrupted = Interrupt::signal() != 0;
  std::vector<reports::OutputFile> files;
  if (!calculate_aside("every report", result, [&] { files = render_within(result, options); })) {
    files = {{kResultFile, result_json(result)}};
  }
  files.push_back(reports::performance_file(performance));
  try {
    prepare_result_folder(folder, kResultFile, options.force);
    return save_result_folder(
        folder, files, {.force = options.force, .is_partial = is_interrupted || !result.complete});
  } catch (const reports::FileError& error) {
    return {.message = fmt::format("napkin: {}\n", error.what())};
  }
}

std::string result_json(const RunResult& result) {
  return reports::find_output_format("result_json")->render(result).front().bytes;
}

}  // namespace napkin::cli
