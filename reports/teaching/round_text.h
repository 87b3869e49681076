#pragma once

#include <optional>
#include <string>
#include <vector>

#include "teaching/judge/judge.h"

namespace napkin::reports {

/// The cause of a lost round in one or two sentences, or the closest objective of a passed one.
[[nodiscard]] std::string round_text(const planning::DesignVerdict& verdict,
                                     const planning::JudgedRound& round);

/// "#t=3&view=links": the part of the address of a report that shows the cause.
[[nodiscard]] std::string replay_place(const planning::JudgedRound& round);

/// What happened to one request of a lost round; may be empty.
[[nodiscard]] std::vector<std::string> round_story(const planning::DesignVerdict& verdict,
                                                   const planning::JudgedRound& round);

/// A text about a round, with its place in the replay.
struct RoundLine {
  std::string text{};
  std::optional<Time> moment{};  ///< nothing without a complete run
  std::vector<std::string> components{};
};

/// The text of a round, followed by its story.
[[nodiscard]] std::vector<RoundLine> replay_lines(const planning::DesignVerdict& verdict,
                                                  const planning::JudgedRound& round);

}  // namespace napkin::reports
