// Names in the timeline, in objectives, claims and links: each refers to something that exists, or
// is reported as a mistake at its position.
#include "sim/compile/plan_scenario.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

const char* const kSystem = R"(
regions: {east: {zones: 2}, west: {}}
links: [{between: [east, west], latency: 40ms}]
components:
  users: {kind: clients, region: east, arrivals: {poisson: 10/s}, calls: web.browse}
  web: {kind: service, region: east, replicas: 3, on: {browse: [{call: rows.read}]}}
  rows: {kind: sql, region: east, replicas: 2}
  orders: {kind: sql, region: east, shards: 4}
  edge: {kind: cache, regions: [east, west]}
groups:
  cell: {copies: 3, components: {api: {kind: service, region: west, on: {get: [{work: 1ms}]}}}}
run: {duration: 20s}
)";

std::string mistakes_of_entry(const std::string& entry) {
  return mistakes_in(kSystem + ("timeline: [" + entry + "]\n"));
}

std::string mistakes_of_measure(const std::string& measure) {
  return mistakes_in(kSystem + ("expect: [\"" + measure + " < 1s\"]\n"));
}

struct Told {
  const char* written;
  const char* words;
};

TEST(Names, OfInstancesAreChecked) {
  for (const Told& one : {
           Told{"web[7]", "web has 3 instances, web[0] to web[2]"},
           Told{"web[0].cpu", "web[0] has no part called \"cpu\""},
           Told{"users[1]", "users has no instance \"users[1]\""},
           Told{"rows.shard[1].primary", "rows has 1 shard, rows.shard[0]"},
           Told{"rows.shard[0].node[2]",
                "rows.shard[0] has 2 nodes, rows.shard[0].node[0] to rows.shard[0].node[1]"},
           Told{"rows.primry", "rows has no part called \"primry\""},
           Told{"rows[1]", "write rows.shard[0].node[1]"},
           Told{"orders.primary", "write orders.shard[0].primary or orders.shard[*].primary"},
           Told{"edge[0]", "edge stands for edge.east and edge.west"},
           Told{"cell[3].api", "cell stands for cell[0] to cell[2]"},
           Told{"east.zone[2]", "east has 2 zones, east.zone[0] to east.zone[1]"},
           Told{"east.rack", "write east or east.zone[0]"},
           Told{"wbe", "did you mean \"web\"?"},
       }) {
    const std::string mistakes =
        mistakes_of_entry(std::string("{at: 2s, kill: \"") + one.written + "\"}");
    EXPECT_THAT(mistakes, HasSubstr(one.words)) << one.written;
    EXPECT_THAT(mistakes, HasSubstr("test.yaml:15:27: error")) << one.written;
  }
  EXPECT_THAT(mistakes_of_entry("{at: 2s, partition: [web, \"rows.shard[9]\"]}"),
              HasSubstr("test.yaml:15:38: error: rows has 1 shard"));
}

TEST(Names, MayLeaveOutAStepOfWhichThereIsOne) {
  for (const char* const good : {"rows.primary",
                                 "rows.node[1]",
                                 "rows.shard[0].primary",
                                 "orders.shard[3].primary",
                                 "orders.shard[*].node[0]",
                                 "web",
                                 "web[*]",
                                 "edge.west[0]",
                                 "edge",
                                 "cell[2].api[0]",
                                 "cell",
                                 "users",
                                 "east",
                                 "east.zone[1]"}) {
    EXPECT_EQ(mistakes_of_entry(std::string("{at: 2s, pause: \"") + good + "\", for: 1s}"), "");
  }
  const Outcome outcome = run(kSystem + std::string("timeline: [{at: 2s, kill: rows.primary}]\n"));
  EXPECT_EQ(outcome.result.timeline.at(0).text, "kill rows.shard[0].primary");
  EXPECT_TRUE(outcome.result.timeline.at(0).happened);
  EXPECT_GT(outcome.failed("browse"), 0);
}

TEST(Names, OfInstancesThatWillJoinAreAccepted) {
  const std::string add = "{at: 1s, add: {to: web, replicas: 2}}, ";
  EXPECT_EQ(mistakes_of_entry(add + "{at: 2s, kill: \"web[4]\"}"), "");
  EXPECT_THAT(mistakes_of_entry(add + "{at: 2s, kill: \"web[5]\"}"),
              HasSubstr("web has 5 instances"));
}

