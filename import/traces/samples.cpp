#include "import/traces/samples.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <numeric>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/random/laws.h"
#include "sim/random/math.h"
#include "sim/random/special_functions.h"

namespace napkin::traced {

namespace {

constexpr double kShortestTime = 1000;
constexpr std::size_t kDiscreteMax = 10;

std::size_t rank_of(std::size_t size, double share) {
  const double rank = std::ceil(share * static_cast<double>(size) - 1e-9);
  return std::clamp(static_cast<std::size_t>(rank), std::size_t{1}, size) - 1;
}

/// The squared coefficient of variation of the samples, raised to a power.
double spread_of_power(Samples samples, double power) {
  for (double& sample : samples) {
    sample = math::pow(sample, power);
  }
  return variance_of(samples) / (mean_of(samples) * mean_of(samples));
}

/// Adds the point that is farthest from the lines between the chosen points, until all are near
/// (Douglas and Peucker). The axes are those on which the distribution is linear.
std::vector<laws::Percentile> chosen_percentiles(const std::vector<laws::Percentile>& all) {
  constexpr std::size_t kPointsMax = 10;
  constexpr double kDistanceMax = 0.04;
  const double median = all[all.size() / 2].value;
  const std::vector<double> xs =
      collected(all, [](const laws::Percentile& one) { return math::inverse_normal(one.level); });
  std::vector<std::size_t> chosen{0, all.size() - 1};
  while (chosen.size() < kPointsMax) {
    std::pair<double, std::size_t> farthest{kDistanceMax, 0};
    for (std::size_t piece = 1; piece < chosen.size(); ++piece) {
      const std::size_t low = chosen[piece - 1];
      const std::size_t high = chosen[piece];
      for (std::size_t index = low + 1; index < high; ++index) {
        const double line =
            all[low].value * math::pow(all[high].value / all[low].value,
                                       (xs[index] - xs[low]) / (xs[high] - xs[low]));
        // Times far below the median matter little, and the last thousandth is noisy.
        const double scale = std::max(all[index].value, median) * (all[index].level > 0.99 ? 3 : 1);
        farthest = std::max(farthest, {std::abs(line - all[index].value) / scale, index});
      }
    }
    if (farthest.second == 0) {
      break;
    }
    chosen.insert(std::ranges::upper_bound(chosen, farthest.second), farthest.second);
  }
  return collected(chosen, [&all](std::size_t index) { return all[index]; });
}

std::string percentiles_text(const Samples& sorted, bool must_keep_mean) {
  std::vector<double> levels;
  for (int percent = 1; percent < 100; ++percent) {
    levels.push_back(percent / 100.0);
  }
  const std::vector<laws::Percentile> chosen =
      chosen_percentiles(collected(joined(levels, {0.995, 0.999, 0.9999}), [&sorted](double level) {
        return laws::Percentile{level,
                                std::max(kShortestTime, sorted[rank_of(sorted.size(), level)])};
      }));
  const double exact = mean_of(sorted) / laws::through_percentiles(chosen).mean();
  const double factor = must_keep_mean ? exact : std::clamp(exact, 0.97, 1.03);
  const std::vector<std::string> points = collected(chosen, [factor](const laws::Percentile& one) {
    return fmt::format(
        "p{:.4g}: {}", 100 * one.level, time_text(std::max(1.0, factor * one.value)));
  });
  return fmt::format("{{percentiles: {{{}}}}}", fmt::join(points, ", "));
}

std::string discrete_text(const std::vector<std::string>& values,
                          const std::map<double, std::size_t>& counts) {
  const std::vector<std::size_t> weights =
      collected(counts, [](const auto& one) { return one.second; });
  return values.size() == 1 ? values.front()
                            : fmt::format("{{discrete: {{values: [{}], weights: [{}]}}}}",
                                          fmt::join(values, ", "),
                                          fmt::join(weights, ", "));
}

}  // namespace

double mean_of(const Samples& samples) {
  return std::accumulate(samples.begin(), samples.end(), 0.0) /
         static_cast<double>(std::max<std::size_t>(samples.size(), 1));
}

double variance_of(const Samples& samples) {
  const double mean = mean_of(samples);
  return mean_of(
      collected(samples, [mean](double sample) { return (sample - mean) * (sample - mean); }));
}

double quantile_of(Samples samples, double share) {
  if (samples.empty()) {
    return 0;
  }
  const auto at = samples.begin() + static_cast<std::ptrdiff_t>(rank_of(samples.size(), share));
  std::nth_element(samples.begin(), at, samples.end());
  return *at;
}

Samples reshaped(Samples samples, double mean, double variance) {
  constexpr std::size_t kSearchedSamplesMax = 5000;
  for (double& sample : samples) {
    sample = std::max(sample, 1.0);
  }
  Samples few;
  for (std::size_t index = 0; index < samples.size();
       index += 1 + samples.size() / kSearchedSamplesMax) {
    few.push_back(samples[index]);
  }
  const double wanted = variance / (mean * mean) * spread_of_power(few, 1) /
                        std::max(spread_of_power(samples, 1), 1e-12);
  double low = 0;
  double high = 2;
  for (int step = 0; step < 12; ++step) {
    const double middle = (low + high) / 2;
    (spread_of_power(few, middle) < wanted ? low : high) = middle;
  }
  for (double& sample : samples) {
    sample = math::pow(sample, (low + high) / 2);
  }
  const double factor = mean / mean_of(samples);
  return collected(samples, [factor](double sample) { return factor * sample; });
}

std::string time_text(double nanoseconds) {
  return format_quantity(QuantityKind::kDuration, round_to_digits(std::max(nanoseconds, 0.0), 3));
}

std::string times_text(Samples samples, bool must_keep_mean) {
  for (double& sample : samples) {
    sample = std::max(sample, 0.0);
  }
  std::ranges::sort(samples);
  if (samples.back() <= 1.02 * samples.front()) {
    return time_text(mean_of(samples));
  }
  std::map<double, std::size_t> counts;
  for (std::size_t index = 0; index < samples.size() && counts.size() <= kDiscreteMax; ++index) {
    ++counts[round_to_digits(samples[index], 3)];
  }
  return counts.size() > kDiscreteMax
             ? percentiles_text(samples, must_keep_mean)
             : discrete_text(
                   collected(counts, [](const auto& one) { return time_text(one.first); }), counts);
}

std::string counts_text(Samples counts) {
  std::map<double, std::size_t> weights;
  for (const double count : counts) {
    ++weights[count];
  }
  if (weights.size() > kDiscreteMax) {  // the means of parts, which are narrower in the tail
    weights.clear();
    std::ranges::sort(counts);
    auto begin = counts.begin();
    for (const double share : {0.15, 0.3, 0.45, 0.6, 0.75, 0.85, 0.93, 0.98, 0.995, 1.0}) {
      const auto end =
          counts.begin() + static_cast<std::ptrdiff_t>(rank_of(counts.size(), share)) + 1;
      if (end > begin) {
        weights[std::round(mean_of({begin, end}))] += static_cast<std::size_t>(end - begin);
      }
      begin = end;
    }
  }
  return discrete_text(
      collected(weights, [](const auto& one) { return fmt::format("{:.0f}", one.first); }),
      weights);
}

std::vector<std::string> shares_text(const std::vector<double>& counts) {
  constexpr double kWhole = 1'000'000;
  const double all = std::accumulate(counts.begin(), counts.end(), 0.0);
  std::vector<double> parts = collected(counts, [all](double count) {
    return std::max(1.0, std::round(round_to_digits(kWhole * count / all, 3)));
  });
  *std::ranges::max_element(parts) += kWhole - std::accumulate(parts.begin(), parts.end(), 0.0);
  return collected(parts, [](double part) { return fmt::format("{}%", part / (kWhole / 100)); });
}

}  // namespace napkin::traced
