#include "reports/terminal/terminal_summary.h"

#include <algorithm>
#include <limits>
#include <regex>
#include <sstream>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/answer.h"
#include "sim/base/printable.h"
#include "tests/hostile_texts.h"
#include "tests/reports/example_result.h"

namespace napkin::reports {
namespace {

using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

void expect_within(const std::string& text, std::size_t width) {
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    EXPECT_LE(columns_of(line), width) << line;
    EXPECT_FALSE(line.ends_with(' ')) << "[" << line << "]";
    EXPECT_EQ(printable(line), line);
  }
}

TEST(TerminalSummary, LooksLikeThis) {
  RunResult result = example_result();
  result.bottleneck = {.component = "threads",
                       .address = "threads.shard[1].primary",
                       .resource = "cores",
                       .level = 0.82,
                       .full_at = 122,
                       .times_the_load = 1.22};
  EXPECT_EQ(terminal_summary(result, {.folder = "results/peak"}),
            R"(MISSED  0.14% of send_message requests fail; the limit is 0.1%. This is one run;
other seeds may differ.

  The busiest part is the primary of threads shard 1, 82% busy. Time of
  send_message at p99: 61% waiting for threads, 25% work at threads, 10% work at
  api, 4% network.
  20.0s  The primary of threads shard 1 died. For 1s, 7 send_message requests
         failed.
  35.0s  The primary of threads shard 1 came back.

     objective                        measured  likely range  of the limit
  ✗  error_rate(send_message) < 0.1%     0.14%                ████████████┃██▶
  ?  lost(drafts) == 0                       -
    no samples
  ✓  p99(send_message) < 200ms          99.1ms   98 to 100ms  ██████      │

  Claim                             measured     claimed  verdict
  max_throughput(threads.shard[0])    1.2k/s  1k/s +-50%  CONFIRMED
    one MySQL server holds about 1k queries per second (A: choice of database)

  api 25% busy → threads 82%

  send_message    0         20        40 s
  timeline                  ━━━━━━━━ kill threads.shard[1].primary
                                      ━ add 2 nodes to messages
  answered             █████████████████████████ 99/s at the end
  failed                    █                    0/s at the end
  p99                  ▂▂▃▃▃×▄▄▄▄▅▅▅▆▆▆▆▇▇▇▇████ 11ms to 59ms
                  × more than 1% failed

                answers/s  failed  p50 ms  p99 ms
  send_message        100   0.14%    50.1    99.2

  Results  results/peak
  Run      seed 42, fingerprint 0123456789abcdef, 12,345,678 events
)");
}

TEST(TerminalSummary, HasTwoColumnsOnAWideTerminal) {
  const std::string text = terminal_summary(example_result(), {.width = 160});
  expect_within(text, 160);
  EXPECT_THAT(text, testing::ContainsRegex("error_rate\\(send_message\\).* {4,}timeline"));
  EXPECT_LT(std::ranges::count(text, '\n'),
            std::ranges::count(terminal_summary(example_result()), '\n') - 5);
}

TEST(TerminalSummary, DrawsInAsciiWhereThereIsNoUtf8) {
  const std::string text = terminal_summary(example_result(), {.ascii = true});
  EXPECT_TRUE(std::ranges::all_of(text, [](char letter) { return letter > 0; })) << text;
  expect_within(text, 80);
}

TEST(TerminalSummary, SaysSinceWhenAndWhyAPartIsOverloaded) {
  RunResult result = example_result();
  result.overloads = {{.address = "threads.shard[1].primary",
                       .component = "threads",
                       .since = 20s,
                       .cause = TimelineEvent{.since = 20s,
                                              .target = "threads.shard[1]",
                                              .verb = {.past = "slowed down"}},
                       .load = 1.4,
                       .arrivals_per_second = 1400,
                       .capacity_per_second = 1000}};
  result.bottleneck = {.overload = result.overloads.front(), .advice = "threads.cores=16"};
  EXPECT_THAT(answer_of(result).story, testing::Not(HasSubstr("--set")));
  result.bottleneck->is_proven = true;
  const std::string text = answer_of(result).story;
  EXPECT_THAT(text,
              HasSubstr("Since 20s, when threads.shard[1] slowed down, threads.shard[1].primary is "
                        "overloaded: it receives 1.4k/s but can serve 1k/s."));
  EXPECT_THAT(text, HasSubstr("To make it about 70% busy: --set threads.cores=16."));
  EXPECT_THAT(terminal_summary(result), HasSubstr("◀ bottleneck"));
  result.overloads.front().since = result.bottleneck->overload->since = 25s;
  EXPECT_THAT(answer_of(result).story,
              HasSubstr("Since 25s (threads.shard[1] slowed down at 20s), threads"));
  result.warm_up = 25s;
  result.overloads.front().cause = result.bottleneck->overload->cause = std::nullopt;
  EXPECT_THAT(answer_of(result).story, HasSubstr("Since the warm-up, threads"));
}

TEST(TerminalSummary, NamesTheComponentThatCausesTheFailures) {
  RunResult result = example_result();
  result.bottleneck = {.component = "api", .address = "api[0]", .level = 0.9};
  result.causes = {{.kind = CauseKind::kFault,
                    .objective = 0,
                    .component = "threads",
                    .stop = {.at = {"threads"}, .caller = {"api"}, .failure = "reset"},
                    .event = result.timeline.front()}};
  EXPECT_EQ(
      answer_of(result).story,
      "Cause: the primary of threads shard 1 died at 20s, so threads broke off calls from api.");
}

TEST(TerminalSummary, HasADetailedPart) {
  const std::string text = terminal_summary(example_result(), {.details = true});
  expect_within(text, 80);
  for (const std::string part : {"60s simulated, 50s measured after a warm-up of 10s",
                                 "p99.9 ms",
                                 "threads.shard[1].primary: killed at 20s",
                                 "lost(messages)  0 messages",
                                 "M/M/1",
                                 "Audit: 2 of 2 checks hold.",
                                 "Assumed:\n- Clocks of hosts agree.",
                                 "2 defaults used"}) {
    EXPECT_THAT(text, HasSubstr(part));
    EXPECT_THAT(terminal_summary(example_result()), Not(HasSubstr(part)));
  }
}

TEST(TerminalSummary, CarriesNoMeaningByColourAlone) {
  const std::string plain = terminal_summary(example_result());
  const std::string colourful = terminal_summary(example_result(), {.colour = true});
  EXPECT_THAT(colourful, HasSubstr("\x1b[31mMISSED\x1b[0m"));
  EXPECT_EQ(std::regex_replace(colourful, std::regex("\x1b\\[[0-9]*m"), ""), plain);
}

TEST(TerminalSummary, SaysWhenARunWasStopped) {
  RunResult result = example_result();
  result.complete = false;
  result.incomplete_reason = "stopped by max_events";
  result.duration = 12'300ms;
  EXPECT_THAT(terminal_summary(result),
              HasSubstr("INCOMPLETE: stopped by max_events. The results cover the first 12.3s.\n"));
}

TEST(TerminalSummary, SaysHowExactlyValuesAreKnown) {
  RunResult result = example_result();
  result.replications = 5;
  result.operations.at(0).estimates = {
      {"p50", "ns", {.value = 50e6, .lowest = 49e6, .highest = 51e6}},
      {"p99", "ns", {.value = 99e6, .withheld = "too few", .times_longer = 3}},
      {"rate", "1/s", {.value = 100, .lowest = 99.5, .highest = 100.5}}};
  result.notices.add(
      NoticeCode::kTooShort, "send_message", "p99 of send_message: run about 3 times as long");
  const std::string text = terminal_summary(result, {.details = true});
  EXPECT_THAT(text, testing::ContainsRegex("a warm-up of 10s, 5[ \n]replications"));
  EXPECT_THAT(text, testing::ContainsRegex("  \\+- at 95% +0.5% +- +2% +- +- +-\n"));
  EXPECT_THAT(text, HasSubstr("TOO SHORT for p99 of send_message: run about 3 times as long"));
}

TEST(TerminalSummary, LabelsAClosedLoop) {
  RunResult result = example_result();
  EXPECT_THAT(terminal_summary(result, {.details = true}), Not(HasSubstr("closed loop")));
  result.operations.at(0).closed_loop = true;
  EXPECT_THAT(terminal_summary(result, {.details = true}),
              HasSubstr("  closed loop: users wait for each reply"));
}

TEST(TerminalSummary, ShoutsWhenTheAuditFails) {
  RunResult result = example_result();
  result.audit.at(0).ok = false;
  EXPECT_THAT(terminal_summary(result),
              HasSubstr("AUDIT FAILED conservation of requests: 5010 = 5001 + 6 + 1 + 2\n"));
}

TEST(TerminalSummary, DescribesAnEmptyRun) {
  const std::string text = terminal_summary(RunResult(), {.details = true});
  EXPECT_THAT(text, HasSubstr("DONE  The scenario has no objectives."));
  EXPECT_THAT(text, HasSubstr("0s simulated"));
  EXPECT_THAT(text, Not(HasSubstr("Operation")));
}

TEST(TerminalSummary, FitsItsWidth) {
  expect_within(terminal_summary(example_result()), 80);
  expect_within(terminal_summary(example_result(), {.width = 72}), 72);
}

TEST(TerminalSummary, FitsItsWidthWithHugeNumbers) {
  RunResult result = example_result();
  result.seed = std::numeric_limits<std::uint64_t>::max();
  result.events = std::numeric_limits<std::uint64_t>::max();
  result.fingerprint = std::string(64, 'f');
  result.operations[0].latency.record(std::numeric_limits<std::int64_t>::max(), 1'000'000);
  result.operations[0].tally.completed = std::numeric_limits<std::int64_t>::max() / 2;
  result.components[1].instances[1].resources[0].queue_maximum =
      std::numeric_limits<std::int64_t>::max();
  result.components[1].instances[1].resources[0].queue_mean = 1e18;
  result.expectations[0].value = 1e300;
  result.expectations[0].limit = std::numeric_limits<double>::infinity();
  expect_within(terminal_summary(result, {.details = true}), 80);
}

TEST(TerminalSummary, SurvivesHostileTextsAnywhere) {
  for (const std::string& text : hostile_texts()) {
    RunResult result = example_result();
    result.scenario = {text, text, text, text};
    result.incomplete_reason = text;
    result.complete = false;
    result.fingerprint = text;
    result.operations[0].name = text;
    result.operations[0].tally.failed[text] = 1;
    result.components[1].name = text;
    result.components[1].kind = text;
    result.components[1].layout = text;
    result.components[1].instances[1].address = text;
    result.components[1].instances[1].notes = {text, text, text, text};
    result.components[1].instances[1].resources[0].name = text;
    result.values[0] = {text, 1.0, text};
    result.timeline[0].text = text;
    result.expectations[1].text = text;
    result.expectations[1].reason = text;
    result.expectations[1].comparison = text;
    result.expectations[1].unit = text;
    result.claims[0].says = text;
    result.claims[0].source = text;
    result.claims[0].measure = text;
    result.audit[0] = {text, false, text};
    expect_within(terminal_summary(result, {.details = true}), 80);
  }
}

}  // namespace
}  // namespace napkin::reports
