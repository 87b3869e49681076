#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/help/help_topics.h"

namespace napkin::cli {

/// A topic for each product: its values with their basis, and what is not modelled.
[[nodiscard]] std::vector<HelpTopic> product_topics(const std::vector<std::string>& wanted);

/// The paragraph that names the products of a kind; empty if it has none.
[[nodiscard]] std::string products_text(std::string_view kind);

}  // namespace napkin::cli
