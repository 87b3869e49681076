#include <map>
#include <regex>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/call_graph.h"
#include "reports/files/format_registry.h"
#include "reports/html/comparison_page.h"
#include "reports/html/markup.h"
#include "reports/html/sections.h"
#include "sim/measure/measure.h"
#include "tests/hostile_texts.h"
#include "tests/reports/example_result.h"

namespace napkin::reports::html {
namespace {

using testing::HasSubstr;
using testing::Not;

std::string page_of(const RunResult& result) {
  return find_output_format("report_html")->render(result).at(0).bytes;
}

std::size_t count_of(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) {
    ++count;
  }
  return count;
}

TEST(HtmlReport, BeginsWithTheVerdictAndItsNumber) {
  const std::string section = answer_section(view_of(example_result()));
  EXPECT_THAT(section,
              HasSubstr("<h1><span class=\"missed\">Missed.</span> 0.14% of send_message requests "
                        "fail; the limit is 0.1%. This is one run; other seeds may differ.</h1>"));
  EXPECT_THAT(section, HasSubstr("99% of send_message requests finish within 200ms"));
  EXPECT_LT(section.find("✕ Missed"), section.find("✓ Met"));
}

TEST(HtmlReport, HasAllSectionsInOnePageWithoutLinks) {
  RunResult result = example_result();
  result.operations[0].time_spent.push_back(result.operations[0].time_spent[0]);
  result.operations[0].time_spent[0].quantile = 0.5;
  const std::string page = page_of(result);
  for (const char* const title : {"The system",
                                  "Over time",
                                  "request spends 61% of its time waiting in the queues of threads",
                                  "How busy each component was",
                                  "Two requests, hop by hop",
                                  "What this rests on",
                                  "Run it again"}) {
    EXPECT_THAT(page, HasSubstr(title));
  }
  EXPECT_THAT(page, HasSubstr("default-src 'none'"));
  EXPECT_THAT(page, Not(HasSubstr("https://")));
}

TEST(HtmlReport, EscapesHostileTexts) {
  for (const std::string& text : hostile_texts()) {
    RunResult result = example_result();
    result.scenario.name = result.scenario.about = result.scenario.file_name = text;
    result.operations[0].name = result.traces[0].operation = text;
    result.operations[0].time_spent[0].parts[0].component = text;
    result.operations[0].time_spent.push_back(result.operations[0].time_spent[0]);
    result.operations[0].time_spent[0].quantile = 0.5;
    result.components[0].name = result.components[0].kind = text;
    result.components[1].instances[0].address = result.traces[0].spans[1].address = text;
    result.timeline[0].text = result.notices.all[0].text = result.defaults[0].value = text;
    result.timeline[0].target = result.expectations[0].measure.target = text;
    result.expectations[0].text = result.expectations[1].reason = text;
    result.notices.add(NoticeCode::kEmptyReads, "store", text);
    const std::string page = page_of(result);
    // One script runs. The others carry data, which contains no markup.
    EXPECT_EQ(count_of(page, "<script"), count_of(page, R"(<script type="application/json")") + 1)
        << text;
    EXPECT_EQ(count_of(page, "</script"), count_of(page, "<script")) << text;
    EXPECT_EQ(page.find_first_of(std::string("\0\x1b\x07\x7f", 4)), std::string::npos) << text;
    EXPECT_LT(page.size(), 3'000'000U);  // the limit of a report
  }
  EXPECT_EQ(escaped("<a href=\"x\" title='y'>&"),
            "&lt;a href=&quot;x&quot; title=&#39;y&#39;&gt;&amp;");
}

TEST(HtmlChart, HandsOverItsNumbersAndKeepsMarkupOutOfThem) {
  const std::string figure = chart_markup(
      {.title = "<b>",
       .y = {.unit = "ns"},
       .series = {{.name = "</script>", .x = {1, 2, 3}, .y = {0.123456, std::nullopt, 12345.6}}},
       .limits = {{"limit", 60}}});
  EXPECT_THAT(figure, HasSubstr("<figcaption>&lt;b&gt;</figcaption>"));
  EXPECT_THAT(figure, HasSubstr("[0.1235,null,12346"));
  EXPECT_EQ(count_of(figure, "</script"), 1U);
  EXPECT_EQ(chart_markup({.series = {{.x = {1}, .y = {std::nullopt}}}}), "");
}

TEST(HtmlComparison, BeginsWithTheWorstChange) {
  const std::vector<Change> changes{{.name = "rate(view)",
                                     .unit = "1/s",
                                     .first = 100,
                                     .second = 100,
                                     .difference = {0, -1, 1},
                                     .verdict = ChangeVerdict::kNoise},
                                    {.name = "p99(view)",
                                     .unit = "ns",
                                     .first = 20e6,
                                     .second = 30e6,
                                     .difference = {10e6, 9e6, 11e6},
                                     .verdict = ChangeVerdict::kWorse,
                                     .measure = {"p99(view)", "p99", "view"}}};
  ComparedRun run = compared_run(example_result());
  const std::string page = comparison_page({"designs/shop.yaml", "<b>"}, changes, run, run);
  EXPECT_THAT(page,
              HasSubstr("Worse.</span> The slowest 1% of view requests take 50% longer.</h1>"));
  EXPECT_THAT(page, HasSubstr("+45% to +55%"));
  EXPECT_THAT(page, HasSubstr("same</td><td class=\"what\" colspan=\"5\">rate(view)"));
  EXPECT_THAT(page, HasSubstr("<b>&lt;b&gt;</b> compared with <b>shop.yaml</b>."));
}

TEST(HtmlReport, ContainsTheCommandThatRepeatsTheRun) {
  RunResult result = example_result();
  result.scenario.settings = {"web.replicas=8", "web.work=2 ms", "name=it's"};
  EXPECT_THAT(page_of(result),
              HasSubstr("<pre>napkin run chat/peak.yaml --set web.replicas=8 --set &#39;web.work=2 "
                        "ms&#39; --set &#39;name=it&#39;\\&#39;&#39;s&#39;</pre>"));
}

TEST(CallGraph, PlacesComponentsBehindTheirCallersAlsoInCircles) {
  RunResult result;
  result.components = {{.name = "phones", .calls = {{"api", "send"}}},
                       {.name = "api", .calls = {{"push", "push"}, {"store", "write"}}},
                       {.name = "push", .calls = {{"phones", "deliver"}, {"store", "read"}}},
                       {.name = "store"},
                       {.name = "idle"}};
  result.traces = {example_trace()};
  result.traces[0].spans = {{.span_id = 1, .component = "phones", .operation = "send"}};
  const std::map<std::string, std::size_t> expected{
      {"phones", 0}, {"api", 1}, {"push", 2}, {"store", 3}};
  EXPECT_EQ(call_graph_of(result).layers, expected);
}

TEST(CallGraph, KnowsCallsThatNoTraceShows) {
  RunResult result;
  result.components = {{.name = "api", .calls = {{"store", "add"}}}, {.name = "store"}};
  EXPECT_TRUE(call_graph_of(result).entrances.contains({"store", "add"}));
}

TEST(HtmlReport, ShowsARunWithoutData) {
  EXPECT_THAT(page_of(RunResult{}), HasSubstr("The scenario has no objectives."));
}

TEST(HtmlReport, DividesTheTimeOfARequestInto100Percent) {
  RunResult result = example_result();
  result.operations[0].time_spent = {
      {.quantile = 0.5,
       .requests = 9,
       .nanoseconds = 3,
       .parts = {{"a", TimeCause::kWork, 1},
                 {"b", TimeCause::kWork, 1},
                 {"c", TimeCause::kWork, 1}}},
      {.quantile = 0.99,
       .requests = 9,
       .nanoseconds = 6,
       .parts = {{"a", TimeCause::kWaiting, 1}, {"b", TimeCause::kWork, 5}}}};
  const std::string section = spent_section(view_of(result));
  const std::regex percent("<td class=\"r\">([0-9]+)%</td>");
  int total = 0;
  for (std::sregex_iterator cell(section.begin(), section.end(), percent), end; cell != end;
       ++cell) {
    total += std::stoi((*cell)[1]);
  }
  EXPECT_EQ(total, 200);  // two columns
}

TEST(HtmlReport, WritesAnObjectiveAsASentence) {
  const auto words = [](const std::string& text, const std::string& comparison, double limit) {
    std::size_t end = 0;
    const Measure measure = read_measure(text, end);
    return in_words({.text = text,
                     .comparison = comparison,
                     .limit = limit,
                     .unit = "ratio",
                     .measure = name_of(measure, text.substr(0, end))});
  };
  EXPECT_EQ(words("error_rate(view, 2s..10s) == 0%", "==", 0),
            "No view request fails from 2s to 10s");
  EXPECT_EQ(words("error_rate(view) < 1%", "<", 0.01), "Less than 1% of view requests fail");
  EXPECT_EQ(words("utilisation(items) > 80%", ">", 0.8), "utilisation(items) > 80%");
}

TEST(HtmlReport, NamesInstancesWithoutWhatTheyShare) {
  RunResult result;
  ComponentResult rows{.name = "rows"};
  rows.instances = {{.address = "rows.shard[0].node[0]"}, {.address = "rows.shard[0].node[1]"}};
  result.components = {rows};
  EXPECT_EQ(place_name(result, "rows.shard[0].node[1]"), "rows node 1");
  result.components[0].instances[1].address = "rows.shard[1].node[0]";
  EXPECT_EQ(place_name(result, "rows.shard[1].node[0]"), "rows shard 1 node 0");
}

}  // namespace
}  // namespace napkin::reports::html
