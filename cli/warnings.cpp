#include "cli/warnings.h"

#include <atomic>
#include <cstdio>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/base/quantity.h"
#include "sim/model/steady_loads.h"
#include "teaching/shipped_scenarios.h"

namespace napkin::cli {

namespace {

void print_warning(const Mark& mark, const std::string& text) {
  fmt::print(stderr,
             "{}{}: warning: {}\n",
             printable(mark.file()),
             mark.line == 0 ? "" : fmt::format(":{}:{}", mark.line, mark.column),
             printable(text));
}

/// The shipped scenario that extends this one with a budget of its own; empty if there is none.
std::string_view smaller_variant(const Mark& budget) {
  const ShippedScenario* const whole =
      budget.source
          ? find_in(
                shipped_scenarios(), std::string_view(budget.source->text), &ShippedScenario::text)
          : nullptr;
  if (whole == nullptr) {
    return {};
  }
  const std::size_t stem = whole->name.rfind('/') + 1;
  const std::string line = fmt::format("\nextends: {}.yaml\n", whole->name.substr(stem));
  for (const ShippedScenario& other : shipped_scenarios()) {
    if (other.name.starts_with(whole->name.substr(0, stem)) &&
        other.text.find(line) != std::string_view::npos &&
        other.text.find("budget:") != std::string_view::npos) {
      return other.name;
    }
  }
  return {};
}

}  // namespace

void warn_of_size(const ScenarioPlan& plan) {
  static std::atomic<bool> was_called = false;
  const Node written = plan.root.at("run").at("budget").at("memory");
  if (!written || was_called.exchange(true)) {
    return;
  }
  const Parsed<Quantity> declared = parse_quantity(written.text(), QuantityKind::kBytes);
  const std::int64_t available = plan.keys.run.budget.memory;
  const bool exceeds = declared && declared->whole > available;
  const std::string_view smaller = smaller_variant(written.mark());
  if (exceeds || !smaller.empty()) {
    print_warning(written.mark(),
                  fmt::format("this run may take {} of memory{}; for a smaller one, {}",
                              written.text(),
                              exceeds ? ", but this machine allows " +
                                            format_quantity(QuantityKind::kBytes,
                                                            static_cast<double>(available))
                                      : "",
                              smaller.empty() ? "add --slice 1/10, or lower the load"
                                              : fmt::format("run {}", smaller)));
  }
}

void print_warnings(const ScenarioPlan& plan) {
  for (const Diagnostic& warning : plan.warnings) {
    if (warning.code == NoticeCode::kAdvice || warning.code == NoticeCode::kSlice ||
        warning.code == NoticeCode::kLaterPeak || warning.code == NoticeCode::kNoSpace) {
      continue;  // the answer has it
    }
    print_warning(warning.mark,
                  warning.hint.empty() ? warning.message : warning.message + "; " + warning.hint);
  }
  for (const ResourceForecast& overload : forecast_overloads(plan)) {
    print_warning(overload.part == nullptr ? plan.root.at("links").mark() : overload.part->mark(),
                  "not stable: " + overload.in_words());
  }
}

}  // namespace napkin::cli
