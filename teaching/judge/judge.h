// Judges a design in the rounds of a question.
//
// A round is passed only if each of its runs meets all objectives and leaves no part overloaded.
// The last round compares the price of the machines with the budget.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "planning/cost/bill.h"
#include "planning/runner.h"
#include "teaching/judge/real_data.h"
#include "teaching/judge/real_load.h"
#include "teaching/judge/round_faults.h"
#include "teaching/questions/question.h"
#include "teaching/questions/risky_steps.h"

namespace napkin::planning {

/// The cause of a lost or undecided round.
enum class RoundFlaw : std::uint8_t {
  kNone,
  kWrongAnswers,
  kObjective,
  kUnmeasured,  ///< an objective has no value, because the design gave no answer to measure
  kOverload,    ///< the objectives hold only because the run is short
  kStopped,     ///< a budget or a signal ended a run
  kPrice,
  kRealLoad,  ///< a resource would be too busy at the size of the story
  kRealData,  ///< the disks would be too small, or old records are dropped
  kStorm,     ///< retries flood a dependency that is away
};

/// The most attempts at an absent dependency, for each call of its outage.
inline constexpr double kTriesMax = 20;

/// The outcome of the experiments for a lost round.
struct Mending {
  std::vector<std::string> settings{};  ///< win it, and lose no other round; empty: none was found
  std::size_t variants = 0;             ///< that were judged
  double dollars = 0;                   ///< a month, with the settings
};

struct JudgedRound {
  std::string name{};
  std::string title{};
  std::vector<std::string> hints{};
  Verdict verdict = Verdict::kInconclusive;
  RoundFlaw flaw = RoundFlaw::kStopped;
  std::size_t runs = 0;
  std::size_t runs_lost = 0;
  std::uint64_t events = 0;  ///< of all its runs
  /// The run that shows the verdict: the first lost one, else the closest. Null for the budget, and
  /// if no run began.
  std::shared_ptr<const RunResult> result{};
  std::size_t objective = 0;  ///< the index of the decisive objective in `result`
  RoundFault fault{};         ///< of this run; empty without one
  Time fault_at{0};
  Time moment{0};            ///< at which a replay shows the cause
  std::string view{};        ///< the component to look at; may be empty
  std::string_view grade{};  ///< for which it counts: "works", "scales", "survives" or "cheap"
  bool is_after_years = false;
  bool is_outage = false;     ///< a dependency stays away
  double tries = 0;           ///< at that dependency in `result`, for each call
  bool lacks_victim = false;  ///< the design has no part with the role of the fault
  /// The measure `lost` of a store in `result`, if it is above 0 although no answer was wrong.
  std::optional<NamedValue> unseen_loss{};
  std::vector<RealLoad> loads{};  ///< at the real size
  std::vector<CacheHits> caches{};
  std::optional<Mending> mending{};    ///< only if its hint was requested
  double busy_max = 1;                 ///< the limit of `loads`
  bool has_survivors = false;          ///< `loads` are those of the peak, after the fault
  bool blames_tester = false;          ///< the recorded cause lies in a component of the question
  std::string says{};                  ///< the question's sentence about the flaw; may be empty
  std::vector<std::string> missing{};  ///< the kinds and calls to which the hints lead
  std::string flaw_name{};             ///< the same for rounds that one flaw has lost; may be empty
  double more_needed = 1;  ///< its cure needs this times the capacity of the first such round's
  /// The step that has lost the round. Only the first lost round is searched for it.
  std::optional<questions::RiskyStep> step{};
};

struct DesignVerdict {
  std::shared_ptr<const questions::Question> question{};
  std::vector<JudgedRound> rounds{};
  Bill bill{};  ///< of the design with its disks, without the components of the question
  std::uint64_t seed = 0;
  BudgetKeys budget{};                 ///< of each run
  std::vector<Diagnostic> warnings{};  ///< about the answer
  std::vector<RealStore> stores{};

  [[nodiscard]] std::size_t passed() const;

  /// The least favourable verdict of all rounds.
  [[nodiscard]] Verdict verdict() const;
};

struct JudgeRequest {
  LoadRequest answer;
  std::shared_ptr<const questions::Question> question;
  Runner runner;  ///< `run` and `load` are called on several threads at once
  PriceBook prices{};
  int threads = 1;
  std::string round{};   ///< the only one to judge; empty: all. Requires: the question has it
  bool explains = true;  ///< false: no further run for the sake of a hint
};

/// The round `peak`, or else the first one with the whole fleet; nothing if the question has no
/// real size.
[[nodiscard]] std::optional<std::size_t> peak_round_of(const questions::Question& question);

/// The verdict does not depend on the number of threads. Throws ScenarioError before the first run
/// if the answer or a round has a mistake.
[[nodiscard]] DesignVerdict judge_design(const JudgeRequest& request);

}  // namespace napkin::planning
