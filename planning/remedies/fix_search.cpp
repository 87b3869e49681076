#include "planning/remedies/fix_search.h"

#include <algorithm>
#include <deque>
#include <limits>
#include <utility>

#include "planning/cost/bill.h"
#include "planning/cost/fleet_bill.h"
#include "planning/load_parameter.h"
#include "planning/remedies/remedies.h"
#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

constexpr std::size_t kChangesMax = 3;
constexpr std::uint64_t kFixVariantsMax = 120;

/// A variant with its run.
struct Attempt {
  Fix fix;
  CompiledScenario scenario;
  RunResult result;
  Verdict verdict = Verdict::kInconclusive;
  bool has_price = true;
};

std::string limit_of(const RunResult& result) {
  return result.bottleneck ? result.bottleneck->component + "." + result.bottleneck->resource : "";
}

class FixSearch {
 public:
  FixSearch(Trials& trials, std::vector<std::string> load, FixReport& report)
      : trials_(trials), load_(std::move(load)), report_(report) {}

  void run() {
    CompiledScenario written = trials_.load(load_);
    written.plan.keys.run.trace = true;  // for its causes
    Attempt first = attempt({}, std::move(written));
    report_.before = first.verdict;
    report_.shortfall = shortfall_of(first.result);
    bill_ = monthly_bill(first.scenario, report_.prices, {.run = &first.result});
    if (first.verdict != Verdict::kMet) {
      open_.push_back(std::move(first));
    }
    // A fix with fewer changes makes those with more changes needless.
    while (!open_.empty() && (report_.fixes.empty() || open_.front().fix.settings.size() <
                                                           report_.fixes.front().settings.size())) {
      const Attempt base = std::move(open_.front());
      open_.pop_front();
      for (const Remedy& remedy : remedies_for(base.scenario.plan, base.result)) {
        const bool is_used = std::ranges::any_of(
            base.fix.settings,
            [&remedy](const std::string& one) { return one.starts_with(remedy.path + "="); });
        if (!is_used && trials_.effort().variants < kFixVariantsMax) {
          apply(base, remedy);
        }
      }
    }
  }

 private:
  /// Runs a variant. If it meets the objectives, a longer run must agree.
  Attempt attempt(Fix fix, CompiledScenario scenario) {
    Attempt made{.fix = std::move(fix), .scenario = std::move(scenario), .result = {}};
    made.result = trials_.run(made.scenario);
    made.verdict = judge_trial(made.result).verdict;
    if (made.verdict == Verdict::kMet) {
      std::optional<RunResult> longer =
          trials_.confirm(joined(load_, made.fix.settings), size_of(made.result));
      made.verdict = longer ? judge_trial(*longer).verdict : Verdict::kInconclusive;
      made.result = std::move(longer).value_or(made.result);
    }
    return made;
  }

  /// Raises the value until it is enough. Keeps the first value that moves the bottleneck for a
  /// further change.
  void apply(const Attempt& base, const Remedy& remedy) {
    std::optional<Attempt> moved;
    bool has_run = false;
    for (const std::string& value : remedy.values) {
      Fix fix = base.fix;
      fix.settings.push_back(KeyChange{remedy.path, value}.text());
      fix.relieves.push_back(remedy.relieves);
      std::optional<CompiledScenario> scenario;
      try {
        scenario = trials_.load(joined(load_, fix.settings));
      } catch (const ScenarioError&) {
        break;  // the value is beyond the bounds of the key
      }
      if (lack_of_memory(scenario->plan) && !lack_of_memory(base.scenario.plan)) {
        break;
      }
      Attempt next = attempt(std::move(fix), std::move(*scenario));
      has_run = true;
      next.has_price = base.has_price && remedy.has_price;
      report_.has_undecided = report_.has_undecided || next.verdict == Verdict::kInconclusive;
      if (next.verdict == Verdict::kMet) {
        keep(next);
        return;
      }
      if (!moved && limit_of(next.result) != limit_of(base.result)) {
        moved = std::move(next);
      }
    }
    if (has_run && base.fix.settings.empty()) {
      report_.useless.push_back(remedy.path);
    }
    if (moved && moved->fix.settings.size() < kChangesMax) {
      open_.push_back(std::move(*moved));
    }
  }

  void keep(const Attempt& good) {
    Fix fix = good.fix;
    const Bill bill = monthly_bill(good.scenario, report_.prices, {.run = &good.result});
    const auto changes_unpriced = [&fix](const std::string& part) {
      return std::ranges::any_of(fix.settings, [&part](const std::string& one) {
        return one.starts_with(part + ".") || one.starts_with("machines." + part + ".");
      });
    };
    if (good.has_price &&
        std::ranges::none_of(joined(bill.without_price, bill_.without_price), changes_unpriced)) {
      fix.extra_cost = bill.fixed_dollars() - bill_.fixed_dollars();
    }
    report_.fixes.push_back(std::move(fix));
  }

  Trials& trials_;
  std::vector<std::string> load_;
  FixReport& report_;
  Bill bill_;                 // of the scenario as it is
  std::deque<Attempt> open_;  // variants that may need one more change
};

}  // namespace

Verdict FixReport::verdict() const {
  if (before == Verdict::kMet || !fixes.empty()) {
    return Verdict::kMet;
  }
  return before == Verdict::kMissed && !has_undecided && stop_reason.empty()
             ? Verdict::kMissed
             : Verdict::kInconclusive;
}

FixReport find_fixes(Trials& trials, const std::string& target, const PriceBook& prices) {
  Diagnostics diagnostics;
  const std::vector<std::string> load = load_settings(trials.whole_plan(), target, diagnostics);
  diagnostics.throw_if_any();
  FixReport report{.load = load};
  report.prices = prices;
  trials.until_stopped([&] { FixSearch(trials, load, report).run(); });
  std::ranges::sort(report.fixes, {}, [](const Fix& fix) {
    return std::pair(fix.extra_cost.value_or(std::numeric_limits<double>::infinity()),
                     fix.settings);
  });
  report.stop_reason = trials.stop_reason();
  report.effort = trials.effort();
  return report;
}

}  // namespace napkin::planning
