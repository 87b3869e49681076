#pragma once

#include <tuple>
#include <utility>

#include "sim/yaml/node.h"

namespace napkin {

using TextPosition = std::tuple<const Source*, std::uint32_t, std::uint32_t>;

[[nodiscard]] inline TextPosition text_position(const Node& node) {
  return {node.mark().source.get(), node.mark().line, node.mark().column};
}

}  // namespace napkin
