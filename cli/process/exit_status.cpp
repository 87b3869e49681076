#include "cli/process/exit_status.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <vector>

#include "cli/process/interrupt.h"
#include "cli/process/notices.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/measure/assessment.h"

namespace napkin::cli {

namespace {

int status_of(const RunResult& result, Verdict verdict) {
  if (Interrupt::signal() != 0) {
    return Interrupt::exit_status();
  }
  if (const AuditLine* const failed = find_in(result.audit, false, &AuditLine::ok)) {
    std::fprintf(stderr,
                 "napkin: the audit failed: %s (%s). Please report it.\n",
                 failed->name.c_str(),
                 failed->detail.c_str());
    return kDefect;
  }
  if (!result.complete) {
    std::fprintf(stderr, "napkin: %s.\n", printable(result.incomplete_reason).c_str());
    return kStopped;
  }
  return cli::status_of(verdict);
}

}  // namespace

void print_mistakes(const ScenarioError& error) {
  std::fputs(error.what(), stderr);
  if (!error.diagnostics().empty()) {
    note_refusal(printable(error.diagnostics().front().message));
  }
}

int refuse(const std::string& message, const std::string& hint) {
  note_refusal(message);
  std::fprintf(stderr, "napkin: %s%s%s\n", message.c_str(), hint.empty() ? "" : "; ", hint.c_str());
  return kBadInput;
}

int exit_status_of(const RunResult& result) {
  return status_of(result, verdict_of(result, result.standard));
}

int trouble_status_of(const RunResult& result) {
  return status_of(result, Verdict::kMet);
}

int status_of(Verdict verdict) {
  if (Interrupt::signal() != 0) {
    return Interrupt::exit_status();
  }
  return verdict == Verdict::kMet ? kMet : verdict == Verdict::kMissed ? kMissed : kInconclusive;
}

int worse_of(int one, int other) {
  constexpr std::array kWorstFirst = {
      kInterrupted, kTerminated, kDefect, kBadInput, kMissed, kStopped, kInconclusive, kMet};
  const auto rank = [&](int status) { return std::ranges::find(kWorstFirst, status); };
  return rank(one) < rank(other) ? one : other;
}

int check_status_of(const RunResult& result) {
  Verdict verdict = verdict_of(result, result.standard);
  for (const ClaimResult& claim : result.claims) {
    verdict = napkin::worse_of(verdict, claim.checked());
  }
  return status_of(result, verdict);
}

}  // namespace napkin::cli
