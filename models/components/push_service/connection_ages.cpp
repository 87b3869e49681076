#include "models/components/push_service/connection_ages.h"

#include <algorithm>
#include <cstddef>

namespace napkin::components {

namespace {

constexpr Duration kAgeLeast = 1ms;

}  // namespace

ConnectionAges::ConnectionAges(Kernel& kernel,
                               Law age,
                               RandomStream random,
                               First first,
                               std::function<void(std::uint64_t user)> on_end)
    : kernel_(kernel),
      age_(std::move(age)),
      random_(random),
      first_(std::move(first)),
      on_end_(std::move(on_end)),
      timer_(kernel) {
  constexpr int kQuantiles = 256;
  double shorter = 0;
  for (int step = 0; step < kQuantiles; ++step) {
    const Duration own =
        std::max(Law::to_duration(age_.quantile((step + 0.5) / kQuantiles)), kAgeLeast);
    ages_.push_back(static_cast<double>(own.count()));
    lived_.push_back(shorter + ages_.back() * (kQuantiles - step));
    shorter += ages_.back();
  }
  schedule();
}

void ConnectionAges::open(std::uint64_t user) {
  const Time end =
      add_saturating(kernel_.now(), std::max(age_.sample_duration(random_), kAgeLeast));
  newest_[user] = end;
  ends_.emplace(end, user);
  if (ends_.top().first == end) {
    schedule();
  }
}

/// In renewal theory, the share of the connections that end within a time t is the mean of
/// min(age, t), divided by the mean age.
Time ConnectionAges::end_of_first(std::uint64_t index) const {
  if (index >= first_.count) {
    return kTimeMax;
  }
  const double lived =
      lived_.back() * (static_cast<double>(index) + 0.5) / static_cast<double>(first_.count);
  const auto step =
      static_cast<std::size_t>(std::ranges::lower_bound(lived_, lived) - lived_.begin());
  return Law::to_duration(ages_[step] -
                          (lived_[step] - lived) / static_cast<double>(ages_.size() - step));
}

void ConnectionAges::end_due() {
  // A step that is prime to their number reaches each of the first users once, in a mixed order.
  constexpr std::uint64_t kStep = 4'294'967'291;
  for (; end_of_first(next_first_) <= kernel_.now(); ++next_first_) {
    const std::uint64_t user = first_.user(next_first_ * kStep % first_.count);
    if (!newest_.contains(user)) {
      on_end_(user);
    }
  }
  while (!ends_.empty() && ends_.top().first <= kernel_.now()) {
    const auto [end, user] = ends_.top();
    ends_.pop();
    if (newest_.at(user) == end) {
      on_end_(user);
    }
  }
  schedule();
}

void ConnectionAges::schedule() {
  const Time next =
      std::min(end_of_first(next_first_), ends_.empty() ? kTimeMax : ends_.top().first);
  if (next != kTimeMax) {
    timer_.set(std::max(next - kernel_.now(), Duration::zero()), [this] { end_due(); });
  }
}

}  // namespace napkin::components
