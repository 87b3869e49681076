#include "cli/compare/base_gate.h"

#include <optional>
#include <set>
#include <stdexcept>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/compare/acceptances.h"
#include "cli/compare/design_pairs.h"
#include "cli/compare/gate_output.h"
#include "cli/compare/version_judge.h"
#include "cli/output_paths.h"
#include "cli/process/deadline.h"
#include "cli/process/interrupt.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/script_error.h"
#include "sim/base/shell_word.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/measure/measure_table.h"
#include "sim/random/law_registry.h"

namespace napkin::cli {

namespace {

namespace fs = std::filesystem;
using reports::GatedDesign;
using reports::GateRow;

class BaseGate {
 public:
  BaseGate(const CompareArguments& arguments, BaseCommit& base)
      : base_(base),
        limits_(collected(arguments.limits, read_change_limit)),
        acceptances_(base),
        versions_(arguments, limits_, acceptances_) {}

  GatedDesign judge(const DesignPair& pair) {
    GatedDesign design{pair.after.empty() ? pair.before : pair.after,
                       pair.after.empty() || pair.after == pair.before ? "" : pair.before};
    try {
      if (!pair.obstacle.empty()) {
        design.error = pair.obstacle;
      } else if (pair.is_answer) {
        judge_answer(pair, design);
      } else if (pair.after.empty()) {
        design.state = GatedDesign::State::kDeleted;
        design.rows = {{"design", Verdict::kMissed, "deleted"}};
      } else if (command_goes_on()) {
        judge_versions(pair, design);
      } else {
        design.error = "the command was stopped";
        status_ = worse_of(status_, kStopped);
      }
    } catch (const ScenarioError& error) {
      print_mistakes(error);
      refuse_design(error, design);
    } catch (const ScriptError& error) {
      std::fputs(error.what(), stderr);
      refuse_design(error, design);
    }
    acceptances_.apply(design);
    for (const GateRow& row : design.rows) {
      used_.insert(row.name);
    }
    return design;
  }

  [[nodiscard]] Acceptances& acceptances() { return acceptances_; }

  /// Of the designs that were not judged.
  [[nodiscard]] int status() const { return status_; }

  /// Throws std::invalid_argument for a limit on a value that no design can have.
  void check_limits() const {
    for (const ChangeLimit& limit : limits_) {
      MeasureName name = read_stored_name(limit.value);
      name.target.resize(std::min(name.target.find(','), name.target.size()));
      const auto is_named = [&name](const std::string& one) {
        return (name.target + ".").starts_with(one + ".") || name.target.starts_with(one + "[");
      };
      const bool may_exist = (percentile_level(name.function) || find_measure(name.function)) &&
                             std::ranges::any_of(subjects_, is_named);
      if (!may_exist && !used_.contains(limit.value) && limit.value != "cost" &&
          limit.value != "headroom" && status_ == kMet && !subjects_.empty()) {
        throw std::invalid_argument(
            fmt::format("{}: no design has {}", quote(limit.text), quote(limit.value)));
      }
    }
  }

  /// Limits and acceptances that name nothing.
  [[nodiscard]] std::vector<std::string> notes() const {
    std::vector<std::string> notes;
    for (const ChangeLimit& limit : limits_) {
      if (!used_.empty() && !used_.contains(limit.value)) {
        notes.push_back(fmt::format(
            "No changed design has {}, so {} judged nothing.", limit.value, quote(limit.text)));
      }
    }
    return joined(std::move(notes), acceptances_.notes());
  }

 private:
  void refuse_design(const std::exception& error, GatedDesign& design) {
    design.error = error.what();
    design.rows = {{"design", Verdict::kMissed, "invalid"}};
    status_ = worse_of(status_, kBadInput);
  }

  /// An answer is a scenario only in the rounds of its question.
  void judge_answer(const DesignPair& pair, GatedDesign& design) const {
    if (!pair.before.empty() &&
        whole_text_of(base_.copy_of(pair.before)) == whole_text_of(base_.top() / pair.after)) {
      design.state = GatedDesign::State::kUnchanged;
      return;
    }
    design.state = pair.before.empty() ? GatedDesign::State::kNew : design.state;
    design.rows = {{"answer", Verdict::kMissed, "not judged: only napkin judge runs its rounds"}};
  }

