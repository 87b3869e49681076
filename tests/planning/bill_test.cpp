#include "planning/cost/bill.h"

#include <memory>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "planning/cost/fleet_cost.h"
#include "sim/base/ranges.h"
#include "sim/model/traffic.h"
#include "sim/run/simulation.h"
#include "sim/scenario/product.h"

namespace napkin::planning {
namespace {

std::string machine_for(const std::string& component) {
  const auto source = std::make_shared<Source>(Source{
      .name = "bill.yaml", .text = "napkin: 1\nname: bill\ncomponents: {it: {" + component + "}}"});
  return fleet_cost(compile_scenario({.source = source}).plan).machines.at(0).type;
}

TEST(Bill, CountsACacheInsideAContainerOnce) {
  const std::string service =
      "kind: service, cores: 2, on: {go: [{call: near.get, not_found: []}]}, ";
  const std::string cache =
      "holds: {near: {kind: cache, memory: 10GiB}, far: {kind: cache, memory: ";
  EXPECT_EQ(machine_for(service + cache + "1GiB}}, memory: {limit: 14GiB, per_request: 1MB}"),
            "r7g.large");  // 16 GiB
  EXPECT_EQ(machine_for(service + cache + "10GiB}}"), "r7g.xlarge");
}

TEST(Bill, FindsThePriceOfEachProductInThePriceList) {
  const PriceBook prices;
  for (const Product& product : products()) {
    const ProductPrice& price = product.priced_as;
    for (const std::string& item : {price.storage, price.hour, price.use.item}) {
      EXPECT_TRUE(item.empty() || prices.dollars(item) > 0) << product.name << ": " << item;
    }
    if (!price.machines.empty()) {
      const std::string type = machine_for("kind: " + product.kind + ", like: " + product.name);
      EXPECT_TRUE(type.starts_with(price.machines)) << product.name << ": " << type;
    }
  }
}

TEST(Bill, AManagedQueueCostsThreeRequestsForAMessageAndNoMachine) {
  const auto source = std::make_shared<Source>(Source{.name = "bill.yaml", .text = R"(
napkin: 1
name: bill
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: jobs.publish}
  jobs: {kind: queue, like: sqs, consumers: [{call: worker.handle}]}
  worker: {kind: service, on: {handle: [{work: 1ms}]}}
)"});
  double dollars = 0;
  const Bill bill = monthly_bill(compile_scenario({.source = source}), PriceBook());
  for (const auto& line : bill.lines) {
    dollars += line.subject == "jobs" ? line.value : 0;
  }
  EXPECT_NEAR(dollars, 3 * 100 * kSecondsPerDay * kDaysPerMonth / 1e6 * 0.4, 0.01);
}

TEST(Bill, HasTheUseOfACdnAndOfAnObjectStore) {
  const auto source = std::make_shared<Source>(Source{.name = "bill.yaml", .text = R"(
napkin: 1
name: bill
regions: {east: {}, west: {}}
places: {boston: {}, paris: {}}
components:
  users: {kind: clients, arrivals: {poisson: 100/s},
          requests: [{call: edge.get, share: 90%}, {call: files.put, share: 10%, bytes: 1MiB}]}
  edge: {kind: cdn, origin: files.get}
  files: {kind: object_store, regions: [east, west], objects: 1024, bytes: 1MiB}
)"});
  const Bill bill = monthly_bill(compile_scenario({.source = source}), PriceBook());
  const double seconds = kSecondsPerDay * kDaysPerMonth;
  EXPECT_NEAR(bill.storage_dollars, 2 * 0.023, 1e-9);
  // 222 TiB reach the fourth tier of the CDN. Each put is paid and kept in two regions.
  const double sent = seconds * 90 / 1024;
  const double cdn = 1024 * (10 * 0.085 + 40 * 0.08 + 100 * 0.06) + (sent - 150 * 1024) * 0.04;
  const double added = seconds * 10 / 1024;
  // Only 1,024 of the 1M keys exist. Each of two edges keeps them for a day.
  const double reads_a_day = 45 * kSecondsPerDay / 1e6;
  const double misses = 90 * (1 - 1024 / 1e6 * reads_a_day / (1 + reads_a_day));
  EXPECT_NEAR(bill.transfer_dollars,
              cdn + seconds * misses * 0.4e-6 + seconds * (90 * 1e-6 + 2 * 10 * 5e-6) +
                  added * (0.02 + 2 * 0.023 / 2),
              0.01);
  EXPECT_EQ(bill.machine_dollars, 0);
}

/// One written worker, and jobs that keep 3.5 workers busy.
CompiledScenario workers_under(const std::string& controller) {
  const auto source = std::make_shared<Source>(Source{.name = "bill.yaml",
                                                      .text = R"(
napkin: 1
name: bill
run: {duration: 20s}
components:
  users: {kind: clients, arrivals: {constant: 35/s}, calls: jobs.publish}
  jobs: {kind: queue, like: sqs, consumers: [{call: worker.handle, workers: 20}]}
  worker: {kind: service, cores: 1, on: {handle: [{work: 100ms}]}}
  scaler: {kind: controller, change: worker.replicas, every: 1s, takes: 0s, )" +
                                                              controller + "}"});
  return compile_scenario({.source = source});
}

double paid_workers(const CompiledScenario& scenario, const Bill& bill) {
  return bill.machine_dollars / fleet_cost(scenario.plan).dollars_per_month();
}

TEST(Bill, HasTheSizeOfTheSteadyStateUnderEachSortOfController) {
  const std::pair<const char*, double> cases[] = {
      {"watch: utilisation(worker), keep: 50%, to: 20", 7},
      {"watch: length(jobs), keep: 1, to: 20", 4},
      {"watch: length(jobs), keep: 1, to: 3", 3},
      {"watch: length(jobs), keep: 1, from: 9, to: 20", 9},
      {"watch: length(jobs), above: 5, add: 1, from: 2, to: 20", 4}};
  for (const auto& [controller, workers] : cases) {
    const CompiledScenario scenario = workers_under(controller);
    const ScenarioPlan& plan = scenario.plan;
    EXPECT_EQ(Traffic(plan).instances(*plan.find_part("worker")).times, workers) << controller;
    EXPECT_NEAR(paid_workers(scenario, monthly_bill(scenario, PriceBook())), workers, 1e-9)
        << controller;
  }
}

TEST(Bill, HasAtLeastTheLeastSizeOfAnAutoscaler) {
  for (const std::string most : {"25", "40"}) {
    const CompiledScenario scenario =
        workers_under("watch: length(jobs), keep: 100, from: 25, to: " + most);
    const RunResult result = Simulation(scenario.plan, {.seed = 1, .go_on = {}}).run();
    const ComponentResult* const workers =
        find_in(result.components, "worker", &ComponentResult::name);
    ASSERT_NE(workers, nullptr);
    EXPECT_EQ(workers->instances.size(), 25U);
    // The run begins with one worker, and a month with a tenth of the load needs no more.
    for (const BilledMonth& month : {BilledMonth{},
                                     BilledMonth{.run = &result},
                                     BilledMonth{.run = &result, .traffic = 0.1}}) {
      const Bill bill = monthly_bill(scenario, PriceBook(), month);
      EXPECT_NEAR(paid_workers(scenario, bill), 25, 1e-9) << most;
      EXPECT_NEAR(bill.may_save, 0, 1e-9) << most;
    }
  }
}

}  // namespace
}  // namespace napkin::planning
