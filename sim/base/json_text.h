#pragma once

#include <string>
#include <string_view>

namespace napkin {

/// `text` as a JSON string in quotation marks. Escapes control characters, U+2028 and U+2029, and
/// also '<', so that the text is safe inside an HTML page. Invalid UTF-8 becomes U+FFFD.
[[nodiscard]] std::string json_quote(std::string_view text);

}  // namespace napkin
