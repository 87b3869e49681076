// The lines, words and names of configuration files.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "import/configs/configuration.h"

namespace napkin::traced {

/// Calls `use` with each line, without white space at its ends, and with its number.
void for_each_line(std::string_view text,
                   const std::function<void(std::string_view, std::uint32_t)>& use);

/// The words of a line without their quotes, up to a `#` outside quotes.
[[nodiscard]] std::vector<std::string> words_in(std::string_view line);

/// The words from an index on, with spaces between them.
[[nodiscard]] std::string words_from(std::span<const std::string> words, std::size_t first);

/// The letters and digits in lower case, so that `MAX_CONNECTIONS` equals `max-connections`.
[[nodiscard]] std::string plain_name(std::string_view name);

/// `db` for `db:5432` and for `postgres://ann:secret@db/shop`.
[[nodiscard]] std::string host_in(std::string_view address);

/// The names by which a manifest may know a host: `db-0.db.shop.svc` is a pod of `db`. A
/// host of the internet, such as `api.example.com`, has only its whole name.
[[nodiscard]] std::vector<std::string> names_of_host(std::string_view host);

/// The parts of a text that are not empty.
[[nodiscard]] std::vector<std::string> split_at(std::string_view text, std::string_view separators);

/// True for names such as `DB_PASSWORD`. The value of such a setting never leaves its reader.
[[nodiscard]] bool names_secret(std::string_view name);

/// True if `words` contain one of `parts`, which are separated by spaces.
[[nodiscard]] bool has_any_part(std::string_view words, std::string_view parts);

/// True if one of `words` stands in `name` between signs such as `_` and `-`, in any letter case.
[[nodiscard]] bool has_any_word(std::string_view name, std::string_view words);

/// Adds the settings of `more`. Each takes the place of the earlier ones with its name and scope.
void override_with(std::vector<ConfigSetting>& settings, const std::vector<ConfigSetting>& more);

}  // namespace napkin::traced
