// The line of progress on standard error, and what napkin.html gets in its place.
//
// The page sets NAPKIN_NOTICES. Progress and refusals then also arrive as data: JSON records on
// standard error, each after the byte 0x1E (RFC 7464). browser/workplace/program.ts has their
// types.
#pragma once

#include <cstddef>
#include <string>

namespace napkin::cli {

/// True if the page runs the program.
[[nodiscard]] bool has_page();

/// True if standard error is a terminal, or if the page reads it.
[[nodiscard]] bool can_show_progress();

/// Replaces the line of progress. A terminal gets `line`, and the page the share of the work that
/// is done, with `details`.
void show_progress(const std::string& line, double share, const std::string& details);

/// The same for "3 of 9 rows". A `subject` that is not empty begins the line of a terminal.
void show_count(const std::string& subject,
                std::size_t done,
                std::size_t all,
                const std::string& things);

void erase_progress();

/// Sends the page the reason for a failed command: one sentence without a place and a hint.
void note_refusal(const std::string& reason);

}  // namespace napkin::cli
