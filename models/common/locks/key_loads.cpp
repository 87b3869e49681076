#include "models/common/locks/key_loads.h"

#include <algorithm>
#include <vector>

#include "sim/base/ranges.h"

namespace napkin::components {

Int128 KeyLoads::busy_until(const Load& load, Time now) const {
  return load.busy_ns +
         Int128{load.waiting > 0 ? capacity_ : load.units} * (now - load.since).count();
}

void KeyLoads::add(std::uint64_t key, Time now, std::int64_t units, std::int64_t waiting) {
  if (loads_.size() > forget_at_) {
    forget_calm_keys();
  }
  Load& load = loads_[key];
  load = {busy_until(load, now), now, load.units + units, load.waiting + waiting};
  busiest_ns_ = std::max(busiest_ns_, load.busy_ns);
}

void KeyLoads::count(std::uint64_t key, bool was_served) {
  if (loads_[key].busy_ns == busiest_ns_) {
    ++(was_served ? served_ : refused_);
  }
}

void KeyLoads::forget_calm_keys() {
  std::vector<Int128> times = collected(loads_, [](const auto& one) { return one.second.busy_ns; });
  const auto cut = times.end() - kKeysKept / 2;
  std::ranges::nth_element(times, cut);
  std::erase_if(loads_, [&cut](const auto& one) {
    return one.second.units + one.second.waiting == 0 && one.second.busy_ns <= *cut;
  });
  forget_at_ = kKeysKept + 2 * loads_.size();
}

ResourceState KeyLoads::state(Time now) const {
  ResourceState state{.name = {},
                      .role = ResourceRole::kHeld,
                      .capacity = capacity_,
                      .busy_ns = busiest_ns_,
                      .served = served_,
                      .refused = refused_};
  for (const auto& [key, load] : loads_) {
    if (const Int128 busy_ns = busy_until(load, now); busy_ns >= state.busy_ns) {
      state.busy_ns = busy_ns;
      state.waiting = load.waiting;
    }
  }
  state.arrived = served_ + refused_ + state.waiting;
  return state;
}

}  // namespace napkin::components
