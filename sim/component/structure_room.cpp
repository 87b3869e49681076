#include "sim/component/structure_room.h"

#include <map>

namespace napkin {

namespace {

std::map<std::string_view, RoomReader>& room_readers() {
  static std::map<std::string_view, RoomReader> readers;
  return readers;
}

}  // namespace

void declare_room(std::string_view kind, RoomReader read) {
  room_readers()[kind] = read;
}

StructureRoom room_of(const Node& keys) {
  const auto found = room_readers().find(keys.at("kind").text());
  return found == room_readers().end() ? StructureRoom() : found->second(keys);
}

}  // namespace napkin
