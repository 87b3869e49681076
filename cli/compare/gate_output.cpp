#include "cli/compare/gate_output.h"

#include <cstdio>

#include "cli/output_paths.h"
#include "cli/summary_options.h"
#include "reports/junit.h"

namespace napkin::cli {

void check_gate_formats(const CompareArguments& arguments) {
  if (arguments.json && (arguments.markdown == "-" || arguments.junit == "-")) {
    throw UsageError(
        "napkin: --json takes the standard output\n  hint: name files for the other formats\n");
  }
}

void print_gate(const CompareArguments& arguments,
                const GateAnswer& answer,
                const std::string& about) {
  reports::SummaryOptions options = summary_options(arguments.colour, arguments.how.verbose);
  options.lines_max = 0;
  reports::Json document = answer.json;
  document.set("answer", answer.findings.json());
  const std::string text =
      arguments.json ? document.pretty() + "\n" : answer.findings.text(options);
  std::fputs(text.c_str(), text_stream({arguments.markdown, arguments.junit}));
  std::fflush(stdout);
  write_output(arguments.markdown, answer.findings.markdown("napkin", about));
  write_output(arguments.junit, reports::junit_xml(answer.checked));
}

}  // namespace napkin::cli
