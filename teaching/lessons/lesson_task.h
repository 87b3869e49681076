// Protects the task of a lesson.
//
// The learner edits a file that also has the load, the faults and the objectives. So a file with
// `lesson: NAME` is compared with the shipped scenario, after its parameters and settings. Only the
// changes that the lesson lists may differ; lesson.h describes the list.
#pragma once

#include <optional>

#include "sim/yaml/node.h"
#include "teaching/lessons/lesson.h"

namespace napkin::cli {

/// The lesson that a scenario names; nothing if it names none. Throws ScenarioError for an unknown
/// lesson, and for each change that the task does not allow. Requires a valid scenario.
[[nodiscard]] std::optional<Lesson> check_lesson_changes(const Node& root);

}  // namespace napkin::cli
