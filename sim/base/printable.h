#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "sim/base/encoding.h"

namespace napkin {

/// Escapes everything that could control a terminal or a CI service that reads the log (see
/// log_command.h) as `\xNN` or `\u{NNNN}`: control characters (C0, DEL, C1), line separators,
/// bidirectional controls and invalid UTF-8. A tab becomes a space. Use this for every scenario
/// text before printing it.
[[nodiscard]] std::string printable(std::string_view text);

/// The same in double quotes, cut after `length_max` characters with an ellipsis.
[[nodiscard]] std::string quote(std::string_view text, std::size_t length_max = 60);

/// The width of a printable UTF-8 text on a terminal in columns: 2 for wide characters, 0 for
/// combining ones.
[[nodiscard]] std::size_t columns_of(std::string_view text);

/// Whether a code point controls a terminal: C0 except tab and newline, DEL, C1, bidirectional
/// controls.
[[nodiscard]] bool is_control(char32_t code_point);

}  // namespace napkin
