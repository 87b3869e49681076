#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/component/critical_path.h"
#include "sim/stats/cause.h"

namespace napkin {

/// Even samples of the requests of one operation that count against an objective, and one of all
/// its failed requests. Each keeps the requests with the smallest hashes.
class VictimSample {
 public:
  struct Rule {
    std::optional<std::size_t> objective{};
    Time since{0};  ///< of the end of a request
    Time until = kTimeMax;
    Duration slower_than = kNever;
    bool counts_failed = true;
  };

  void add(const Rule& rule);

  /// Counts a finished request, and returns true if it must be kept.
  [[nodiscard]] bool count(std::uint32_t trace, const HopSpan& request) {
    return (request.ended_at - request.sent > slower_than_ || !is_answer(request.status)) &&
           count_victim(trace, request);
  }

  /// Requires: `count` has just returned true for this request.
  void keep(std::uint32_t trace, const CriticalPath& path);

  /// Adds the victims so far, also those that are not kept.
  void add_counts(std::vector<std::int64_t>& by_objective) const;

  /// Forgets the requests, and keeps the rules.
  void clear();

  /// `users` is where the requests begin.
  [[nodiscard]] std::vector<Victim> victims(const std::string& operation,
                                            const CallEnd& users) const;

 private:
  struct Kept {
    HopSpan request;
    CriticalPath::Course course;
  };

  struct Sample {
    Rule rule{};
    std::int64_t victims = 0;
    std::map<std::uint64_t, Kept> kept{};  // by hash
    bool wants_last = false;
  };

  [[nodiscard]] bool count_victim(std::uint32_t trace, const HopSpan& request);

  Duration slower_than_ = kNever;  // the least of all rules
  std::vector<Sample> samples_;
};

}  // namespace napkin
