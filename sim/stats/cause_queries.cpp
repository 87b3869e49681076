#include "sim/stats/cause_queries.h"

#include <algorithm>
#include <tuple>

#include "sim/stats/fullness.h"

namespace napkin {

std::vector<Sender> senders_in(const ComponentResult& component, Phase phase) {
  constexpr double kSampleMin = 10;
  std::vector<Sender> senders;
  double all = 0;
  for (const Sender& sender : component.senders) {
    const auto width = sender.sample.windows().width();
    if (const auto count =
            static_cast<double>(sender.sample.total(phase.since / width * width, phase.until));
        count > 0) {
      senders.push_back(
          {.component = sender.component, .operation = sender.operation, .share = count});
      all += count;
    }
  }
  for (Sender& sender : senders) {
    sender.share /= all;
  }
  std::ranges::sort(senders, {}, [](const Sender& one) {
    return std::tuple(-one.share, one.component, one.operation);
  });
  return all < kSampleMin ? std::vector<Sender>() : senders;
}

bool is_uneven(double level, double others) {
  constexpr double kClearlyBusier = 1.5;
  return level >= kAdvisedUse && kClearlyBusier * others <= level;
}

}  // namespace napkin
