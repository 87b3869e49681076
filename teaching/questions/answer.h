// An answer to a question: a file with `answers`, `entry` and the components of a design.
#pragma once

#include <memory>
#include <string>

#include "sim/scenario/scenario_tree.h"
#include "teaching/questions/question.h"

namespace napkin::questions {

/// The round that an answer is judged in.
struct RoundRequest {
  std::shared_ptr<const Question> question;  ///< instead of the one that the answer names
  std::size_t round = 0;                     ///< an index of its rounds
  bool is_for_bill = false;                  ///< the whole fleet, on ordinary machines
  std::vector<std::string> cold_caches{};    ///< the keys of their `ttl`; they forget at once
  /// A run makes only this share of the story's records. After all years, the ranges of random ids
  /// shrink to it, so that a new id is as likely to be taken as in the story.
  double share_of_records = 1;
  std::string away{};                ///< the dependency that an outage takes; may be empty
  std::vector<KeyChange> changes{};  ///< of an experiment; they override those of the round
};

/// Reads the question that an answer names. Null if the tree is no answer, or after a mistake.
[[nodiscard]] std::shared_ptr<const Question> question_of(const Node& root,
                                                          Diagnostics& diagnostics);

/// How much of a question the settings of the command line may change.
enum class Overrides : std::uint8_t {
  kAll,
  kOnlySeedAndBudgets,
};

/// Joins an answer and a round into a scenario. Reports each key of the answer that belongs to the
/// question, and then returns an absent node. `answer` has its parameters and products replaced.
[[nodiscard]] Node scenario_of(const Node& answer,
                               const RoundRequest& request,
                               Overrides overrides,
                               Diagnostics& diagnostics);

}  // namespace napkin::questions
