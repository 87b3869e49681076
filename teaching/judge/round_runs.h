// Loads a design for each round of a question, and runs it. judge.h gives the verdicts.
#pragma once

#include <cstddef>
#include <functional>
#include <string_view>
#include <vector>

#include "teaching/judge/judge.h"
#include "teaching/judge/round_verdict.h"
#include "teaching/questions/answer_loading.h"

namespace napkin::planning {

/// Rounds are indices into those of the question.
class RoundRuns {
 public:
  using Job = std::function<void()>;

  /// Loads all rounds, and runs none. `request` must outlive it. Throws ScenarioError.
  explicit RoundRuns(const JudgeRequest& request);

  /// The design with the sizes that its file states.
  [[nodiscard]] const ScenarioPlan& fleet() const { return fleet_.plan; }

  /// Without its losses.
  [[nodiscard]] const CompiledScenario& scenario(std::size_t round) const {
    return scenarios_[round];
  }

  /// One for each loss of a round, or else one. A run that has not begun has no result.
  [[nodiscard]] std::vector<RoundRun>& of(std::size_t round) { return runs_[round]; }

  [[nodiscard]] const std::vector<RoundRun>& of(std::size_t round) const { return runs_[round]; }

  /// The first round; null if it did not run to its end.
  [[nodiscard]] const RunResult* healthy() const;

  /// True if the request asks for the verdict of this round.
  [[nodiscard]] bool is_wanted(std::string_view round) const;
  [[nodiscard]] bool is_needed(std::size_t round) const;
  [[nodiscard]] bool has_data() const;

  /// True if the servers that the round's loss leaves must carry the real peak.
  [[nodiscard]] static bool has_survivors(const questions::Round& keys);

  [[nodiscard]] CompiledScenario load(const questions::RoundRequest& variant) const;
  [[nodiscard]] CompiledScenario load(std::size_t round,
                                      const RoundFault& fault,
                                      std::vector<KeyChange> changes = {}) const;

  void simulate(const CompiledScenario& scenario, RoundRun& run) const;
  void run_without_losses();

  /// Adds a job for each loss of a round. Requires: a healthy run.
  void add_losses(std::size_t round, const questions::LossKeys& loss, std::vector<Job>& jobs);
  void run_all(const std::vector<Job>& jobs) const;

 private:
  [[nodiscard]] CompiledScenario read(const LoadRequest& request) const;

  const JudgeRequest& request_;
  const questions::Question& question_;
  CompiledScenario fleet_;
  // By round:
  std::vector<questions::RoundRequest> variants_;
  std::vector<CompiledScenario> scenarios_;
  std::vector<std::vector<RoundRun>> runs_;
};

}  // namespace napkin::planning
