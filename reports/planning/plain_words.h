// Words for readers who know their system, but not the notation of napkin.
#pragma once

#include <string>

#include "planning/judgement.h"
#include "reports/text/lists.h"

namespace napkin::reports {

/// Servers by their roles: "a zone", "a server of web", "the primary of db". `addresses` are
/// joined by "and", as in a `Shortfall`.
[[nodiscard]] std::string lost_parts_words(const std::string& addresses);

/// "web" for its cores, and else "the disk of db" or "a partition of orders".
[[nodiscard]] std::string resource_words(const std::string& component, const std::string& resource);

/// The same for a name such as "db (disk space)".
[[nodiscard]] std::string resource_words(const std::string& name);

/// "46% of view requests fail", "p99(view) is 68ms, against a limit of 60ms".
[[nodiscard]] std::string miss_clause(const ExpectationResult& objective);

/// What `trouble_text` says, as a clause of a sentence. Empty if all is well.
[[nodiscard]] std::string harm_clause(const planning::Shortfall& shortfall);

}  // namespace napkin::reports
