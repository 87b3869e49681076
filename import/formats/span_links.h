#pragma once

// A consumer often has a trace of its own, and names its producer only in a link.

#include "import/formats/spans.h"

namespace napkin::traced {

/// The value of `Span::link` for a span.
[[nodiscard]] std::uint64_t link_to(std::uint64_t trace, std::uint64_t span);

/// Gives each consumer the queue of its producer, and removes all other links.
void find_producers(Spans& spans);

}  // namespace napkin::traced
