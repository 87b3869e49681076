#include "import/traces/place_fit.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <queue>
#include <span>

#include "sim/random/math.h"

namespace napkin::traced {

namespace {

constexpr std::size_t kPlacesTriedMax = 64;
constexpr std::size_t kVisitsTriedMax = 20'000;
constexpr std::size_t kFreeVisitsMin = 20;

/// For each visit, the time until one of the places is free.
Samples waits_for_places(std::span<const Visit> visits, std::size_t places) {
  std::map<std::uint32_t, std::priority_queue<double, Samples, std::greater<>>> latest;
  Samples waits;
  for (const Visit& visit : visits) {
    auto& ends = latest[visit.station];
    waits.push_back(ends.size() < places ? 0 : std::max(0.0, ends.top() - visit.start));
    ends.push(visit.end);
    if (ends.size() > places) {
      ends.pop();
    }
  }
  return waits;
}

/// The distribution of the visits that found a free place.
class FreeTimes {
 public:
  FreeTimes(Samples times, double rounding)
      : times_(std::move(times)),
        mean_(std::max(mean_of(times_), 1.0)),
        variance_(variance_of(times_)),
        blur_(0.03 * mean_ + rounding) {
    std::ranges::sort(times_);
  }

  [[nodiscard]] double mean() const { return mean_; }

  [[nodiscard]] double variance() const { return variance_; }

  [[nodiscard]] double shortest() const { return times_.front() - blur_; }

  /// A small density everywhere keeps one outlier from deciding.
  [[nodiscard]] double log_density(double time) const {
    constexpr double kOutliers = 0.005;
    const double width = blur_ + 0.2 * std::sqrt(variance_);
    const double low = std::max(time - width, shortest());
    const auto near = static_cast<double>(std::ranges::upper_bound(times_, time + width) -
                                          std::ranges::lower_bound(times_, low));
    return math::log(
        kOutliers / mean_ +
        (time < shortest() ? 0 : near / static_cast<double>(times_.size()) / (time + width - low)));
  }

 private:
  Samples times_;
  double mean_;
  double variance_;
  double blur_;
};

/// One number of places, and the visits that would have queued with it.
class PlaceTrial {
 public:
  PlaceTrial(std::span<const Visit> visits, std::size_t places, double rounding)
      : rounding_(rounding) {
    const Samples waits = waits_for_places(visits, places);
    std::map<std::uint32_t, Samples> free;
    Samples all;
    for (std::size_t index = 0; index < visits.size(); ++index) {
      const double time = visits[index].end - visits[index].start;
      if (waits[index] > 0) {
        queued_.push_back({time, waits[index], visits[index].kind});
      } else {
        free[visits[index].kind].push_back(time);
        all.push_back(time);
      }
    }
    mean_ = mean_of(all);
    for (auto& [kind, times] : free) {
      if (times.size() >= kFreeVisitsMin) {
        free_.try_emplace(kind, std::move(times), rounding);
      }
    }
  }

  [[nodiscard]] bool has_queue() const { return !queued_.empty(); }

  [[nodiscard]] double mean() const { return mean_; }

  /// True if many visits would have had their place for less than half of the shortest time.
  [[nodiscard]] bool is_ruled_out() const {
    const auto is_early = [this](const Queued& one) {
      return one.time - one.wait <
             (free_.contains(one.kind) ? free_.at(one.kind).shortest() / 2 : 0) - rounding_;
    };
    return 20 * std::ranges::count_if(queued_, is_early) > std::ssize(queued_);
  }

  /// Slow periods also make overlapping visits longer. So the support is 0 unless the queue
  /// explains the whole difference, and leaves hardly any visit too little time.
  [[nodiscard]] double support_with(double outside) const {
    double support = 0;
    double count = 0;
    double early = 0;
    double excess = 0;
    double variance = 0;
    double waited = 0;
    for (const Queued& one : queued_) {
      const auto found = free_.find(one.kind);
      const double wait = one.wait - outside;
      if (found != free_.end() && wait > 0) {
        const FreeTimes& free = found->second;
        support += free.log_density(one.time - wait) - free.log_density(one.time);
        ++count;
        early += one.time - wait < free.shortest() ? 1 : 0;
        excess += one.time - wait - free.mean();
        variance += free.variance();
        waited += wait;
      }
    }
    return early <= 0.1 * count && std::abs(excess) <= 0.15 * waited + 3 * std::sqrt(variance)
               ? support
               : 0;
  }

 private:
  struct Queued {
    double time = 0;
    double wait = 0;
    std::uint32_t kind = 0;
  };

  std::vector<Queued> queued_;
  std::map<std::uint32_t, FreeTimes> free_;
  double mean_ = 0;
  double rounding_;
};

}  // namespace

PlaceFit fit_places(const std::vector<Visit>& visits,
                    double rounding,
                    std::optional<std::size_t> known) {
  constexpr int kOutsideSteps = 40;
  const std::span tried = std::span(visits).first(std::min(visits.size(), kVisitsTriedMax));
  PlaceFit best;
  for (std::size_t places = known.value_or(1); places <= known.value_or(kPlacesTriedMax);
       ++places) {
    const PlaceTrial trial(tried, places, rounding);
    if (!trial.has_queue()) {
      break;
    }
    best.fewest = trial.is_ruled_out() ? places + 1 : best.fewest;
    for (int step = 0; step < kOutsideSteps * 9 / 10; ++step) {
      const double outside = trial.mean() * step / kOutsideSteps;
      if (const double support = trial.support_with(outside); support > best.support) {
        best = {places, support, outside, trial.mean() - outside, best.fewest};
      }
    }
  }
  if (best.support >= PlaceFit::kSupportMin) {
    best.queued = waits_for_places(visits, best.places);
    for (double& wait : best.queued) {
      wait = std::max(0.0, wait - best.outside);
    }
  }
  return best;
}

}  // namespace napkin::traced
