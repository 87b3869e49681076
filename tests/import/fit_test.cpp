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

TEST(RangeFit, KeepsEachSplitOfATimeThatTheLatenciesCannotTell) {
  const std::vector<LoadStep> steps{{.load = 10, .latencies = {{0.5, 22e6}}}};
  const auto sum = [](const GridPoint& point, const LoadStep& step) {
    return Prediction{.step = step,
                      .latencies = {point.empty() ? 1e9 : 1e6 * (2 + point[0] + point[1])}};
  };
  const Fit fit = fit_ranges(steps, 10, {2, 18}, sum, {0, 1});
  EXPECT_EQ(fit.lowest, (GridPoint{0, 0}));
  EXPECT_GE(fit.highest[0], 20);
  EXPECT_GE(fit.highest[1], 20);

  const auto only_second = [](const GridPoint& point, const LoadStep& step) {
    return Prediction{.step = step, .latencies = {point.empty() ? 1e9 : 1e6 * (2 + point[1])}};
  };
  EXPECT_TRUE(fit_ranges(steps, 10, {2, 18}, only_second, {0, 1}).rivals.empty());
}

}  // namespace
}  // namespace napkin::traced
