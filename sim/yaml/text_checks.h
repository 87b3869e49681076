#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/yaml/diagnostic.h"
#include "sim/yaml/loader.h"

namespace napkin {

/// Checks a source before it is parsed: size, UTF-8, control characters, and whether it may contain
/// more nodes than the limits allow. Returns false after a mistake; the text must not be parsed
/// then.
[[nodiscard]] bool check_text(const std::shared_ptr<const Source>& source,
                              Diagnostics& diagnostics,
                              const LoadLimits& limits);

/// The position of a byte of the source.
[[nodiscard]] Mark mark_at(std::shared_ptr<const Source> source, std::size_t position);

/// A word in the source that causes a mistake elsewhere.
struct WordAt {
  Mark mark;
  std::string text;
};

/// The first address with an index inside brackets that is not quoted, as in `{kill: web[0]}`. YAML
/// parses the index as a list.
[[nodiscard]] std::optional<WordAt> unquoted_address(const std::shared_ptr<const Source>& source);

/// A key without its colon, in `line` or in the line above.
[[nodiscard]] std::optional<WordAt> key_without_colon(const std::shared_ptr<const Source>& source,
                                                      std::uint32_t line);

/// The innermost `[` or `{` that is not closed; brackets in quotes and comments do not count.
[[nodiscard]] std::optional<Mark> unclosed_bracket(const std::shared_ptr<const Source>& source);

}  // namespace napkin
