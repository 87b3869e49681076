#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace napkin {

/// Puts a word of a command line in quotation marks if a shell would change it.
[[nodiscard]] std::string shell_word(std::string_view word);

/// "--set web.cores=4", or the setting's own option: "--load 3x".
[[nodiscard]] std::string option_for(std::string_view setting);

/// A command such as "napkin run FILE --set PATH=VALUE".
[[nodiscard]] std::string command_line(std::string_view command,
                                       std::string_view file,
                                       const std::vector<std::string>& settings);

}  // namespace napkin
