#include "cli/learn/judged_file.h"

#include <algorithm>
#include <cstdio>
#include <mutex>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "cli/price_arguments.h"
#include "cli/process/deadline.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/notices.h"
#include "reports/files/result_folder.h"
#include "reports/teaching/hint_text.h"
#include "reports/teaching/round_result.h"
#include "reports/teaching/round_text.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/scenario/bases.h"
#include "sim/yaml/files.h"
#include "sim/yaml/loader.h"
#include "teaching/judge/mending.h"
#include "teaching/questions/answer.h"

namespace napkin::cli {

namespace {

void check_round(const questions::Question& question, const std::string& round) {
  std::vector<std::string> names =
      collected(question.rounds, &questions::Named<questions::Round>::value_type::first);
  names.emplace_back(questions::kBudgetRound);
  Diagnostics diagnostics;
  if (!round.empty() && find_in(names, round) == nullptr) {
    diagnostics.error(
        Mark{}, "the question has no round " + quote(round), suggestion(round, names));
  }
  diagnostics.throw_if_any();
}

/// Writes the results of the rounds that have something to show, and removes those of an earlier
/// attempt, unless this one was stopped. Returns an exit status.
int write_replays(const JudgeOptions& options,
                  const planning::DesignVerdict& verdict,
                  reports::JudgedAnswer& answer) {
  const bool is_stopped =
      Interrupt::signal() != 0 ||
      find_in(verdict.rounds, planning::RoundFlaw::kStopped, &planning::JudgedRound::flaw) !=
          nullptr;
  for (const planning::JudgedRound& round : verdict.rounds) {
    const std::filesystem::path folder = options.folder / round.name;
    if (!round.result || (round.verdict == Verdict::kMet && options.round.empty())) {
      const std::vector<std::string> files = reports::content_of_result_folder(folder).files;
      if (!is_stopped && find_in(files, kResultFile) != nullptr &&
          reports::inspect_result_folder(folder) == reports::FolderState::kWhole) {
        std::error_code ignored;
        std::filesystem::remove_all(folder, ignored);
      }
      continue;
    }
    RunResult result = reports::result_of_round(verdict, round);
    const SavedFolder saved = try_to_write_results(
        result, {}, folder, {.force = options.force, .bytes_max = verdict.budget.output});
    tell_of_saving(saved);
    if (saved.path.empty()) {
      return kBadInput;
    }
    if (round.result->complete && !result.complete) {
      return trouble_status_of(result);  // the files exceed their budget
    }
    answer.replays[round.name] =
        (saved.path / "report.html").string() + reports::replay_place(round);
  }
  return kMet;
}

int status_of_rounds(const planning::DesignVerdict& verdict) {
  int status = status_of(verdict.verdict());
  for (const planning::JudgedRound& round : verdict.rounds) {
    if (round.flaw == planning::RoundFlaw::kStopped) {
      status = worse_of(status, kStopped);
    } else if (round.result) {
      status = worse_of(status, trouble_status_of(*round.result));
    }
  }
  return status;
}

/// Shows how many rounds have begun, and erases this line at the end.
class RoundProgress {
 public:
  RoundProgress(const JudgeOptions& options, const questions::Question& question)
      : is_shown_(options.shows_progress && options.round.empty()),
        rounds_(question.rounds.size() + 1) {}

  RoundProgress(const RoundProgress&) = delete;
  RoundProgress& operator=(const RoundProgress&) = delete;

  ~RoundProgress() {
    if (is_shown_) {
      erase_progress();
    }
  }

  /// All runs of a round have the same name. May be called on any thread.
  void begin_run(const std::string& name) {
    const std::lock_guard lock(mutex_);
    add_once(begun_, name);
    if (is_shown_) {
      show_count("", begun_.size() - 1, rounds_, "rounds");
    }
  }

 private:
  bool is_shown_;
  std::size_t rounds_;  // with the budget
  std::mutex mutex_;
  std::vector<std::string> begun_;
};

}  // namespace

std::shared_ptr<const questions::Question> question_for(const JudgeOptions& options) {
  Diagnostics diagnostics;
  Node root = load_file(scenario_path(options.answer.file), diagnostics);
  root = root.is_map() && diagnostics.empty() ? with_bases(root, diagnostics) : root;
  diagnostics.throw_if_any();
  const bool has_question = options.question && !questions::is_question(root);
  auto question = has_question ? options.question : questions::question_of(root, diagnostics);
  if (!question && diagnostics.empty()) {
    diagnostics.error(
        root ? root.mark() : Mark{},
        "this file answers no question",
        "write answers: QUESTION; napkin check judges a scenario by its own objectives");
  }
  diagnostics.throw_if_any();
  return question;
}

JudgedFile judge_file(const JudgeOptions& options) {
  const std::shared_ptr<const questions::Question> question = question_for(options);
  check_round(*question, options.round);
  planning::Runner runner =
      runner_of(options.answer, {.threads = 1, .quiet = true}, !options.folder.empty());
  runner.go_on = command_goes_on;
  RoundProgress progress(options, *question);
  runner.run = [&progress, run = runner.run](
                   const CompiledScenario& round, const Study& study, const Steering& steering) {
    progress.begin_run(round.plan.keys.name);
    return run(round, study, steering);
  };
  planning::JudgeRequest request{.answer = request_of(options.answer),
                                 .question = question,
                                 .runner = std::move(runner),
                                 .prices = read_prices(question->prices.string()),
                                 .threads = threads_of(options.how),
                                 .round = options.round};
  planning::DesignVerdict verdict = planning::judge_design(request);
  const auto open = std::ranges::find_if(
      verdict.rounds, [](const auto& round) { return round.verdict != Verdict::kMet; });
  if (open != verdict.rounds.end() && open->flaw != planning::RoundFlaw::kStopped &&
      options.hints >= reports::hints_of(verdict, *open).size()) {
    request.runner = runner_of(options.answer, {.threads = 1, .quiet = true}, false);
    request.runner.go_on = command_goes_on;
    open->mending = planning::find_mending(request, verdict, *open);
  }
  JudgedFile judged{{.file = options.answer.file, .hints = options.hints},
                    status_of_rounds(verdict)};
  if (!options.folder.empty()) {
    judged.status = worse_of(judged.status, write_replays(options, verdict, judged.answer));
  }
  judged.answer.verdict = std::move(verdict);
  return judged;
}

}  // namespace napkin::cli
