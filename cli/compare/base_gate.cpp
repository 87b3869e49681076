#include "cli/compare/base_gate.h"

#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <stdexcept>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/compare/design_pairs.h"
#include "cli/compare/gate_output.h"
#include "cli/compare/gate_rows.h"
#include "cli/compare/lost_reliability.h"
#include "cli/output_paths.h"
#include "cli/price_arguments.h"
#include "cli/process/deadline.h"
#include "cli/process/interrupt.h"
#include "reports/files/digest.h"
#include "reports/notice_text.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/script_error.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/measure/measure_table.h"
#include "sim/random/law_registry.h"
#include "sim/scenario/bases.h"
#include "sim/schema/data_file_watch.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

namespace fs = std::filesystem;
using reports::GatedDesign;
using reports::GateRow;

std::string with_single_spaces(const std::string& text) {
  std::string words;
  std::istringstream input(text);
  for (std::string word; input >> word;) {
    words += (words.empty() ? "" : " ") + word;
  }
  return words;
}

std::vector<std::string> trimmed_lines(const std::string& text) {
  std::vector<std::string> lines;
  static constexpr std::pair<std::string_view, std::string_view> kPlain[] = {
      {"\xEF\xBB\xBF", ""}, {"\xC2\xA0", " "}, {"\r\n", "\n"}, {"\r", "\n"}, {"\\", "/"}};
  std::istringstream input(replaced(text, kPlain));
  for (std::string line; std::getline(input, line);) {
    lines.push_back(with_single_spaces(line));
  }
  return lines;
}

/// The reasons, by "designs/shop.yaml: cost". A line of the base has accepted an earlier change.
std::map<std::string, std::string> new_acceptances(BaseCommit& base) {
  base.copy({reports::kAcceptedFile});
  std::vector<std::string> old = trimmed_lines(whole_text_of(base.copy_of(reports::kAcceptedFile)));
  std::map<std::string, std::string> reasons;
  int number = 0;
  for (const std::string& line :
       trimmed_lines(whole_text_of(base.top() / reports::kAcceptedFile))) {
    ++number;
    if (const auto known = std::ranges::find(old, line); known != old.end()) {
      old.erase(known);
      continue;
    }
    const std::size_t sign = std::min(line.find(" #"), line.size());
    const std::string rest = line.substr(std::min(sign + 2, line.size()));
    const std::string change = line.substr(0, sign).substr(line.starts_with("./") ? 2 : 0);
    if (line.empty() || line.starts_with('#')) {
      continue;
    }
    if (trimmed(rest).empty() || change.find(": ") == std::string_view::npos) {
      throw UsageError(fmt::format(
          "{}:{}:1: error: expected a file, a change and its reason, in UTF-8\n  hint: write "
          "designs/shop.yaml: cost # servers for the sale\n",
          reports::kAcceptedFile,
          number));
    }
    reasons.emplace(change, trimmed(rest));
  }
  return reasons;
}

/// A design with everything that can change its results.
struct DesignVersion {
  std::string file;
  LoadedScenario scenario;
  std::string content;
};

