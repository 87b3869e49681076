#include "import/calibration/fit.h"

#include <vector>

#include <gtest/gtest.h>

namespace napkin::traced {
namespace {

TEST(RangeFit, KeepsTheWrittenValuesIfItFindsNoBetterOnes) {
  const auto best_beside = [](double written) {
    const auto predict = [written](const GridPoint& point, const LoadStep& step) {
      return Prediction{.step = step,
                        .latencies = {point.empty() ? written : 10e6 * (1 + point[0])}};
    };
    const std::vector<LoadStep> steps{{.load = 10, .latencies = {{0.5, 23e6}}},
                                      {.load = 20, .latencies = {{0.5, 23e6}}}};
    return fit_ranges(steps, 20, {2}, predict).best;
  };
  EXPECT_EQ(best_beside(22e6), GridPoint());
  EXPECT_EQ(best_beside(29e6), GridPoint{1});
}

}  // namespace
}  // namespace napkin::traced
