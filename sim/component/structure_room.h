#pragma once

#include <string>
#include <string_view>

#include "sim/yaml/node.h"

namespace napkin {

/// The items from which on a structure no longer does its job. A run rarely has so many.
struct StructureRoom {
  double items = 0;          ///< 0: no limit
  std::string operation{};   ///< that adds one
  std::string key{};         ///< that gives more room
  bool is_of_shard = false;  ///< otherwise all shards share it
};

using RoomReader = StructureRoom (*)(const Node& keys);

/// For registrations, before main().
void declare_room(std::string_view kind, RoomReader read);

/// That of a component or a held structure, whose keys are valid.
[[nodiscard]] StructureRoom room_of(const Node& keys);

}  // namespace napkin
