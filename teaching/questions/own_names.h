#pragma once

#include "sim/yaml/node.h"
#include "teaching/questions/question.h"

namespace napkin::questions {

/// The answer with `my_` before each of its names that the question uses too.
[[nodiscard]] Node with_own_names(const Node& answer, const Question& question);

}  // namespace napkin::questions
