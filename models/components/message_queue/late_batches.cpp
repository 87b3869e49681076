#include "models/components/message_queue/late_batches.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/numbers.h"
#include "sim/base/quantity.h"
#include "sim/random/law.h"

namespace napkin::components {

/// The clocks of several regions differ, so time may seem to run backwards.
Duration LateBatches::busy_until(Time now) const {
  const Time until = running_ > 0 ? now : std::min(now, expected_until_);
  return busy_ + std::max(until - changed_, Duration::zero());
}

void LateBatches::on_late(Time now) {
  busy_ = busy_until(now);
  changed_ = std::max(changed_, now);
  ++late_;
  ++running_;
}

/// The same messages are late again after one limit and a rebalance.
void LateBatches::on_end(Time now, Duration limit) {
  busy_ = busy_until(now);
  changed_ = std::max(changed_, now);
  --running_;
  expected_until_ = add_saturating(add_saturating(now, limit), limit);
}

void LateBatches::note_time(Duration took, std::int64_t messages) {
  if (took > longest_) {
    longest_ = took;
    messages_ = messages;
  }
}

ResourceState LateBatches::state(Time now, std::int64_t owed, Duration limit) const {
  return {.name = {},
          .busy_ns = busy_until(now).count(),
          .arrived = done_ + owed,
          .served = done_,
          .waiting = owed,
          .key = {.value = static_cast<double>(limit.count()),
                  .is_duration = true,
                  .needed = static_cast<double>(std::max(longest_, limit / 2).count())}};
}

std::optional<std::string> LateBatches::warning(const std::string& consumer,
                                                Duration limit,
                                                const std::string& limit_key,
                                                const std::string& size_key,
                                                bool has_duplicates) const {
  if (late_ == 0) {
    return std::nullopt;
  }
  std::string text = fmt::format("{} of {} took longer than {} ({}){}",
                                 late_ == 1 ? "1 batch" : fmt::format("{} batches", late_),
                                 consumer,
                                 limit_key,
                                 format_quantity(limit),
                                 has_duplicates ? ", so the work was repeated" : "");
  if (messages_ > 0) {
    const Duration took =
        Law::to_duration(round_to_digits(static_cast<double>(longest_.count()), 2));
    text += fmt::format("; the longest had {} and took {}",
                        messages_ == 1 ? "1 message" : fmt::format("{} messages", messages_),
                        format_quantity(took));
  }
  return fmt::format(
      "{}; raise {}{}", text, limit_key, messages_ == 1 ? "" : ", or lower " + size_key);
}

}  // namespace napkin::components