class BaseGate {
 public:
  BaseGate(const CompareArguments& arguments, BaseCommit& base)
      : arguments_(arguments),
        base_(base),
        limits_(collected(arguments.limits, read_change_limit)),
        prices_(read_prices(arguments.prices)),
        reasons_(new_acceptances(base)) {}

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
    accept(design);
    return design;
  }

  /// Of the designs that were not judged.
  [[nodiscard]] int status() const { return status_; }

  /// Throws std::invalid_argument for a limit on a value that no design can have.
  void check_limits() const {
    for (const ChangeLimit& limit : limits_) {
      const MeasureName name = read_stored_name(limit.value);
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
    for (const auto& [change, reason] : reasons_) {
      if (!used_.contains(change)) {
        notes.push_back(fmt::format(
            "The line \"{}\" of {} accepts nothing here.", change, reports::kAcceptedFile));
      }
    }
    return notes;
  }

 private:
  [[nodiscard]] ScenarioArguments arguments_of(const fs::path& file) const {
    return {.file = file.string(),
            .settings = arguments_.settings,
            .seed = arguments_.seed,
            .budget = arguments_.budget};
  }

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

  [[nodiscard]] DesignVersion read(const fs::path& file) const {
    std::vector<std::string> data;  // in the order of their use
    const DataFileWatch watch(
        [&data](std::string_view content) { data.push_back(reports::sha256_hex(content)); });
    LoadedScenario scenario = load(arguments_of(file));
    std::string content =
        fmt::format("{}{}",
                    yaml_text(without(scenario.plan.root, {"name", "about", "params"})),
                    fmt::join(data, ""));
    return {file.string(), std::move(scenario), std::move(content)};
  }

  void accept(GatedDesign& design) {
    for (GateRow& row : design.rows) {
      used_.insert(row.name);
      auto found = reasons_.find(with_single_spaces(design.file + ": " + row.name));
      found = found == reasons_.end() ? reasons_.find(design.file + ": *") : found;
      if (found != reasons_.end() && row.verdict != Verdict::kMet) {
        row.accepted = found->second;
        used_.insert(found->first);
      }
    }
  }

  void judge_versions(const DesignPair& pair, GatedDesign& design) {
    design.state = pair.before.empty() ? GatedDesign::State::kNew : design.state;
    const DesignVersion after =
        read((base_.top() / pair.after).lexically_proximate(fs::current_path()));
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
        before.emplace(read(base_.copy_of(pair.before)));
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
        before ? compare_versions(*before, after, design) : check_alone(after, design);
    design.error = status == kMet ? "" : "a run did not finish, or failed its audit";
    status_ = worse_of(status_, status);
  }

  [[nodiscard]] double cost_of(const DesignVersion& version, const RunResult& run) const {
    return planning::monthly_bill(version.scenario, prices_, {.run = &run}).dollars *
           prices_.currency().per_dollar;
  }

  static void add_notices(const RunResult& run, GatedDesign& design) {
    design.doubt = reports::doubt_clause(run.notices);
    design.notes =
        joined(std::move(design.notes),
               reports::folded_notices(run.notices.only(&Notice::is_prominent), "napkin check -v"));
  }

  int check_alone(const DesignVersion& version, GatedDesign& design) const {
    SimulateArguments how = arguments_.how;
    how.study = how.study.with_effort(arguments_.effort, arguments_.effort);
    RunResult run = simulate(version.scenario, design.file, how).result;
    if (run.complete) {
      add_notices(run, design);
      for (const ExpectationResult& objective : run.expectations) {
        if (objective.verdict == Verdict::kMet) {
          design.rows.push_back({.name = "objective " + objective.text,
                                 .unit = objective.unit,
                                 .after = objective.value});
        }
      }
      design.rows = joined(std::move(design.rows), lost_service({}, run));
      design.rows.push_back(
          {.name = "headroom", .unit = "ratio", .after = headroom_of(version.scenario.plan, run)});
      design.rows.push_back(
          {.name = "cost", .unit = prices_.currency().unit(), .after = cost_of(version, run)});
    }
    return trouble_status_of(run);
  }

  int compare_versions(const DesignVersion& before,
                       const DesignVersion& after,
                       GatedDesign& design) {
    CompareArguments files = arguments_;
    files.first = before.file;
    files.second = after.file;
    const std::vector<std::string> unpriced =
        planning::monthly_bill(after.scenario, prices_).without_price;
    if (!unpriced.empty()) {
      design.notes.push_back(
          fmt::format("The cost is a lower bound: {} has no price.", fmt::join(unpriced, ", ")));
    }
    const auto judge = [&](const Sides& sides) {
      const RunResult& old = *sides.before.result;
      const RunResult& now = *sides.after.result;
      const std::vector<Change> changes = joined(
          sides.changes,
          {exact_change("headroom",
                        "ratio",
                        headroom_of(before.scenario.plan, old),
                        headroom_of(after.scenario.plan, now)),
           exact_change(
               "cost", prices_.currency().unit(), cost_of(before, old), cost_of(after, now))});
      design.rows = joined(joined(judged_values(changes, limits_), lost_service(old, now)),
                           weakened_tests(before.scenario.plan, after.scenario.plan));
      accept(design);
      GateVerdict gate{design.verdict()};
      for (const GateRow& row : design.rows) {
        if (row.counted() == Verdict::kInconclusive) {
          gate.undecided.push_back(row.name);
          gate.times_longer = std::max(gate.times_longer, row.times_longer);
        }
      }
      return gate;
    };
    Sides sides = sides_of(files, 0);
    if (sides.status() != kMet) {
      return sides.status();
    }
    decide(files, judge, sides);
    judge(sides);
    add_notices(*sides.after.result, design);
    const int status = worse_of(sides.status(), trouble_status_of(*sides.after.result));
    if (status != kMet) {
      return status;
    }
    const LostReliability lost =
        lost_reliability(arguments_of(before.file), arguments_of(after.file), arguments_.how);
    design.rows = joined(std::move(design.rows), lost.rows);
    return lost.is_stopped ? kStopped : kMet;
  }

  const CompareArguments& arguments_;
  BaseCommit& base_;
  std::vector<ChangeLimit> limits_;
  PriceBook prices_;
  std::map<std::string, std::string> reasons_;
  std::set<std::string> used_;         // names of rows, and keys of `reasons_`
  std::vector<std::string> subjects_;  // operations and components of all designs
  int status_ = kMet;
};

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
  if (!others.empty()) {
    report.notes.push_back(fmt::format("Not compared, because they are no designs with users: {}.",
                                       fmt::join(others, ", ")));
  }
  print_gate(arguments,
             {reports::findings_of(report), reports::json_of(report), reports::as_checked(report)},
             "changes of the designs");
  return worse_of(gate.status(), status_of(report.verdict()));
}

}  // namespace napkin::cli
