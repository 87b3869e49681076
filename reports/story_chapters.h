#pragma once

#include <chrono>
#include <vector>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// Episodes of several operations that overlap.
struct Chapter {
  std::vector<const Episode*> episodes{};
  const Episode* worst = nullptr;
  std::chrono::nanoseconds until{};
  std::vector<const Episode*> repeats{};  ///< the worst episodes of later chapters of its event
};

/// By time. They point into `result`.
[[nodiscard]] std::vector<Chapter> chapters_of(const RunResult& result);

}  // namespace napkin::reports
