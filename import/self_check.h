// Runs a written scenario, and compares its latencies with those of the traces.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "import/import.h"
#include "import/traces/model.h"
#include "import/writing/scenario_text.h"

namespace napkin::traced {

/// Differences above this share are reported.
inline constexpr double kDifferenceMax = 0.15;

/// p50, p90 and p99 of the successful requests in nanoseconds, and the share of failed ones.
struct Latencies {
  std::size_t requests = 0;
  std::array<double, 3> percentiles{};  ///< 0 without successful requests
  double failed = 0;
  /// For a percentile at a gap between fast and slow requests: the values that chance can give it.
  std::array<std::optional<std::pair<double, double>>, 3> gaps{};
};

struct CheckedRow {
  std::string name{};
  Latencies traced{};
  Latencies simulated{};
  double unseen = 0;  ///< the largest share by which the time before a span raises a percentile
};

struct SelfCheck {
  std::vector<CheckedRow> rows;  ///< the most frequent operation first; "all" if there are several
  double before_span = 0;        ///< mean simulated time before the first span starts
  std::string trouble;           ///< why the run does not show the traced load; may be empty

  /// The largest relative difference of a percentile that enough traces support.
  [[nodiscard]] double worst_difference() const;

  /// One sentence for each operation that differs, or one that says that none does.
  [[nodiscard]] std::vector<std::string> verdict() const;

  /// The percentiles that enough traces support, as the evidence of a scenario with this load.
  [[nodiscard]] EvidenceKeys evidence(double load, double latency_limit) const;

  /// For a terminal.
  [[nodiscard]] std::string table() const;
};

/// Throws ScenarioError if the text is no valid scenario. The user has not seen this text, so each
/// mistake names its origin in the files of `options`.
[[nodiscard]] CompiledScenario load_written(const ImportOptions& options,
                                            const WrittenScenario& written,
                                            const std::vector<std::string>& settings = {});

/// Throws ScenarioError.
[[nodiscard]] SelfCheck check_model(const Requests& requests,
                                    const Facts& facts,
                                    const Model& model,
                                    const ImportOptions& options);

}  // namespace napkin::traced