  void judge_versions(const DesignPair& pair, GatedDesign& design) {
    design.state = pair.before.empty() ? GatedDesign::State::kNew : design.state;
    const DesignVersion after =
        versions_.read((base_.top() / pair.after).lexically_proximate(fs::current_path()));
    for (const ScenarioPlan::Part& part : after.scenario.plan.parts) {
      const Profile& profile = part.plan.profile;
      for (const std::string& name :
           joined(joined(profile.measured, profile.measured_in_background), {part.name})) {
        add_once(subjects_, name);
      }
    }
    std::optional<DesignVersion> before;
    try {
      if (!pair.before.empty()) {
        before.emplace(versions_.read(base_.copy_of(pair.before)));
      }
    } catch (const ScenarioError&) {
      design.rows.push_back({"base",
                             Verdict::kInconclusive,
                             "its older version cannot be read, so nothing was compared"});
    }
    if (before && before->content == after.content) {
      design.state = GatedDesign::State::kUnchanged;
      return;
    }
    if (!after.scenario.plan.cases.empty()) {
      design.notes.emplace_back("The rows of its cases were not run; napkin check judges them.");
    }

    const int status =
        before ? versions_.compare(*before, after, design) : versions_.check_alone(after, design);
    design.error = status == kMet ? "" : "a run did not finish, or failed its audit";
    status_ = worse_of(status_, status);
  }

  BaseCommit& base_;
  std::vector<ChangeLimit> limits_;
  Acceptances acceptances_;
  VersionJudge versions_;
  std::set<std::string> used_;         // names of rows
  std::vector<std::string> subjects_;  // operations and components of all designs
  int status_ = kMet;
};

/// The options that change the verdict.
std::string repeating_command(const CompareArguments& arguments) {
  std::string line = "napkin compare --base " + shell_word(arguments.base);
  for (const std::string& path : joined({arguments.first, arguments.second}, arguments.more)) {
    line += path.empty() ? "" : " " + shell_word(path);
  }
  for (const std::string& setting : arguments.settings) {
    line += " " + option_for(setting);
  }
  for (const std::string& limit : arguments.limits) {
    line += " --fail-if " + shell_word(limit);
  }
  line += arguments.seed.empty() ? "" : " --seed " + shell_word(arguments.seed);
  line += arguments.prices.empty() ? "" : " --prices " + shell_word(arguments.prices);
  return line +
         (arguments.effort == kCheckEffort ? "" : fmt::format(" --effort {}", arguments.effort));
}

}  // namespace

int compare_with_base(const CompareArguments& arguments) {
  std::vector<std::string> paths = joined({arguments.first, arguments.second}, arguments.more);
  std::erase(paths, "");
  check_gate_formats(arguments);
  set_deadline(arguments.budget);
  fs::path inside = fs::current_path() / arguments.first;
  while (!fs::is_directory(inside)) {
    inside = inside.parent_path();
  }
  BaseCommit base(arguments.base, inside);
  const auto [pairs, others] = design_pairs(base, paths);
  check_outputs({arguments.markdown, arguments.junit},
                joined(collected(pairs,
                                 [&base](const DesignPair& one) {
                                   return (base.top() / one.after).string();
                                 }),
                       {arguments.prices, (base.top() / reports::kAcceptedFile).string()}));
  BaseGate gate(arguments, base);
  reports::GateReport report{arguments.base, base.hash()};
  try {
    for (const DesignPair& pair : pairs) {
      report.designs.push_back(gate.judge(pair));
    }
    gate.check_limits();
  } catch (const std::invalid_argument& mistake) {
    return refuse(mistake.what());
  }
  report.notes = gate.notes();
  if (!arguments.accept.empty() && Interrupt::signal() == 0) {
    const std::size_t count = gate.acceptances().add(report, arguments.accept);
    report.notes.push_back(count == 0
                               ? "There is nothing to accept."
                               : fmt::format("Added {} line{} to {}; commit it with the change.",
                                             count,
                                             count == 1 ? "" : "s",
                                             reports::kAcceptedFile));
  }
  if (!others.empty()) {
    report.notes.push_back(fmt::format("Not compared, because they are no designs with users: {}.",
                                       fmt::join(others, ", ")));
  }
  print_gate(arguments,
             {reports::findings_of(report, repeating_command(arguments)),
              reports::json_of(report),
              reports::as_checked(report)},
             "changes of the designs");
  return worse_of(gate.status(), status_of(report.verdict()));
}

}  // namespace napkin::cli
