// Statistics of measured times, and their text in a scenario. Times are in nanoseconds.
#pragma once

#include <string>
#include <vector>

namespace napkin::traced {

using Samples = std::vector<double>;

/// The next three functions return 0 without samples.
[[nodiscard]] double mean_of(const Samples& samples);
[[nodiscard]] double variance_of(const Samples& samples);

/// The smallest value that this share of the samples does not exceed.
[[nodiscard]] double quantile_of(Samples samples, double share);

/// Raises the samples to a power and scales them, so that they get this mean and about this
/// variance. Their order stays. Negative samples count as 0.
[[nodiscard]] Samples reshaped(Samples samples, double mean, double variance);

/// With three digits: "1.25ms".
[[nodiscard]] std::string time_text(double nanoseconds);

/// A constant, a few values with their weights, or the percentiles that describe the samples within
/// 4%. The percentiles are scaled to the mean of the samples: exactly with `must_keep_mean`, and
/// otherwise by at most 3%, so that a few extreme samples do not raise all percentiles.
[[nodiscard]] std::string times_text(Samples samples, bool must_keep_mean);

/// A constant or a discrete distribution of whole numbers.
[[nodiscard]] std::string counts_text(Samples counts);

/// Percentages in proportion to the counts, which add up to exactly 100%.
[[nodiscard]] std::vector<std::string> shares_text(const std::vector<double>& counts);

}  // namespace napkin::traced
