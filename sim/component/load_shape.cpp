#include "sim/component/load_shape.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"

namespace napkin {

Time LoadShape::peak_after(Time since) const {
  return period > Duration{0} ? since + (peak_at + period - since % period) % period : peak_at;
}

KeyChange LoadShape::with_spikes(const std::vector<Spike>& others) const {
  const std::vector<std::string> items = collected(others, [](const Spike& spike) {
    return fmt::format("{{at: {}, for: {}, times: {}}}",
                       format_quantity(spike.at),
                       format_quantity(spike.lasting),
                       format_quantity(QuantityKind::kNumber, spike.times));
  });
  return {spikes_key, fmt::format("[{}]", fmt::join(items, ", "))};
}

}  // namespace napkin
