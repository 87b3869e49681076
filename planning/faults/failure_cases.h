#pragma once

#include <cstdint>
#include <string>  // string
#include <vector>  // vector

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Parts of a system that fail together.
struct FailureCase {
  std::string group;                      ///< the name that the user wrote: "web", "zone"
  std::vector<std::string> addresses;     ///< "web[2]", "rows.shard[0].primary", "region.zone[1]"
  Duration outage_max = Duration::max();  ///< the longest outage that the user accepts

  /// "web[0] and rows.shard[0].primary".
  [[nodiscard]] std::string text() const;
};

/// A component of which only some instances fail in the cases.
struct InstanceSample {
  std::string name;
  std::size_t chosen = 0;
  std::size_t all = 0;
};

struct FailureCases {
  std::vector<FailureCase> cases{};
  std::vector<InstanceSample> samples{};
};

enum class Sampling : std::uint8_t {
  kWide,
  kBusiest,  ///< no more instances than needed, for a search that tests many variants
};

/// Reads `any 1 of web, rows, zone`, and returns each combination of as many instances. `web`
/// stands for each instance of this component, `zone` for each zone, and `region` for each region;
/// an address stands for itself. Without `any N of`, one part fails at a time.
///
/// A component with many instances is represented by a sample: the busiest instances in the
/// `healthy` run, all copies of their data, and evenly chosen others. Reports unknown names, and
/// more than kCasesMax combinations.
[[nodiscard]] FailureCases read_failure_cases(const ScenarioPlan& plan,
                                              const RunResult& healthy,
                                              const std::string& text,
                                              Diagnostics& diagnostics,
                                              Sampling sampling = Sampling::kWide);

/// The indices of the cases in groups. Those of a group kill instances with the same roles and
/// zones, and with the same loads in the `healthy` run.
[[nodiscard]] std::vector<std::vector<std::size_t>> equal_cases(
    const ScenarioPlan& plan, const RunResult& healthy, const std::vector<FailureCase>& cases);

/// The addresses of the instances with the highest utilisation and with the most requests.
[[nodiscard]] std::vector<std::string> busiest_addresses(const RunResult& result,
                                                         const std::string& component);

inline constexpr std::size_t kCasesMax = 100;

}  // namespace napkin
