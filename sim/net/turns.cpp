#include "sim/net/turns.h"

namespace napkin {

constinit thread_local Turns::Early Turns::early{};

void Turns::run(std::size_t region, const std::function<void()>& window) {
  early = {this, region};
  window();
  early = {};
  lanes_[region].has_ended = 1;
  lanes_[region].has_ended.notify_all();
}

void Turns::end_window() {
  join_notes(lanes_.size());
  for (Lane& lane : lanes_) {
    lane.has_ended = 0;
  }
}

void Turns::take() {
  const auto [turns, region] = std::exchange(early, {});
  if (turns == nullptr) {
    return;
  }
  for (std::size_t before = 0; before < region; ++before) {
    turns->lanes_[before].has_ended.wait(0);
  }
  turns->join_notes(region + 1);
}

void Turns::join_notes(std::size_t regions) {
  for (std::size_t region = 0; region < regions; ++region) {
    for (const std::function<void()>& note : lanes_[region].notes) {
      note();
    }
    lanes_[region].notes.clear();
  }
}

}  // namespace napkin
