#include "cli/warnings.h"

#include <cstdio>
#include <string>

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/model/forecast.h"

namespace napkin::cli {

namespace {

void print_warning(const Mark& mark, const std::string& text) {
  fmt::print(stderr,
             "{}{}: warning: {}\n",
             printable(mark.file()),
             mark.line == 0 ? "" : fmt::format(":{}:{}", mark.line, mark.column),
             printable(text));
}

}  // namespace

void print_warnings(const ScenarioPlan& plan) {
  for (const Diagnostic& warning : plan.warnings) {
    print_warning(warning.mark,
                  warning.hint.empty() ? warning.message : warning.message + "; " + warning.hint);
  }
  for (const ForecastLoad& overload : forecast_overloads(plan)) {
    print_warning(overload.part->node.mark(), "not stable: " + overload.in_words());
  }
}

}  // namespace napkin::cli
