// Files that the user names with options such as `--junit`. An empty path means no file.
#pragma once

#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

namespace napkin::cli {

/// Call before the first run. Throws FileError if an output cannot be written, or would replace
/// one of the `inputs` or another output.
void check_outputs(const std::vector<std::string>& outputs, const std::vector<std::string>& inputs);

/// The stream for the text of a command: standard error if an output takes the standard output.
[[nodiscard]] std::FILE* text_stream(const std::vector<std::string>& outputs);

/// Writes as `reports::write_output_file` does. A signal ends the wait for the reader of a pipe.
void write_output(const std::string& path, std::string_view bytes);

/// The same for a result that a signal or a budget may have cut short. A partial one replaces no
/// file: it goes to NAME.partial.EXTENSION then, and the standard error says so. Returns the path
/// that it has written.
std::string write_result_file(const std::string& path, std::string_view bytes, bool is_partial);

}  // namespace napkin::cli