TEST(Names, OfMeasuresAreChecked) {
  for (const Told& one : {
           Told{"p99(checkout)", "there is no operation, component or region \"checkout\""},
           Told{"p99(checkout)", "one of: browse, "},
           Told{"p99(brwose)", "did you mean \"browse\"?"},
           Told{"p99(web[5])", "web has 3 instances, web[0] to web[2]"},
           Told{"p99(web.brwose)", "web has no operation \"brwose\""},
           Told{"p99(rows.primary)", "write rows.shard[0].node[0]"},
           Told{"fail_over_time(web)", "a service, which does not measure fail_over_time"},
           Told{"p99(browse, 30s..40s)", "beyond the end of the run at 20s"},
           Told{"p99(browse, after 20s)", "beyond the end of the run at 20s"},
       }) {
    EXPECT_THAT(mistakes_of_measure(one.written), HasSubstr(one.words)) << one.written;
  }
  for (const char* const good : {"p99(browse)",
                                 "p99(web)",
                                 "p99(web[2])",
                                 "p99(web.browse)",
                                 "p99(web[1].browse)",
                                 "p99(rows.node[1])",
                                 "p99(east)",
                                 "fail_over_time(rows)",
                                 "p99(browse, 10s..20s)"}) {
    EXPECT_EQ(mistakes_of_measure(good), "");
  }
}

TEST(Names, OfMessagesToUsersExistWhereTheyAreSent) {
  EXPECT_THAT(mistakes_of_measure("p99(deliver)"), HasSubstr("one of: browse, users, web, "));
  const std::string push = "  push: {kind: push_service, region: east, deliver: users.deliver}\n";
  const std::string system =
      std::string(kSystem).replace(std::string(kSystem).find("groups:"), 0, push);
  EXPECT_EQ(mistakes_in(system + "expect: [p99(deliver) < 1s]\n"), "");
}

TEST(Names, InHintsAreThoseOfTheScenario) {
  EXPECT_THAT(mistakes_in(kSystem + std::string("expect: [p99 < 100ms]\n")),
              HasSubstr("write p99(browse)"));
}

TEST(Names, OfClaimsGoalsAndLinksAreChecked) {
  EXPECT_THAT(
      mistakes_in(kSystem +
                  std::string("claims: [{says: x, measure: \"mean(web[3])\", value: 1ms}]\n")),
      HasSubstr("web has 3 instances"));
  EXPECT_THAT(mistakes_in("components: {a: {kind: service, on: {get: [{work: 1ms}]}}}\n"
                          "run: {until: \"p99(b) within 5%\"}\n"),
              HasSubstr("there is no operation, component or region \"b\""));
  EXPECT_THAT(mistakes_in("regions: {east: {}, west: {}}\nlinks: [{between: [east, wset]}]\n"
                          "components: {a: {kind: service, on: {get: [{work: 1ms}]}}}\n"),
              HasSubstr("did you mean \"west\"?"));
}

TEST(Names, DoNotCauseFurtherMistakesWhenAComponentIsWrong) {
  const std::string mistakes = mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: web.browse}
  web: {kind: server, on: {browse: [{work: 1ms}]}}
timeline: [{at: 1s, kill: "web[2]"}]
expect: [p99(browse) < 1s, p99(web.browse) < 1s]
)");
  EXPECT_THAT(mistakes, HasSubstr("did you mean \"service\"?"));
  EXPECT_EQ(mistakes.find("error"), mistakes.rfind("error")) << mistakes;
}

TEST(Names, OfEventsAfterTheEndAreMistakes) {
  EXPECT_THAT(mistakes_of_entry("{at: 25s, kill: web}"),
              HasSubstr("test.yaml:15:17: error: this never happens: the run ends at 20s"));
  EXPECT_THAT(mistakes_of_entry("{every: 20s, kill: web}"), HasSubstr("this never happens"));
}

TEST(Names, OfEventsAfterAShorterRunAreWarnings) {
  auto source = std::make_shared<Source>();
  source->name = "test.yaml";
  source->text = std::string("napkin: 1\nname: test\n") + kSystem +
                 "timeline: [{at: 15s, kill: web}]\nexpect: [\"p99(browse, 10s..20s) < 1s\"]\n";
  Diagnostics diagnostics;
  const Setting shorter{"run.duration", "5s"};
  const ScenarioTree tree = load_scenario(source, {&shorter, 1}, diagnostics);
  const ScenarioPlan plan = plan_scenario(tree, diagnostics);
  EXPECT_EQ(render(diagnostics), "");
  ASSERT_EQ(plan.warnings.size(), 2);
  EXPECT_THAT(plan.warnings[0].message, HasSubstr("this never happens: the run ends at 5s"));
}

}  // namespace
}  // namespace napkin::components
