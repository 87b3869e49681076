#include "cli/range_check.h"

#include <algorithm>
#include <cstddef>
#include <cstdio>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "cli/process/deadline.h"
#include "cli/process/exit_status.h"
#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/base/script_error.h"
#include "sim/base/text.h"

namespace napkin::cli {

namespace {

/// Nothing if the run was stopped, if a script failed, or if the value does not fit the other keys.
std::optional<RunResult> result_with(ScenarioArguments scenario,
                                     const std::string& setting,
                                     const SimulateArguments& how) {
  scenario.settings.push_back(setting);
  Diagnostics diagnostics;
  const LoadedScenario loaded = load(scenario, diagnostics);
  if (diagnostics.count() > 0) {
    return std::nullopt;
  }
  try {
    RunResult result = simulate(loaded, file_name_of(scenario), how).result;
    return reports::trouble_of(result).empty() ? std::optional(std::move(result)) : std::nullopt;
  } catch (const ScriptError& error) {
    fmt::print(stderr, "napkin: with {}, a script fails:\n{}", printable(setting), error.what());
    return std::nullopt;
  }
}

void compare_verdicts(const RunResult& middle, const RunResult& result, reports::RangeEnd& end) {
  const std::vector<reports::JudgedLine> before = reports::judged_lines(middle);
  end.verdict = Verdict::kMet;
  for (const reports::JudgedLine& line : reports::judged_lines(result)) {
    end.verdict = napkin::worse_of(*end.verdict, line.verdict);
    const auto same =
        std::ranges::find(before, reports::expected_text(line), reports::expected_text);
    if (line.verdict != (same == before.end() ? Verdict::kMet : same->verdict)) {
      // A decided verdict says more than an open one.
      end.turned.insert(
          line.verdict == Verdict::kInconclusive ? end.turned.end() : end.turned.begin(), line);
    }
  }
}

}  // namespace

std::vector<reports::RangeEnd> check_range_ends(const ScenarioArguments& scenario,
                                                const std::vector<ValueRange>& ranges,
                                                const RunResult& middle,
                                                SimulateArguments how) {
  // All ends together get the effort of one check.
  how.study.effort /= static_cast<int>(std::max<std::size_t>(2 * ranges.size(), 1));
  how.replay = false;
  std::vector<reports::RangeEnd> ends;
  for (const ValueRange& range : ranges) {
    for (const Quantity& value : {range.lowest, range.highest}) {
      reports::RangeEnd& end = ends.emplace_back();
      end.key = range.path.starts_with("components.") ? range.path.substr(range.path.find('.') + 1)
                                                      : range.path;
      end.value = format_quantity(value);
      end.middle = format_quantity(range.middle());
      if (const std::optional<RunResult> result =
              command_goes_on() ? result_with(scenario, range.path + "=" + end.value, how)
                                : std::nullopt) {
        compare_verdicts(middle, *result, end);
      }
    }
  }
  return ends;
}

}  // namespace napkin::cli
